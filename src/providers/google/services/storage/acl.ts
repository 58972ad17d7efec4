import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { listingAccess } from '../cloudresourcemanager/access-lists.ts';

const HOST = '//storage.googleapis.com/';
const ACL_ROLES: Readonly<Record<string, string>> = { OWNER: 'Owner', WRITER: 'Writer', READER: 'Reader' };

/** Cloud Storage shows each entry of a bucket's ACL in its policy, under a legacy role. */
export function grantOfAcl(element: Json) {
  const entry = objectOf(element);
  const named = textAt(entry, 'entity').replace(/^(user|group|domain)-/, '$1:');
  const member = named.replace(/^user:(?=.*\.gserviceaccount\.com$)/, 'serviceAccount:');
  return { role: `roles/storage.legacyBucket${ACL_ROLES[textAt(entry, 'role')]}`, member, condition: null };
}

const PUBLIC_ENTRIES: ReadonlyMap<Json | undefined, JsonObject> = new Map([
  ['publicRead', { entity: 'allUsers', role: 'READER' }],
  ['publicReadWrite', { entity: 'allUsers', role: 'WRITER' }],
  ['authenticatedRead', { entity: 'allAuthenticatedUsers', role: 'READER' }],
]);

/** A predefined ACL stands for entries of the list. */
export function withPredefined(fields: JsonObject, list: string, predefined: Json | undefined): JsonObject {
  const entry = PUBLIC_ENTRIES.get(predefined);
  return entry === undefined ? fields : { ...fields, [list]: [...listOf(fields[list]), entry] };
}

export const LISTS_ACL = listingAccess('acl', HOST, grantOfAcl);

/** For an entry with a step of its own, whose name is `b/<bucket>/acl/<entity>`. */
export function accessOfAclStep(fields: JsonObject) {
  const [name = '', entity = ''] = (textAt(fields, 'name') || textAt(fields, 'parent')).split('/acl/');
  return LISTS_ACL.accessIn({ name, acl: [{ entity, ...fields }] });
}
