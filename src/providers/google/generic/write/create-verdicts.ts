import type { Leaf } from '../../../../core/changes/change.ts';
import { appearedSincePlan } from '../../../../core/changes/changed-since-plan.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import { CLOCK_SKEW_MS } from '../../../../core/steps/creation-mark.ts';
import { failureOf } from '../../../../core/steps/readiness.ts';
import { holdsHidden } from '../../../../core/values/redaction-marks.ts';
import type { JsonObject } from '../../../../core/values/value.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { failed, noop } from '../../write-kit/results.ts';
import { hasOtherLabels } from '../deletion/creation-marks.ts';
import { compareLive, type MergeHistory, mergeBehind } from '../merge/comparison.ts';
import { spellingsOfUnanswered } from '../merge/learn-normalised-values.ts';
import { setAfterCreate } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';
import { differing, isPending, stillFailed } from './write-verdicts.ts';

// Judges the response to a create, and any resource that already exists in its place.

/**
 * Completes a create from its response, if that shows the declared resource. Null if a read has to confirm the create.
 */
export async function confirmByAnswer(
  resource: Resource,
  { isBulkCreate }: WriteOperation,
  answer: JsonObject | null,
  { mergeHistory, reads }: { readonly mergeHistory: MergeHistory; readonly reads: Reads },
): Promise<WriteResult | null> {
  const { name, rules } = resource;
  if (isBulkCreate !== true || rules.create.answersAsRead !== true) return null;
  if (answer === null || resource.nameOf(answer) !== name) return null;
  const seen = await compareLive(resource, { name, body: answer }, mergeHistory, reads);
  if (isPending(seen) || seen.readiness !== undefined || seen.unreturned?.length) return null;
  const { id, change, undeclared, creationMark } = seen;
  return { kind: 'done', id, resource: seen.resource, warnings: [], memory: change.memory, undeclared, creationMark };
}

/** The plan showed a create, so a resource that somebody else has made is not changed. */
export function alreadyThere(operation: WriteOperation, seen: PresentObservation): WriteResult {
  if (operation.isAbsentByList === true) return hiddenByList(seen);
  if (seen.warnings.some(({ code }) => code === 'WRITE_ONLY')) return { kind: 'stale', why: appearedSincePlan() };
  const fields = differing(seen);
  const failure = failureOf(seen);
  if (fields.length === 0) return failure === undefined ? noop(seen) : failed(operation, stillFailed(failure));
  const detail = `${seen.id} exists already, with other values of ${fields.join(', ')}.`;
  return failed(operation, diagnostic('ALREADY_EXISTS', detail, { hint: 'Plan again to see the update.' }));
}

/** Cloud SQL takes the create of a default user for an update, also in somebody else's instance. */
export function mayReplacePassword({ rules, name, fields }: Resource): boolean {
  return rules.naming.builtInWhere?.(name, fields) != null && holdsHidden(fields);
}

/** The result for a built-in part that its container brought along as declared. Null if it needs an update. */
export function cameAsDeclared(seen: PresentObservation): WriteResult | null {
  if (isPending(seen) || failureOf(seen) !== undefined) return null;
  const { id, resource, undeclared } = seen;
  return { kind: 'noop', id, resource, undeclared, cameWithContainer: true };
}

/** Whether a create that began at `startedAt` can't have made this resource: it differs, has more labels, or is older. */
export function isSomebodyElses({ fields }: Resource, seen: PresentObservation, startedAt: number): boolean {
  const isOlder = seen.createdAt !== undefined && seen.createdAt < startedAt - CLOCK_SKEW_MS;
  return isPending(seen) || hasOtherLabels(seen.resource, fields) || isOlder;
}

/** The fields that a create sends, and in which the resource differs by more than normalisation. */
export function fieldsNotAsCreated(resource: Resource, seen: PresentObservation): string[] {
  const { merged, mergeHistory } = mergeBehind(seen);
  const respelled = spellingsOfUnanswered(merged.findings, { ...mergeHistory, unanswered: 'create' }, resource.fields);
  const isSpelling = ({ actual }: Leaf) => respelled.some(({ answered }) => answered === actual);
  const isSetLater = ({ field, path }: Leaf) =>
    setAfterCreate(resource).some((later) => later === field || later === path);
  return [
    ...new Set(seen.change.leaves.filter((leaf) => !isSpelling(leaf) && !isSetLater(leaf)).map(({ field }) => field)),
  ];
}

export function mayBeNamesake({ id }: PresentObservation, fields: readonly string[]): Diagnostic {
  const detail = `It is not known how the create ended, and ${id} exists with other values of ${fields.join(', ')}. Somebody else may have made it, so it was not changed.`;
  return diagnostic('OUTCOME_UNKNOWN', detail, { hint: 'Plan again to see the update.' });
}

/** The create met a resource that its parent's list did not show. It may be older than the plan, and somebody else's. */
export function hiddenByList({ id }: PresentObservation): WriteResult {
  const detail = `The plan wanted to create ${id}, which exists although its parent's list did not show it. It was not touched.`;
  const hint = 'Plan again. If the list still lags, give --target with this step alone.';
  return { kind: 'stale', why: diagnostic('STALE', detail, { hint }) };
}
