import { expect, test } from 'vitest';
import { exceededLimit } from '../../../../src/providers/google/iam/policy-size.ts';

const PROJECT = 'projects/acme-web';
const grants = (type: string, length: number, role = 'roles/viewer') =>
  Array.from({ length }, (_, index) => ({ role, member: `${type}:n${index}@acme.example`, condition: null }));

test('a policy has at most 1,500 principals, and the exemptions from its audit logs count', () => {
  const exempting = { auditConfigs: [{ auditLogConfigs: [{ exemptedMembers: ['user:ann@acme.example'] }] }] };
  expect(exceededLimit(PROJECT, {}, grants('user', 1500))).toBeNull();
  expect(exceededLimit(PROJECT, {}, grants('user', 1501))).toContain('1501 principals');
  expect(exceededLimit(PROJECT, exempting, grants('user', 1500))).toContain('1501 principals');
});

test('among its 250 groups and domains, a group counts once, and a domain with each grant', () => {
  const twice = [...grants('group', 249), ...grants('group', 249, 'roles/browser')];
  const domain = (role: string) => ({ role, member: 'domain:acme.example', condition: null });
  expect(exceededLimit(PROJECT, {}, [...twice, domain('roles/viewer')])).toBeNull();
  expect(exceededLimit(PROJECT, {}, [...twice, domain('roles/viewer'), domain('roles/browser')])).toContain(
    '251 groups and domains',
  );
});

test("a dataset's access list has neither limit", () => {
  expect(exceededLimit(`//bigquery.googleapis.com/${PROJECT}/datasets/sales`, {}, grants('group', 1501))).toBeNull();
});
