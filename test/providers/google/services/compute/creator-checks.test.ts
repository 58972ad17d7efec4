import { expect, test } from 'vitest';
import {
  hasGroupManager,
  isAutomaticSubnet,
  isDiskInGroup,
  isInGroup,
  letsAnybodyIn,
  machineOf,
} from '../../../../../src/providers/google/services/compute/creator-checks.ts';
import { asset, SHOP, surroundings } from '../support/assets.ts';

const ZONE = `${SHOP}/zones/z`;
const MANAGER = asset(`${ZONE}/instanceGroupManagers/web`);
const link = (machine: string) => `https://www.googleapis.com/compute/v1/${ZONE}/instances/${machine}`;
const disk = (id: string, machine: string) => asset(`${ZONE}/disks/${id}`, { attributes: { users: [link(machine)] } });

test('a group is managed if a manager has its name', () => {
  const isManaged = (id: string) => hasGroupManager(asset(`${ZONE}/instanceGroups/${id}`), surroundings({}, [MANAGER]));
  expect(['web', 'db'].map(isManaged)).toEqual([true, false]);
});

test.each([
  ['web', `${ZONE}/instances/web`],
  ['web-1', `${ZONE}/instances/web`],
  ['web-2024', null],
  ['data', null],
])('the disk %s of the machine web came with %s', (id, machine) => {
  expect(machineOf(disk(id, 'web'))).toBe(machine);
});

test.each([
  ['main', true, true],
  ['main', false, false],
  ['extra', true, false],
])(
  'the subnet %s of the network main, whose autoCreateSubnetworks is %s, is automatic: %s',
  async (id, isAuto, expected) => {
    const network = `${SHOP}/global/networks/main`;
    const subnet = asset(`${SHOP}/regions/r/subnetworks/${id}`, { attributes: { network } });
    expect(await isAutomaticSubnet(subnet, surroundings({ [network]: { autoCreateSubnetworks: isAuto } }))).toBe(
      expected,
    );
  },
);

test.each([
  ['web-abcd', true],
  ['web-wxyz', true],
  ['web-test', false],
])("the group's list or the machine's metadata tells that %s and its disk are in a group: %s", async (id, expected) => {
  const around = surroundings(
    {
      [`compute/v1/${MANAGER.name}/listManagedInstances`]: { managedInstances: [{ instance: link('web-abcd') }] },
      [`${ZONE}/instances/web-wxyz`]: { metadata: { items: [{ key: 'created-by', value: MANAGER.name }] } },
      [`${ZONE}/instances/web-test`]: { metadata: { items: [{ key: 'created-by', value: 'ann' }] } },
    },
    [MANAGER],
  );
  expect(await isInGroup(asset(`${ZONE}/instances/${id}`), around)).toBe(expected);
  expect(await isDiskInGroup(disk(id, id), around)).toBe(expected);
});

test.each([
  ['allowed', '0.0.0.0/0', true],
  ['allowed', '128.0.0.0/1', true],
  ['allowed', '10.0.0.0/8', false],
  ['denied', '0.0.0.0/0', false],
])('a rule by which TCP is %s from %s lets anybody in: %s', async (action, range, expected) => {
  const around = surroundings({ rule: { [action]: [{ IPProtocol: 'tcp' }], sourceRanges: [range] } });
  expect(await letsAnybodyIn(asset('rule'), around)).toBe(expected);
});
