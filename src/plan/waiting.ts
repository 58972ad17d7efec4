import { differencesOf } from '../core/changes/differences.ts';
import type { PlanStep } from '../core/documents/plan.ts';
import { isJsonObject, type Json, jsonEquals, objectOf } from '../core/values/value.ts';
import { valueAt } from '../playbook/template/paths.ts';
import type { StepRun } from './step-run.ts';

const LATE_RESULT = /\(known after apply: (.+?)\.resource\.([^)]+)\)/g;

/**
 * Whether an update differs from the live resource only in results that other updates leave as they are. The planner
 * can't fill them in, because a released digest has them as unknown.
 */
export function onlyWaits(step: Omit<PlanStep, 'dangers'>, dependencies: readonly StepRun[]): boolean {
  if (step.change !== 'update' || step.held !== null || step.unknown.length === 0) return false;
  const resultOf = (address: string, path: string) => {
    const other = dependencies.find((run) => run.address === address);
    return other && keptResult(other, path.split(/[.[\]]+/).filter(Boolean));
  };
  const differences = differencesOf(step);
  return (
    differences.length > 0 && differences.every(({ desired, actual }) => jsonEquals(filled(desired, resultOf), actual))
  );
}

/** The live value of a result, if the step's update can't change it. */
function keptResult({ change, live, diff, desired, item }: StepRun, path: readonly string[]): Json | undefined {
  const [field = ''] = path;
  if (change !== 'update' || live === null) return undefined;
  const changed = differencesOf({ diff, leaves: live.change.leaves }).map((one) => `${one.path}.`);
  const causes = Object.hasOwn(desired, field)
    ? [field]
    : new Map(Object.entries(item.spec.stableResults ?? {})).get(field);
  const isTouched = (cause: string) =>
    Object.hasOwn(diff, cause) || changed.some((one) => one.startsWith(`${cause}.`) || cause.startsWith(one));
  return causes === undefined || causes.some(isTouched) ? undefined : (valueAt(objectOf(live.resource), path) as Json);
}

function filled(value: Json, resultOf: (address: string, path: string) => Json | undefined): Json {
  if (Array.isArray(value)) return value.map((item) => filled(item, resultOf));
  if (isJsonObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, filled(item, resultOf)]));
  if (typeof value !== 'string') return value;
  const [[whole, address = '', path = ''] = []] = value.matchAll(LATE_RESULT);
  if (whole === value) return resultOf(address, path) ?? value;
  return value.replace(LATE_RESULT, (late, other: string, keys: string) => String(resultOf(other, keys) ?? late));
}
