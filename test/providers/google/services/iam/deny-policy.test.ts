import { expect, test } from 'vitest';
import { type AccessRule, beyond } from '../../../../../src/providers/google/services/iam/deny-policy.ts';
import { kindsOf } from '../../support/dangers.ts';

const RULE: AccessRule = {
  principals: ['ann', 'bob'],
  permissions: ['s/a.get', 's/a.list'],
  exceptions: [],
  condition: '',
};
const ALL = 's/a.get, s/a.list for ann, bob';

test.each<[Partial<AccessRule>[], string | null]>([
  [[], ALL],
  [[{ principals: ['ann'] }, { principals: ['bob'] }], null],
  [[{ principals: ['principalSet://goog/public:all'], permissions: ['s/a.*'] }], null],
  [[{ principals: ['ann'] }], 's/a.get, s/a.list for bob'],
  [[{ permissions: ['s/a.get'] }], 's/a.list for ann, bob'],
  [[{ exceptions: ['eve'] }], ALL],
  [[{ condition: 'tagged' }], ALL],
])('beyond rules that differ by %j, a rule covers %s', (changes, rest) => {
  expect(
    beyond(
      RULE,
      changes.map((change) => ({ ...RULE, ...change })),
    ),
  ).toBe(rest);
});

test.each([
  { exceptionPrincipals: ['eve'] },
  { exceptionPermissions: ['s/a.get'] },
  { denialCondition: { expression: 'tagged' } },
])('a policy denies less once its rule gets %j', (more) => {
  const policy = (rest: object) => ({
    rules: [{ denyRule: { deniedPrincipals: ['team'], deniedPermissions: ['s/a.*'], ...rest } }],
  });
  expect(kindsOf('iam.policies.denypolicies', policy({}), policy(more))).toEqual(['protection-off']);
  expect(kindsOf('iam.policies.denypolicies', policy(more), policy({}))).toEqual([]);
});
