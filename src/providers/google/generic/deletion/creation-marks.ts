import { type CreationMark, creationMark } from '../../../../core/steps/creation-mark.ts';
import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import type { Rules } from '../model/refine.ts';

/** The fields that Google sets in a create and never again, the best first. */
const FIELDS = ['uid', 'uuid', 'clusterUuid', 'createTime', 'timeCreated', 'creationTime', 'createdAt'];

/** Undefined unless a delete of the kind loses data, and Google answers a mark. */
export function creationMarkIn(live: JsonObject, { deletion }: Rules): CreationMark | undefined {
  return deletion.holdsData === true || deletion.takesAlong !== undefined ? answeredMark(live) : undefined;
}

export function answeredMark(live: JsonObject): CreationMark | undefined {
  // Compute's `id` is a number. Other APIs repeat the name there.
  const field = FIELDS.find((key) => textAt(live, key) !== '') ?? (/^\d+$/.test(textAt(live, 'id')) ? 'id' : null);
  return field === null ? undefined : creationMark(field, textAt(live, field));
}
