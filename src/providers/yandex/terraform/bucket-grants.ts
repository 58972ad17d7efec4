// A bucket's ACL in a state: its own `acl` and `grant`, or those of a separate resource.
import { lastId } from '../../../core/text/last-part.ts';
import { type JsonObject, listOf, textAt } from '../../../core/values/value.ts';
import type { Instance } from '../../kit/terraform/document.ts';
import { objectsIn } from '../../kit/terraform/json.ts';
import { type AclRow, areDeclarable, liveAcl, PREDEFINED_ACLS } from '../inputs/bucket-acl.ts';

export const BUCKET_TYPE = 'yandex_storage_bucket';
export const BUCKET_GRANT_TYPE = 'yandex_storage_bucket_grant';
export const BUCKET_BINDING_TYPE = 'yandex_storage_bucket_iam_binding';
export const ACL_ATTRIBUTES = ['acl', 'grant'];

/** By the end of a grant's `uri`. */
const GRANT_TYPES = new Map([
  ['', 'GRANT_TYPE_ACCOUNT'],
  ['AllUsers', 'GRANT_TYPE_ALL_USERS'],
  ['AuthenticatedUsers', 'GRANT_TYPE_ALL_AUTHENTICATED_USERS'],
]);

/** Yandex takes `bucket-owner-full-control` as another name for `private`. */
export function predefinedAclOf(values: JsonObject): string {
  const name = textAt(values, 'acl');
  return ['', 'bucket-owner-full-control'].includes(name) ? 'private' : name;
}

/** The rows of the ACL, as `yc` shows them. Null if the attributes have an unknown form. */
export function aclRowsOf(values: JsonObject): readonly AclRow[] | null {
  const written = objectsIn(values['grant']);
  const blocks = written.length > 0 ? written : blocksOfAcl(predefinedAclOf(values));
  const rows = blocks?.map(rowsOfBlock);
  return rows?.every(({ length }) => length > 0) ? rows.flat() : null;
}

function blocksOfAcl(name: string): readonly JsonObject[] | undefined {
  return PREDEFINED_ACLS.get(name)?.map(({ group, access }) => ({
    uri: group === 'all-users' ? 'AllUsers' : 'AuthenticatedUsers',
    permissions: access === 'write' ? ['READ', 'WRITE'] : ['READ'],
  }));
}

function rowsOfBlock(block: JsonObject): readonly AclRow[] {
  const [uri, grantee_id] = [textAt(block, 'uri'), textAt(block, 'id')];
  const grant_type = GRANT_TYPES.get(lastId(uri));
  if (grant_type === undefined || uri + grantee_id === '') return [];
  return listOf(block['permissions']).map((name) => ({ grant_type, grantee_id, permission: `PERMISSION_${name}` }));
}

/** `isBound`: see `hasBindings`. */
export function isAclDeclarable(values: JsonObject, isBound: boolean): boolean {
  const rows = aclRowsOf(values);
  if (rows === null) return false;
  const { acl, grants } = liveAcl(rows);
  return PREDEFINED_ACLS.has(acl) || (!isBound && areDeclarable(grants));
}

function partsOf(bucket: JsonObject, type: string, all: readonly Instance[]): readonly JsonObject[] {
  return all
    .filter((one) => one.type === type && !one.isData && one.values['bucket'] === bucket['bucket'])
    .map(({ values }) => values);
}

/** A separate resource writes the whole ACL, and the bucket's own attributes are then an older copy. */
export function withSeparateGrants(bucket: JsonObject, all: readonly Instance[]): JsonObject {
  const [part, ...rivals] = partsOf(bucket, BUCKET_GRANT_TYPE, all);
  if (part === undefined) return bucket;
  // Several overwrite each other, and no state tells which one was last.
  if (rivals.length > 0) return { ...bucket, acl: 'unknown', grant: [] };
  return { ...bucket, acl: part['acl'] ?? null, grant: part['grant'] ?? [] };
}

/** Whether an IAM binding of the state may show in the bucket's ACL. Only a primitive role can, such as `editor`. */
export function hasBindings(bucket: JsonObject, all: readonly Instance[]): boolean {
  return partsOf(bucket, BUCKET_BINDING_TYPE, all).some((binding) => !textAt(binding, 'role').includes('.'));
}

export function isAclComparable(bucket: JsonObject, all: readonly Instance[]): boolean {
  return !hasBindings(bucket, all) && aclRowsOf(withSeparateGrants(bucket, all)) !== null;
}
