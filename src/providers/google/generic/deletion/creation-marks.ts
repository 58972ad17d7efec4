import { CLOCK_SKEW_MS, type CreationMark, creationMark, isOtherMark } from '../../../../core/steps/creation-mark.ts';
import { type Json, type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import { creationTimeIn } from '../../read-kit/creation-time.ts';
import type { Resource } from '../model/resource.ts';

/**
 * The fields that serve as a UID, the best first: Google sets them in a create and never again. Logs hold UIDs that
 * were chosen in this order, and UIDs from different fields can't be compared. So a new field goes last.
 */
const FIELDS = [
  'uid',
  'uuid',
  'clusterUuid',
  'createTime',
  'timeCreated',
  'creationTime',
  'createdAt',
  'id',
  'uniqueId',
  'creationTimestamp',
];

/**
 * The resource's UID. Undefined if Google returns none, or if it would change while the step still owns the resource.
 */
export function creationMarkIn(live: JsonObject, { rules, isSingleton }: Resource): CreationMark | undefined {
  // Rotating a key creates another one. A singleton is created and deleted with its parent.
  const isRenewed = rules.naming.updateRecreates === true || rules.secrets.issued !== undefined;
  return isRenewed || (isSingleton && rules.deletion.holdsData !== true) ? undefined : answeredMark(live);
}

export function answeredMark(live: JsonObject): CreationMark | undefined {
  // Compute's `id` is a number. Other APIs repeat the name there.
  const field = FIELDS.find((key) => (key === 'id' ? /^\d+$/ : /./).test(textAt(live, key)));
  if (field !== undefined) return creationMark(field, textAt(live, field));
  // An API in the style of Kubernetes. Elsewhere, `metadata` is the user's.
  const uid = 'apiVersion' in live ? textAt(objectOf(live['metadata']), 'uid') : '';
  return uid === '' ? undefined : creationMark('metadata.uid', uid);
}

/**
 * Whether `live` is the resource that a create's `response` describes. Undefined if they have no UID field in common.
 * Two formats of one creation time count as the same, also if one has only whole seconds.
 */
export function isAnsweredBy(response: JsonObject, live: JsonObject): boolean | undefined {
  const [made, found] = [answeredMark(response), answeredMark(live)];
  if (!isOtherMark(made, found)) return made !== undefined && made === found ? true : undefined;
  const precisionMs = [made, found].every((mark) => mark?.includes('.')) ? 1 : 1000;
  return Math.abs(instantOf(made) - instantOf(found)) < precisionMs;
}

/** NaN for a UID that is not a timestamp, so that every comparison with it fails. */
function instantOf(mark = ''): number {
  return Date.parse(/=(\d{4}-\d\d-\d\dT.*)/.exec(mark)?.[1] ?? '');
}

/** Whether a create's finished `operation` made `live`. Undefined if the operation does not say. */
export function isMadeBy(operation: JsonObject, live: JsonObject): boolean | undefined {
  const response = operation['response'] ?? { id: operation['targetId'] ?? null };
  const endedAt = Date.parse(textAt(operation, 'endTime') || textAt(objectOf(operation['metadata']), 'endTime'));
  const createdAt = creationTimeIn(live);
  const byTime = createdAt === undefined || Number.isNaN(endedAt) ? undefined : createdAt <= endedAt + CLOCK_SKEW_MS;
  return isAnsweredBy(objectOf(response), live) ?? byTime;
}

/** Whether the live resource has a label that a create with the fields `sent` can't have given it. */
export function hasOtherLabels(live: Json, sent: Json): boolean {
  const labelsOf = (fields: Json) => objectOf(objectOf(fields)['labels']);
  return Object.keys(labelsOf(live)).some((key) => !(key in labelsOf(sent)));
}
