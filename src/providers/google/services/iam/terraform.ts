import { lastId } from '../../../../core/text/last-part.ts';
import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { importedByContainer, named, type TerraformRules } from '../../definition/terraform-rules.ts';

const POOL = 'projects/{project}/locations/global/workloadIdentityPools/{workload_identity_pool_id}';

const ROLE = { rename: { permissions: 'includedPermissions' }, computed: ['deleted'] };

export const terraform: TerraformRules = {
  types: {
    service_account: named(
      'iam.serviceAccounts',
      'projects/{project}/serviceAccounts/{account_id}@{project}.iam.gserviceaccount.com',
      { computed: ['member', 'email'], isAccount: true, ownInput: withStoredAddress },
    ),
    organization_iam_custom_role: named('iam.roles', 'organizations/{org_id}/roles/{role_id}', ROLE),
    project_iam_custom_role: named('iam.roles', 'projects/{project}/roles/{role_id}', ROLE),
    iam_workload_identity_pool: named('iam.workloadIdentityPools', POOL),
    iam_workload_identity_pool_provider: named(
      'iam.workloadIdentityPools.providers',
      `${POOL}/providers/{workload_identity_pool_provider_id}`,
    ),
    iam_deny_policy: named('iam.policies.denypolicies', 'policies/{parent}/denypolicies/{name}'),
    service_account_key: { kind: 'iam.serviceAccounts.keys', holdsSecret: true },
  },
  restricting: /^attribute_condition$/,
  // The addresses of Google's own accounts start with a project's number.
  givenIds: /(?<=serviceAccount:(?:service-)?)\d+\b/,
  nouns: {
    'iam.auditConfigs': 'audit',
    'iam.workloadIdentityPools': 'identity pool',
    'iam.workloadIdentityPools.providers': 'identity provider',
  },
  imports: {
    'iam.roles': importedByContainer((word) => `${word}_iam_custom_role`),
  },
};

/** An imported default account, or one of a project with a domain, has another host than its project's id suggests. */
function withStoredAddress(input: JsonObject, _: readonly Instance[], { values }: Instance): JsonObject {
  const address = ['id', 'email'].map((key) => lastId(textAt(values, key))).find((one) => one.includes('@'));
  return address === undefined ? input : { ...input, name: textAt(input, 'name').replace(/[^/]*$/, () => address) };
}
