// The table that says from the cloud's evidence whether the request of an open intent took effect. resolve-intent.ts
// derives the facts of each verdict.
import { driftFrom, withCleared } from '../../core/changes/diff.ts';
import type { Declaration, Observation } from '../../core/steps/action-spec.ts';
import { hasPath, isRelated, withoutPositions } from '../../core/value-paths.ts';
import { displayObject, isJsonObject, objectOf } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import { hasOtherMark } from '../../ownership/identity/resource-index.ts';
import type { OperationState } from '../../providers/read-records.ts';
import type { OperationFinding } from '../../providers/write-records.ts';
import type { Author } from '../facts/log-entries.ts';
import { withDroppedLabels } from '../facts/step-facts.ts';
import { isUnwritten, placedBy } from '../facts/unwritten-parts.ts';
import type { Settlement } from '../step-run.ts';
import type { IntentEvidence } from './trace-operation.ts';
import { isSomebodyElses } from './unanswered-creates.ts';

/** The evidence in the terms of the table. */
interface Signs {
  /** The state of the request's operation. `unknown`: the log names one, and the cloud did not say how it stands. */
  readonly operation: OperationState | 'unknown' | 'none';
  /** The operation that the request's error named is still running. */
  readonly isNamedRunning: boolean;
  /** The request was to make a key and store its secret, so a key that is found may be only half of it. */
  readonly isOfKey: boolean;
  /** The search for a create's nonce. Null if there was none. */
  readonly search: OperationFinding | null;
  readonly read: Observation['kind'];
  /** Whether the read shows what the request was to bring about. Null if the read can't tell. */
  readonly showsEffect: boolean | null;
  /** The request was a delete, and a resource of that name exists that may be a later one. */
  readonly outlivesDelete: boolean;
  /** The request was a create, and it did not make the resource of that name. */
  readonly isOthers: boolean;
  /** The request was the create of a built-in part with a secret. Such a part exists whether or not that arrived. */
  readonly isOfUnwrittenPart: boolean;
  /** The request stopped the resource for an update, and never started it again. */
  readonly isLeftStopped: boolean;
  /** The request was an update, and its resource no longer exists. */
  readonly hasLostResource: boolean;
}

type Row = readonly [verdict: Settlement['verdict'], when: (signs: Signs) => boolean];

/** The first row that fits decides. If none does, the write had no effect. */
const VERDICTS: readonly Row[] = [
  // No run can resume such an operation, and a second request would race it.
  ['unresolved', (signs) => signs.isNamedRunning && !isSeenWhole(signs)],

  // A cloud that labels a resource with its create's nonce: the search decides, and the read does not count.
  ['pending', ({ search, operation }) => search !== null && operation === 'running'],
  ['done', ({ search }) => search?.kind === 'found'],
  ['not_applied', ({ search, operation }) => search?.kind === 'not_found' && operation === 'failed'],
  ['not_applied', ({ search }) => search?.kind === 'not_found' && search.isRepeatable === true],
  // The resource may still appear.
  ['unresolved', ({ search }) => search !== null],

  ['pending', ({ isLeftStopped }) => isLeftStopped],
  // In these two rows the live resource was recreated out of band, so its values say nothing about the request.
  ['done', ({ outlivesDelete, operation }) => outlivesDelete && operation === 'succeeded'],
  ['not_applied', ({ isOthers }) => isOthers],
  ['not_applied', ({ isOfUnwrittenPart }) => isOfUnwrittenPart],

  ['done', ({ showsEffect }) => showsEffect === true],
  ['pending', ({ operation, read }) => operation === 'running' && read === 'present'],
  ['unresolved', ({ showsEffect }) => showsEffect === null],
  // The step needs a create now, for which the update's operation can't stand.
  ['not_applied', ({ hasLostResource }) => hasLostResource],
  ['pending', ({ operation }) => operation === 'unknown'],
  ['hidden', ({ read }) => read === 'not_visible'],
];

function isSeenWhole({ search, showsEffect, isOfKey }: Signs): boolean {
  return !isOfKey && (search === null ? showsEffect === true : search.kind === 'found');
}

