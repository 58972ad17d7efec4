import {
  display,
  isJsonObject,
  isKnown,
  isUnknown,
  mapMembers,
  type Reference,
  resolveValue,
  type Unknown,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import { planRequests } from '../decide/set-decision.ts';
import type { VerbOptions } from '../engine-ports.ts';
import { followPath, resolveReferences } from '../prepare/references.ts';
import type { StepRun } from '../step-run.ts';

/**
 * Returns a copy of the step with the "(known after apply: ...)" placeholders that `wasPending` selects in place of their
 * values, so that it can be compared with an earlier plan that had them.
 */
export function withPlaceholders(
  run: StepRun,
  steps: ReadonlyMap<string, StepRun>,
  options: VerbOptions,
  wasPending: (placeholder: string) => boolean,
): StepRun {
  const { step, catalogue, declaration } = run.item;
  const fields = catalogue.lateValues.defer ? (step.inputWithReferences?.() ?? step.input) : null;
  const wasLate = (value: Unknown) => wasPending(String(display(value)));
  // A blocked step is digested as it is, because resolving its references may throw.
  if (fields === null || (run.change === 'blocked' && !isKnown(step.input))) return run;
  const resultOf = (address: string) => steps.get(address)?.result;
  const lookup = (ref: Reference) =>
    wasLate(unknownOf([ref])) ? undefined : followPath(resultOf(ref.address)?.data ?? null, ref.path);
  const isPending = (ref: Reference) => wasLate(unknownOf([ref]));
  const restore = (value: Value, written: Value = null): Value => {
    if (isUnknown(written))
      return (written.parts === null ? wasLate(written) : written.refs.every(isPending)) ? written : value;
    if (Array.isArray(value) && Array.isArray(written))
      return value.map((item, index) => restore(item, written[index]));
    if (isUnknown(value) || !isJsonObject(value) || !isJsonObject(written)) return value;
    return mapMembers(value, (item, key) => restore(item, written[key]));
  };
  const isNew = run.live === null || run.change === 'replace';
  const changing = Object.entries(fields).filter(([field]) => isNew || field in run.diff);
  const written = resolveValue(Object.fromEntries(changing), lookup, () => undefined);
  const restored = (value: Value) => restore(value, written) as ValueObject;
  const deferred = catalogue.lateValues.defer?.(
    declaration,
    run.desired,
    restored(resolveReferences(step, step.input, resultOf)),
  );
  // An id that a `_dependency` gives is in no input, yet a request may have a hash of it.
  const linked = Object.entries(declaration.desired).filter(([, value]) => isUnknown(value) && wasLate(value));
  const copy = run.withValues(deferred ? { ...deferred, ...Object.fromEntries(linked) } : restored(run.desired));
  planRequests(copy, options);
  return copy;
}
