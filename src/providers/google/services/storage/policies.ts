import { type Json, type JsonObject, listOf } from '../../../../core/values/value.ts';
import type { ServicePolicies } from '../../definition/service-policies.ts';

const PUBLIC_ENTRIES: ReadonlyMap<Json | undefined, JsonObject> = new Map([
  ['publicRead', { entity: 'allUsers', role: 'READER' }],
  ['publicReadWrite', { entity: 'allUsers', role: 'WRITER' }],
  ['authenticatedRead', { entity: 'allAuthenticatedUsers', role: 'READER' }],
]);

export const policies: ServicePolicies = {
  withOptions: {
    'storage.buckets': (bucket, { predefinedAcl, predefinedDefaultObjectAcl }) =>
      withEntry(withEntry(bucket, 'acl', predefinedAcl), 'defaultObjectAcl', predefinedDefaultObjectAcl),
    'storage.buckets.objects': (object, { predefinedAcl }) => withEntry(object, 'acl', predefinedAcl),
  },
};

/** A predefined ACL stands for entries of the list. */
function withEntry(fields: JsonObject, list: string, predefined: Json | undefined): JsonObject {
  const entry = PUBLIC_ENTRIES.get(predefined);
  return entry === undefined ? fields : { ...fields, [list]: [...listOf(fields[list]), entry] };
}
