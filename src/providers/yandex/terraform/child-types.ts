// Terraform's resources that are items of another resource, as `yc` would list them.

import { type JsonObject, listOf, objectOf, omit, textAt } from '../../../core/values/value.ts';
import { objectsIn } from '../../kit/terraform/json.ts';
import { oneDocument } from '../yc/response-schemas.ts';
import type { ImportTraits } from './rows.ts';

/** A resource that is one or more items of another one. */
export interface ChildType extends ImportTraits {
  readonly kind: string;
  /** The child's field and Terraform's attribute that have the parent's id. */
  readonly parent: readonly [field: string, attribute: string];
  /** Its rows in the parent's list. `parent` is empty unless the state has it. */
  readonly rows: (values: JsonObject, parent: JsonObject) => readonly JsonObject[];
  readonly undeclarable?: readonly string[];
}

const OF_FOLDER = ['folder_id', 'folder_id'] as const;
const ON_ACCOUNT = ['target_service_account_id', 'service_account_id'] as const;

/** Terraform's types that have `_iam_member` and `_iam_binding`. */
const GRANTED: Readonly<Record<string, ChildType['parent']>> = {
  resourcemanager_folder: OF_FOLDER,
  lockbox_secret: ['lockbox_id', 'secret_id'],
  kms_symmetric_key: ['kms_key_id', 'symmetric_key_id'],
  cloudregistry_registry: ['registry_id', 'registry_id'],
  serverless_container: ['container_id', 'container_id'],
  function: ['function_id', 'function_id'],
  dns_zone: ['dns_zone_id', 'dns_zone_id'],
  mdb_postgresql_cluster: ['cluster_id', 'cluster_id'],
  resourcemanager_cloud: ['cloud_id', 'cloud_id'],
  api_gateway: ['api_gateway_id', 'api_gateway_id'],
  iam_service_account: ON_ACCOUNT,
  ydb_database: ['ydb_database_id', 'database_id'],
};

const OF_ACCOUNT = ['service_account_id', 'service_account_id'] as const;

export const CHILD_TYPES: ReadonlyMap<string, ChildType> = new Map<string, ChildType>([
  [
    'yandex_dns_recordset',
    {
      kind: 'dns_record_set',
      parent: ['dns_zone_id', 'zone_id'],
      idSeparator: '/',
      rows: (set, zone) => [{ ...set, name: fullName(textAt(set, 'name'), textAt(zone, 'zone')) }],
    },
  ],
  [
    'yandex_mdb_postgresql_user',
    {
      kind: 'postgresql_user',
      parent: ['cluster_id', 'cluster_id'],
      idSeparator: ':',
      rows: (user) => [{ ...withProtection(user), permissions: listOf(user['permission']) }],
      undeclarable: ['settings'],
    },
  ],
  [
    'yandex_mdb_postgresql_database',
    {
      kind: 'postgresql_database',
      parent: ['cluster_id', 'cluster_id'],
      idSeparator: ':',
      rows: (database) => [
        {
          ...withProtection(database),
          lc_ctype: textAt(database, 'lc_type'),
          extensions: listOf(database['extension']),
        },
      ],
    },
  ],
  ['yandex_iam_service_account_key', { kind: 'authorized_key', parent: OF_ACCOUNT, rows: keyRows, lacksImport: true }],
  [
    'yandex_iam_service_account_static_access_key',
    { kind: 'access_key', parent: OF_ACCOUNT, rows: keyRows, lacksImport: true },
  ],
  [
    'yandex_iam_workload_identity_federated_credential',
    { kind: 'federated_credential', parent: OF_ACCOUNT, rows: (credential) => [omit(credential, ['created_at'])] },
  ],
  ...Object.entries(GRANTED).flatMap(([type, parent]) =>
    ['member', 'binding'].map(
      (way) => [`yandex_${type}_iam_${way}`, { kind: 'grant', parent, rows: grantRows }] as const,
    ),
  ),
  ['yandex_resourcemanager_folder_iam_policy', { kind: 'grant', parent: OF_FOLDER, rows: policyRows }],
  ['yandex_iam_service_account_iam_policy', { kind: 'grant', parent: ON_ACCOUNT, rows: policyRows }],
]);

/** Terraform has this switch of a user or a database as a string: `true`, `false` or `unspecified`. */
function withProtection({ deletion_protection: text, ...values }: JsonObject): JsonObject {
  return { ...values, deletion_protection: String(text) === 'true' };
}

/** A key's row has no private part. No step declares the time of creation, so a state may lack it. */
function keyRows({ id = null, description = null, key_algorithm = null }: JsonObject): readonly JsonObject[] {
  return [{ id, description, key_algorithm, created_at: new Date(0).toISOString() }];
}

/** Null for a relative name in a zone that the state lacks. */
function fullName(name: string, zone: string): string | null {
  if (name.endsWith('.')) return name;
  if (zone === '') return null;
  return name === '@' ? zone : `${name}.${zone}`;
}

/** `policy_data` has the API's own bindings. */
function policyRows(policy: JsonObject): readonly JsonObject[] {
  return objectsIn(objectOf(oneDocument(textAt(policy, 'policy_data')))['Bindings']);
}

function grantRows({ role = null, member, members }: JsonObject): readonly JsonObject[] {
  return [member ?? listOf(members)].flat().map((subject) => {
    const [type = '', ...id] = String(subject).split(':');
    return { role_id: role, subject: { type, id: id.join(':') } };
  });
}
