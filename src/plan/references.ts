import {
  type Diagnostic,
  DiagnosticError,
  diagnostic,
  diagnosticsOf,
  type SourcePosition,
} from '../core/diagnostics.ts';
import { didYouMean } from '../core/nearest.ts';
import type { InputProblem } from '../core/resource.ts';
import type { Step } from '../core/step.ts';
import {
  isJsonObject,
  isKnown,
  type Json,
  type JsonObject,
  type Reference,
  resolveValue,
  type Unknown,
  unknownsIn,
  type Value,
  type ValueObject,
} from '../core/value.ts';
import type { LinkedStep } from '../ownership/step-resources.ts';

/** What other steps can refer to as `steps.<address>`. */
export interface StepResult {
  readonly data: JsonObject;
  /** False while a write or a read is still to come, which may add to `data`. */
  readonly complete: boolean;
}

export const NO_RESULT: StepResult = { data: {}, complete: false };

type Results = (address: string) => StepResult | undefined;

export function resultData({ step, catalogue }: LinkedStep, urn: string | null, resource: Json): JsonObject {
  return { provider: step.provider, action: step.action, backend: catalogue.backend, urn, resource };
}

/** Fills in the results that are known by now, and has the provider check them. Throws DiagnosticError. */
export function resolveDesired(item: LinkedStep, desired: ValueObject, results: Results): ValueObject {
  if (isKnown(desired)) return desired;
  const resolved = resolveReferences(item.step, desired, results) as ValueObject;
  const problems = item.catalogue.settle(item.declaration, resolved);
  if (problems.length > 0) throw new DiagnosticError(problems.map((problem) => inputDiagnostic(item.step, problem)));
  return item.catalogue.complete?.(item.declaration, resolved) ?? resolved;
}

/** Fills in the results that are known by now. Throws DiagnosticError, at the position of the reference. */
export function resolveReferences(step: Step, value: Value, results: Results): Value {
  const lookup = (ref: Reference) => lookUp(results(ref.address), ref);
  const located = (work: () => Json | undefined, isCause: (unknown: Unknown) => boolean) => {
    try {
      return work();
    } catch (error) {
      const place = { address: step.address, source: positionOfUnknown(step, isCause) };
      throw new DiagnosticError(diagnosticsOf(error).map((found) => ({ ...found, ...place })));
    }
  };
  return resolveValue(
    value,
    (ref) =>
      located(
        () => lookup(ref),
        ({ refs }) => refs.some(({ address, path }) => address === ref.address && path === ref.path),
      ),
    (template) =>
      located(
        () => template.evaluate(lookup),
        (unknown) => unknown.template?.text === template.text,
      ),
  );
}

/** Undefined while the value is not known. Throws if it never will be. */
function lookUp(result: StepResult | undefined, { address, path }: Reference): Json | undefined {
  if (result === undefined) return undefined;
  const keys = pathKeys(path);
  const found = followKeys(result.data, keys);
  if (found !== undefined || !result.complete) return found;
  const depth = keys.findIndex((_, index) => followKeys(result.data, keys.slice(0, index + 1)) === undefined);
  const parent = followKeys(result.data, keys.slice(0, depth));
  const known = isJsonObject(parent) ? Object.keys(parent) : [];
  const listed = known.length === 0 ? '' : `it has ${known.join(', ')}; `;
  // The hint does not suggest `default`: a plan refuses filters on results that only the apply will know.
  const hint = didYouMean(keys[depth] ?? '', known) ?? `${listed}take optional values from workload instead`;
  const detail = `the result of step ${address} has no ${JSON.stringify(path)}.`;
  throw new DiagnosticError([diagnostic('TEMPLATE_UNDEFINED', detail, { hint })]);
}

/** Follows a path such as `resource.items[0].name`. */
export function followPath(data: Json, path: string): Json | undefined {
  return followKeys(data, pathKeys(path));
}

function followKeys(data: Json, keys: readonly string[]): Json | undefined {
  let current: Json | undefined = data;
  for (const key of keys) {
    if (Array.isArray(current)) current = (current as readonly Json[])[Number(key)];
    else if (isJsonObject(current) && Object.hasOwn(current, key)) current = current[key];
    else return undefined;
  }
  return current;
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

function positionOfUnknown(step: Step, matches: (unknown: Unknown) => boolean): SourcePosition {
  const tool = { input: step.input, known_desired: step.knownDesired, confirm: step.confirm };
  return positionOf(step, [...unknownsIn(tool)].find(({ unknown }) => matches(unknown))?.path ?? '');
}
