import { type Attribute, type Block, blocksOf, isEmpty, whole } from '../../definition/terraform-attributes.ts';
import { importedByName, inEachContainer, named, type TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    org_policy_policy: named('orgpolicy.policies', '{parent}/policies/{name}', { reshape: { rules: policyRule } }),
    org_policy_custom_constraint: named('orgpolicy.customConstraints', '{parent}/customConstraints/{name}'),
    ...inEachContainer((word, parent) => ({
      [`${word === 'organization' ? '' : `${word}_`}organization_policy`]: named(
        'orgpolicy.policies',
        `${parent}/policies/{constraint}`,
        { reshape: { '': legacyPolicy }, computed: ['version'] },
      ),
    })),
  },
  sameAsNoValue: 'all',
  nouns: { 'orgpolicy.policies': 'org policy' },
  imports: {
    'orgpolicy.policies': importedByName('org_policy_policy'),
  },
};

/** Terraform has "TRUE", "FALSE" and "" for these flags. Only `enforce` means something when it is false. */
function policyRule(rule: Block): Block {
  const flag = (value: Attribute = null) => (value === 'FALSE' ? null : value);
  return { ...rule, allow_all: flag(rule['allow_all']), deny_all: flag(rule['deny_all']) };
}

/** Both of Google's policy APIs act on the same policies. */
function legacyPolicy({ boolean_policy = null, list_policy = null, restore_policy = null, ...rest }: Block): Block {
  whole([boolean_policy, list_policy, restore_policy], 'the policy');
  const [flag] = blocksOf(boolean_policy);
  if (flag !== undefined) return { ...rest, spec: { rules: [{ enforce: flag['enforced'] === true }] } };
  if (!isEmpty(restore_policy)) return { ...rest, spec: { reset: true } };
  const { allow, deny, ...spec } = blocksOf(list_policy)[0] ?? {};
  const rulesOf = (list: Attribute | undefined, all: string, some: string): Block[] =>
    blocksOf(list).map((one) =>
      one['all'] === true ? { [all]: true } : { values: { [some]: one['values'] ?? null } },
    );
  const rules = [...rulesOf(allow, 'allow_all', 'allowed_values'), ...rulesOf(deny, 'deny_all', 'denied_values')];
  const { suggested_value = null, inherit_from_parent = null } = spec;
  return { ...rest, suggested_value, spec: { inherit_from_parent, rules } };
}
