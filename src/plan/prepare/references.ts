import {
  type Diagnostic,
  DiagnosticError,
  diagnostic,
  diagnosticsOf,
  failure,
  type SourcePosition,
} from '../../core/diagnostics.ts';
import { memberAt, pathKeys } from '../../core/paths.ts';
import { REDACTED } from '../../core/secrets/redaction.ts';
import type { InputProblem } from '../../core/steps/resource.ts';
import type { Step } from '../../core/steps/step.ts';
import { didYouMean } from '../../core/text/nearest.ts';
import {
  type DeferredTemplate,
  type Json,
  type JsonObject,
  type LateExpression,
  objectOf,
  type Reference,
  resolveValue,
  unknownsIn,
  type Value,
} from '../../core/values/value.ts';

/** The data that other steps can refer to as `steps.<address>`. */
export interface StepResult {
  readonly data: JsonObject;
  /** False while the step's write or read is still to come. Until then, a key that `data` lacks may yet appear. */
  readonly complete: boolean;
  /**
   * Set for a step that will be updated. Returns the live value at these keys of the resource if the update can't
   * change that value, else undefined.
   */
  readonly stable?: (keys: readonly string[]) => Json | undefined;
}

export const NO_RESULT: StepResult = { data: {}, complete: false };

export type Results = (address: string) => StepResult | undefined;

/**
 * Fills in each reference in `value` whose result is known by now, and leaves the others unknown. Throws
 * DiagnosticError, with the reference's position, if a reference can't be resolved.
 */
export function resolveReferences(step: Step, value: Value, results: Results): Value {
  const lookup = (ref: Reference) => lookUp(results(ref.address), ref);
  const resolve = (part: Reference | DeferredTemplate) => {
    try {
      return 'text' in part ? part.evaluate(lookup) : lookup(part);
    } catch (error) {
      const place = { address: step.address, source: positionOfPart(step, part) };
      throw new DiagnosticError(diagnosticsOf(error).map((found) => ({ ...found, ...place })));
    }
  };
  return resolveValue(value, resolve, resolve);
}

function positionOfPart(step: Step, part: Reference | DeferredTemplate): SourcePosition {
  const tool = { input: step.input, ...step.modifiers, known_desired: step.knownDesired, confirm: step.confirm };
  const found = unknownsIn(tool).find(({ unknown: { template, refs } }) => {
    if ('text' in part) return template?.text === part.text;
    return refs.some(({ address, path }) => address === part.address && path === part.path);
  });
  return positionOf(step, found?.path ?? '');
}

/**
 * The value that a reference points to, or undefined while it is still unknown. Throws DiagnosticError if the value is
 * a secret, or if the complete result lacks it.
 */
export function lookUp(result: StepResult | undefined, { address, path }: Reference): Json | undefined {
  if (result === undefined) return undefined;
  const keys = pathKeys(path);
  const found = resultAt(result, path);
  if (found === REDACTED) {
    const hint = 'give both steps the same variable, or the value of a secret version';
    throw failure('SECRET_MISPLACED', `${path} of step ${address} is a secret, which a result does not hold.`, hint);
  }
  if (found !== undefined || !result.complete) return found;
  const depth = keys.findIndex((_, index) => memberAt(result.data, keys.slice(0, index + 1)) === undefined);
  const known = Object.keys(objectOf(memberAt(result.data, keys.slice(0, depth))));
  const listed = known.length === 0 ? '' : `it has ${known.join(', ')}; `;
  const hint = didYouMean(keys[depth] ?? '', known) ?? `${listed}use \`| default(...)\` if the value is optional`;
  throw failure('TEMPLATE_UNDEFINED', `the result of step ${address} has no ${JSON.stringify(path)}.`, hint);
}

/**
 * The value at `path` in a step's result. Undefined if the result lacks that path, whether or not it may appear later.
 */
export function resultAt(result: StepResult | undefined, path: string): Json | undefined {
  const keys = pathKeys(path);
  const found = result && memberAt(result.data, keys);
  return found === undefined && keys[0] === 'resource' ? result?.stable?.(keys.slice(1)) : found;
}

/**
 * Evaluates an expression that uses other steps' results. Undefined while a result is missing, and also if the
 * expression fails: the step that has the expression reports that error.
 */
export function expressionValue({ template }: LateExpression, results: Results): Json | undefined {
  try {
    return template.evaluate((ref) => lookUp(results(ref.address), ref));
  } catch (error) {
    if (error instanceof DiagnosticError) return undefined;
    throw error;
  }
}

/** The value at a path such as `resource.items[0].name`, or undefined if there is none. */
export function followPath(data: Json, path: string): Json | undefined {
  return memberAt(data, pathKeys(path));
}

export function inputDiagnostic(step: Step, { code, detail, hint, path }: InputProblem): Diagnostic {
  const source = positionOf(step, ['input', ...path].join('.'));
  return diagnostic(code, detail, { address: step.address, source, hint: hint ?? null });
}

/**
 * The file position of a key in the step's `tool` block, such as `input.parent`. If the playbook lacks that key, the
 * position of its nearest parent key, else of the step.
 */
export function positionOf(step: Step, path: string): SourcePosition {
  for (let key = path; key !== ''; key = key.slice(0, Math.max(0, key.lastIndexOf('.')))) {
    const found = step.positions.get(key);
    if (found !== undefined) return found;
  }
  return step.source;
}
