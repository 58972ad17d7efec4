import { expect, test } from 'vitest';
import { type Block, WHY, Withheld } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { terraform } from '../../../../../src/providers/google/services/orgpolicy/terraform.ts';
import { reshaped } from '../support/terraform-types.ts';

test.each<[Block, object]>([
  [{ boolean_policy: [{ enforced: true }] }, { rules: [{ enforce: true }] }],
  [{ boolean_policy: [{ enforced: false }] }, { rules: [{ enforce: false }] }],
  [{ restore_policy: [{ default: true }] }, { reset: true }],
  [{ list_policy: [{ deny: [{ all: true }] }] }, { rules: [{ deny_all: true }] }],
  [
    { list_policy: [{ allow: [{ all: false, values: ['a'] }], inherit_from_parent: true }] },
    { inherit_from_parent: true, rules: [{ values: { allowed_values: ['a'] } }] },
  ],
])('the older form %j has the spec %j', (values, spec) => {
  expect(reshaped(terraform, 'folder_organization_policy', values)).toMatchObject({ spec });
});

test('a policy with an unknown value is left out', () => {
  const list_policy = [{ deny: [{ values: ['a', new Withheld(WHY.unknown, 'is unknown')] }] }];
  expect(() => reshaped(terraform, 'organization_policy', { list_policy })).toThrow('the policy is unknown');
});

test('"FALSE" means something only for enforce', () => {
  const rule = { enforce: 'FALSE', allow_all: 'FALSE', deny_all: 'TRUE' };
  expect(reshaped(terraform, 'org_policy_policy', rule, 'rules')).toEqual({ ...rule, allow_all: null });
});
