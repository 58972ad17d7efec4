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
import { planRequests } from '../decide/decide.ts';
import type { VerbOptions } from '../ports.ts';
import type { PreparedStep } from '../prepare/link.ts';
import { followPath, resolveReferences } from '../prepare/references.ts';
import { StepRun } from '../step-run.ts';

/**
 * A value that is known beforehand from a step still to be written enters the digest as its reference, as in 0.1.0.
 * The value is confirmed all the same: it is in the entry of the step that declares it.
 * `wasPending` selects the placeholders that an earlier plan had, to compare with that plan.
 */
export function asDigested(
  run: StepRun,
  steps: ReadonlyMap<string, StepRun>,
  options: VerbOptions,
  wasPending?: (placeholder: string) => boolean,
): StepRun {
  const { step, catalogue, declaration } = run.item;
  const fields = writtenFields(run.item) ?? (wasPending && catalogue.defer ? step.input : null);
  const wasLate = (value: Unknown) => wasPending?.(String(display(value))) === true;
  // The references of a blocked step may not resolve.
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
  const copy = Object.assign(new StepRun(run.item, run.ownership), run);
  copy.desired =
    catalogue.defer?.(declaration, run.desired, restored(resolveReferences(step, step.input, resultOf))) ??
    restored(run.desired);
  planRequests(copy, options);
  return copy;
}

/** The input fields in which 0.1.0 accepted references, as they are written. Null for a step without such fields. */
export function writtenFields({ step, spec, catalogue }: PreparedStep): ValueObject | null {
  if (step.inputWithReferences === undefined) return null;
  // A provider that derives fields from its input says itself which of them wait.
  if (catalogue.defer !== undefined) return step.inputWithReferences();
  if (spec.converge === 'ensure_project') {
    const { labels = null, displayName = null, display_name = displayName } = step.inputWithReferences();
    return { labels, display_name };
  }
  if (spec.kind !== 'read') return null;
  const { parent = null, folder, folder_id } = step.inputWithReferences();
  return { parent, resource: folder ?? folder_id ?? null };
}
