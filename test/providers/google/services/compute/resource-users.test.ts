import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { liveUsers, usersAmong } from '../../../../../src/providers/google/services/compute/resource-users.ts';

const USERS = usersAmong(['instances']);
const network = (autoCreateSubnetworks: boolean) => ({
  name: 'networks/main',
  body: { name: 'main', autoCreateSubnetworks },
});

test.each<[string, JsonObject, boolean]>([
  ['instances/web-abcd', { metadata: { items: [{ key: 'created-by' }] } }, true],
  ['instances/gke-mine', {}, false],
  ['firewalls/gke-main-all', {}, true],
  ['firewalls/allow-gke-main', {}, false],
  ['addresses/serverless-ipv4-1', {}, true],
  ['routes/local', { nextHopNetwork: 'main' }, true],
  ['routes/peer', { nextHopPeering: 'hub' }, true],
  ['routes/out', { nextHopGateway: 'internet' }, false],
  ['subnetworks/main', {}, true],
  ['subnetworks/extra', {}, false],
])('%s with %j does not block the deletion of an automatic network: %s', (id, item, expected) => {
  expect(USERS.goesByItself?.(`projects/shop/${id}`, item, network(true))).toBe(expected);
});

test("a subnet with a custom network's name is a person's", () => {
  expect(USERS.goesByItself?.('projects/shop/subnetworks/main', {}, network(false))).toBe(false);
});

test('a backend names a managed group as a plain one', () => {
  expect(USERS.spellings?.('zones/z/instanceGroupManagers/web')).toContain('zones/z/instanceGroups/web');
});

test("only Cloud Run's address makes a refusal one to wait out", () => {
  const usedBy = (id: string) =>
    USERS.heldByGoogle?.(`It is already being used by 'projects/shop/regions/r/addresses/${id}'`);
  expect(usedBy('serverless-ipv4-17')?.detail).toContain('for Cloud Run, through the address serverless-ipv4-17');
  expect(usedBy('mine')).toBeNull();
});

test.each<[string, JsonObject, string[]]>([
  ['disks', { users: ['web'] }, ['web']],
  ['networks', { subnetworks: ['a'] }, ['a']],
  ['networks', { subnetworks: ['a'], autoCreateSubnetworks: true }, []],
])('one of the %s with %j has the users %j', (kind, live, users) => {
  expect(liveUsers(kind, live)).toEqual(users);
});
