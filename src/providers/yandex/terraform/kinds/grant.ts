import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { oneDocument } from '../../yc/response-schemas.ts';
import type { TerraformKind } from '../attributes.ts';

const OF_FOLDER = ['folder_id', 'folder_id'] as const;
const ON_ACCOUNT = ['target_service_account_id', 'service_account_id'] as const;
const ONE_STEP_EACH = 'Write one step for each member. The other members of the role stay.';

/** Terraform's types that have `_iam_member` and `_iam_binding`. */
const GRANTED: Readonly<Record<string, readonly [field: string, attribute: string]>> = {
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

export const terraform: TerraformKind = {
  type: 'yandex_resourcemanager_folder_iam_member',
  otherTypes: {
    ...Object.fromEntries(
      Object.entries(GRANTED).flatMap(([type, parent]) => [
        [`yandex_${type}_iam_member`, { parent }],
        [`yandex_${type}_iam_binding`, { parent, notes: [ONE_STEP_EACH] }],
      ]),
    ),
    yandex_resourcemanager_folder_iam_policy: { parent: OF_FOLDER, rows: policyRows },
    yandex_iam_service_account_iam_policy: { parent: ON_ACCOUNT, rows: policyRows },
  },
  rows: ({ role = null, member, members }) =>
    [member ?? listOf(members)].flat().map((subject) => {
      const [type = '', ...id] = String(subject).split(':');
      return { role_id: role, subject: { type, id: id.join(':') } };
    }),
};

/** `policy_data` has the API's own bindings. */
function policyRows(policy: JsonObject): readonly JsonObject[] {
  return objectsIn(objectOf(oneDocument(textAt(policy, 'policy_data')))['Bindings']);
}
