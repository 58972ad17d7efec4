import { changesSince, type Judge } from '../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../core/changes/change.ts';
import { driftFrom, withCleared } from '../../core/changes/diff.ts';
import type { Observation } from '../../core/steps/action-spec.ts';
import { isAtOrBelow } from '../../core/value-paths.ts';
import { displayObject, jsonEquals, objectOf } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import type { Author } from './log-entries.ts';

/**
 * The undeclared fields that the cloud has changed along with an interrupted update, such as the name that it gives a
 * machine's new access config. The intent has the baseline from before the update, so they would be drift.
 *
 * The read `seen` may come days later, and show other people's changes too. So a change counts only if it is inside a
 * field that the update has set, if it is not dangerous, and if it was not drift before the update.
 */
export function sideEffectsOf(
  { intent }: OpenIntent,
  { item, ownership }: Author,
  seen: Observation,
): readonly string[] {
  const { operation, urn, stack, repairs = [], provider_fact: fact } = intent;
  const { baseline, open_changes: earlierDrift = [] } = fact.memory ?? {};
  const catalogue = ownership.catalogueOf(urn);
  if (operation !== 'update' || baseline === undefined || catalogue === undefined) return [];
  if (seen.kind !== 'present' || seen.undeclared === undefined) return [];

  const logged = ownership.entryOf(urn, stack);
  const [before, sent] = [objectOf(logged?.lastDesired), objectOf(fact.desired)];
  const missing = driftFrom(displayObject(withCleared(sent, seen.change)), seen, item.declaration.fields);
  const isEdited = (field: string) =>
    !jsonEquals(before[field], sent[field]) || repairs.some((path) => isAtOrBelow(path, field));
  const written = Object.keys({ ...before, ...sent }).filter((field) => isEdited(field) && !(field in missing));

  const judge: Judge = { catalogue, resourceType: fact.resource_type };
  const now = seen.undeclared(sent);
  const isSideEffect = ({ path, danger }: UnmanagedField) =>
    danger === null &&
    written.some((field) => isAtOrBelow(path, field)) &&
    !earlierDrift.some((change) => isAtOrBelow(path, change.path));
  // If the run has recorded a part of its update, that fact's baseline has the effects of that part.
  const ofPart = logged?.lastExecutionId === fact.execution_id ? logged.memory?.baseline : undefined;
  const sincePart = ofPart && changesSince(ofPart, now, judge).map(({ path }) => path);
  return changesSince(baseline, now, judge)
    .filter((change) => isSideEffect(change) || sincePart?.includes(change.path) === false)
    .map(({ path }) => path);
}
