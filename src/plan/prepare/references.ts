import {
  type Diagnostic,
  DiagnosticError,
  diagnostic,
  diagnosticsOf,
  failure,
  type SourcePosition,
} from '../../core/diagnostics.ts';
import { memberAt } from '../../core/paths.ts';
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
  /** False while a write or a read is still to come, which may add to `data`. */
  readonly complete: boolean;
  /** Of a step that will be updated: the live value at these keys of its resource, if the update can't change it. */
  readonly stable?: (keys: readonly string[]) => Json | undefined;
}

export const NO_RESULT: StepResult = { data: {}, complete: false };

export type Results = (address: string) => StepResult | undefined;

/** Fills in the results that are known by now. Throws DiagnosticError, at the position of the reference. */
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

/** Undefined while the value is not known. Throws if it never will be. */
function lookUp(result: StepResult | undefined, { address, path }: Reference): Json | undefined {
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

/** Undefined if the result lacks the path, for now or for good. */
export function resultAt(result: StepResult | undefined, path: string): Json | undefined {
  const keys = pathKeys(path);
  const found = result && memberAt(result.data, keys);
  return found === undefined && keys[0] === 'resource' ? result?.stable?.(keys.slice(1)) : found;
}

/** The value of a late expression. Undefined while it waits, or if it fails: its own step reports that. */
export function expressionValue({ template }: LateExpression, results: Results): Json | undefined {
  try {
    return template.evaluate((ref) => lookUp(results(ref.address), ref));
  } catch (error) {
    if (error instanceof DiagnosticError) return undefined;
    throw error;
  }
}

/** Follows a path such as `resource.items[0].name`. */
export function followPath(data: Json, path: string): Json | undefined {
  return memberAt(data, pathKeys(path));
}

export function pathKeys(path: string): readonly string[] {
  return [...path.matchAll(/\[(?:'([^']*)'|"([^"]*)"|(\d+))\]|([^.[\]]+)/g)].map(
    (match) => match[1] ?? match[2] ?? match[3] ?? match[4] ?? '',
  );
}

export function inputDiagnostic(step: Step, { code, detail, hint, path }: InputProblem): Diagnostic {
  const source = positionOf(step, ['input', ...path].join('.'));
  return diagnostic(code, detail, { address: step.address, source, hint: hint ?? null });
}

/** The position of a key of the step's tool (`input.parent`), else of the nearest key above it, else of the step. */
export function positionOf(step: Step, path: string): SourcePosition {
  for (let key = path; key !== ''; key = key.slice(0, Math.max(0, key.lastIndexOf('.')))) {
    const found = step.positions.get(key);
    if (found !== undefined) return found;
  }
  return step.source;
}
