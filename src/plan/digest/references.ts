import { hasPendingWrite } from '../../core/documents/plan.ts';
import {
  display,
  isJsonObject,
  isKnown,
  isUnknown,
  type Reference,
  resolveValue,
  type Unknown,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import { planRequests } from '../decide/set-decision.ts';
import type { VerbOptions } from '../engine-ports.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { followPath, resolveReferences } from '../prepare/references.ts';
import type { StepRun } from '../step-run.ts';

/**
 * Returns the step as the digest sees it, and leaves `run` unchanged. In the inputs that `writtenFields` selects, a
 * reference to a step that is still to be written becomes a "(known after apply: ...)" placeholder again, even where
 * the plan knows its value. Release 0.1.0 hashed it that way. Other inputs keep their values, and so does a field of an
 * existing resource that the step does not change. The digest still covers the value, in the entry of the step that
 * declares it.
 * `wasPending` selects further placeholders to put back, so that the step can be compared with an earlier plan that had
 * them.
 */
export function asDigested(
  run: StepRun,
  steps: ReadonlyMap<string, StepRun>,
  options: VerbOptions,
  wasPending?: (placeholder: string) => boolean,
): StepRun {
  const { step, catalogue, declaration } = run.item;
  const fields = writtenFields(run.item) ?? (wasPending && catalogue.lateValues.defer ? step.input : null);
  const wasLate = (value: Unknown) => wasPending?.(String(display(value))) === true;
  // A blocked step is digested as it is, because resolving its references may throw.
  if (fields === null || (run.change === 'blocked' && !isKnown(step.input))) return run;
  const resultOf = (address: string) => steps.get(address)?.result;
  const lookup = (ref: Reference) =>
    wasLate(unknownOf([ref])) ? undefined : followPath(resultOf(ref.address)?.data ?? null, ref.path);
  const isPending = (ref: Reference) =>
    wasLate(unknownOf([ref])) || hasPendingWrite(steps.get(ref.address) ?? { change: 'none', held: null });
  const restore = (value: Value, written: Value = null): Value => {
    if (isUnknown(written))
      return (written.parts === null ? wasLate(written) : written.refs.every(isPending)) ? written : value;
    if (Array.isArray(value) && Array.isArray(written))
      return value.map((item, index) => restore(item, written[index]));
    if (isUnknown(value) || !isJsonObject(value) || !isJsonObject(written)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, restore(item, written[key])]));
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

/**
 * The step's inputs in which release 0.1.0 accepted references to other steps, as the playbook wrote them, with those
 * references unresolved. They are:
 * - all inputs, if the provider's catalogue has `defer`;
 * - otherwise a project's `labels` and `display_name`, and a read step's parent and folder.
 * Null for any other step, and if no result of another step was filled into the step's input in advance.
 */
export function writtenFields({ step, spec, catalogue }: PreparedStep): ValueObject | null {
  if (step.inputWithReferences === undefined) return null;
  // A provider with `defer` gets the whole input, and decides itself which of the derived fields wait for a reference.
  if (catalogue.lateValues.defer !== null) return step.inputWithReferences();
  if (spec.converge === 'ensure_project') {
    const { labels = null, displayName = null, display_name = displayName } = step.inputWithReferences();
    return { labels, display_name };
  }
  if (spec.kind !== 'read') return null;
  const { parent = null, folder, folder_id } = step.inputWithReferences();
  return { parent, resource: folder ?? folder_id ?? null };
}