export function verdictOn(author: Author, open: OpenIntent, evidence: IntentEvidence): Settlement['verdict'] {
  const { seen, finding, operationState } = evidence;
  const isDelete = open.intent.operation === 'delete';
  const isFirstWrite = isFirstWriteOfPart(author, open, seen);
  const signs: Signs = {
    operation: operationState ?? (open.operationName === null ? 'none' : 'unknown'),
    isNamedRunning: evidence.namedState === 'running',
    isOfKey: author.ownership.hasTrait(author.item.declaration.action, 'isKey'),
    search: finding,
    read: seen.kind,
    showsEffect: isDelete
      ? isGone(seen)
      : !isFirstWrite &&
        !hasUnconfirmedValues(evidence) &&
        !keepsDroppedList(author, open, seen) &&
        !keepsDroppedField(open, seen) &&
        isAsIntended(withDroppedLabels(author), open, seen),
    outlivesDelete: isDelete && isGone(seen) === false && !isSameResource(author, open, seen),
    isOthers: isMadeByOthers(open, seen),
    isOfUnwrittenPart: isFirstWrite && open.intent.operation === 'create',
    isLeftStopped: seen.kind === 'present' && seen.restart === 'interrupted',
    hasLostResource: open.intent.operation === 'update' && seen.kind === 'absent',
  };
  return VERDICTS.find(([, when]) => when(signs))?.[0] ?? 'not_applied';
}

/**
 * Whether the live id proves that this is the resource of the intent. A cloud may report a delete that did nothing.
 * The id of a child, such as a database, is made of its name, so it proves nothing.
 */
function isSameResource({ ownership }: Author, { intent }: OpenIntent, seen: Observation): boolean {
  if (seen.kind !== 'present' || seen.byName !== true || seen.id !== intent.provider_fact.resource_id) return false;
  const owned = ownership.model.owned.get(intent.urn);
  if (owned !== undefined && ownership.catalogueOf(owned.urn)?.deletion.parentOf?.(owned) !== undefined) return false;
  return !hasOtherMark(owned, seen);
}

/** Whether the request was to give an existing built-in part its write-only values. No read shows that it did. */
export function isFirstWriteOfPart(author: Author, { intent }: OpenIntent, seen: Observation): boolean {
  if (intent.operation === 'delete' || seen.kind !== 'present') return false;
  return author.isUnwrittenPart === true || isUnwritten(author.ownership, placedBy(intent));
}

export function isMadeByOthers(open: OpenIntent, seen: Observation): boolean {
  const exists = seen.kind === 'present' && isGone(seen) === false;
  return open.intent.operation === 'create' && exists && isSomebodyElses(open, seen);
}

/**
 * Whether the read shows that the resource is deleted, which includes soft-deleted. Null if the read can't tell: it
 * failed, the cloud returned "not visible", or the resource is still being deleted.
 */
export function isGone(seen: Observation): boolean | null {
  if (seen.kind === 'absent') return true;
  if (seen.kind !== 'present' || seen.state === 'DELETING') return null;
  return seen.softDeleted !== undefined;
}

/** Only its operation can prove that an update has set a value which no read shows. */
function hasUnconfirmedValues({ seen, operationState }: IntentEvidence): boolean {
  return seen.kind === 'present' && operationState !== 'succeeded' && (seen.unconfirmed ?? []).length > 0;
}

/** Whether the resource still has the access list that the interrupted update was to drop. Its fact can't show that. */
function keepsDroppedList(
  { item: { declaration }, ownership }: Author,
  { intent }: OpenIntent,
  seen: Observation,
): boolean {
  const list = ownership.catalogueOf(intent.urn)?.traitsOf(declaration.action.resourceType).accessList?.field;
  if (list === undefined || intent.operation !== 'update' || seen.kind !== 'present') return false;
  return (
    list in seen.change.diff && !(list in declaration.desired) && !(list in objectOf(intent.provider_fact.desired))
  );
}

/** Whether the resource still has a field that the interrupted update was to clear, as under `--prune`. */
export function keepsDroppedField({ intent }: OpenIntent, seen: Observation | null): boolean {
  if (intent.operation !== 'update' || seen?.kind !== 'present') return false;
  const { desired, memory } = intent.provider_fact;
  const wasToStay = (path: string) =>
    hasPath(desired, withoutPositions(path)) || memory?.dropped?.some((one) => isRelated(one.path, path));
  return seen.change.memory.dropped?.some(({ path, is_left }) => !is_left && !wasToStay(path)) === true;
}

/** Whether the read shows the resource with the values that the intent's request sent. Null if the read can't tell. */
function isAsIntended({ fields }: Declaration, { intent }: OpenIntent, seen: Observation): boolean | null {
  if (seen.kind === 'absent') return false;
  // "Not visible" may mean "absent" only after a create. A resource that was being updated did exist, so there the read
  // tells nothing.
  if (seen.kind === 'not_visible') return intent.operation === 'create' ? false : null;
  if (seen.kind === 'unreadable') return null;
  const intended = intent.provider_fact.desired;
  if (!isJsonObject(intended) || seen.softDeleted) return false;
  return Object.keys(driftFrom(displayObject(withCleared(intended, seen.change)), seen, fields)).length === 0;
}
