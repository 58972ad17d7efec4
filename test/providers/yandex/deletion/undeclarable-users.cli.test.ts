import { expect, test } from 'vitest';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { plant } from '../../../support/yandex-services/others.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const STEPS = edited(EVERYTHING, { kms: { deletion_protection: false } });
const NET = only(STEPS, 'net');
const USER = { id: 'fd8theirs00000000001', name: 'theirs' };

async function openWithout(...names: readonly string[]): Promise<YcCloud> {
  const cloud = await openServices({ ...NET, ...only(STEPS, ...names) }, { operationPolls: 0 });
  declareServices(cloud, NET);
  return cloud;
}

const pruned = async (cloud: YcCloud) => (await cloud.json('plan playbook.yaml --prune')).steps.slice(1);

test.each([
  ['kms symmetric-key', 'compute snapshot', 'blocked', 'kms', (key_id: string) => ({ kms_key: { key_id } })],
  ['kms symmetric-key', 'managed-mysql cluster', 'blocked', 'kms', (id: string) => ({ disk_encryption_key_id: id })],
  ['iam service-account', 'audit-trails trail', 'blocked', 'account', (id: string) => ({ service_account_id: id })],
  ['storage bucket', 'dataproc cluster', 'blocked', 'kms bucket', (bucket: string) => ({ bucket })],
  ['logging group', 'dataproc cluster', 'delete', 'logs', (id: string) => ({ log_group_id: id })],
])('the prune of a %s names the %s that uses it: %s', async (used, user, change, steps, use) => {
  const cloud = await openWithout(...steps.split(' '));
  plant(cloud, user, { ...USER, ...use(theOne(cloud, used).id) });
  const [step] = await pruned(cloud);
  expect([step.change, JSON.stringify(step.diagnostics)]).toEqual([
    change,
    expect.stringContaining(`theirs (${USER.id}) uses it`),
  ]);
});

test('lists that fail are told once, and hold nothing', async () => {
  const cloud = await openWithout('kms');
  for (const match of ['compute image list', 'compute snapshot list'])
    cloud.fake.addFaults({ match, action: { kind: 'exit' } });
  expect(await pruned(cloud)).toMatchObject([
    {
      change: 'delete',
      diagnostics: [{ severity: 'warning', detail: expect.stringMatching(/can't tell what uses.*images.*snapshots/) }],
    },
  ]);
});

test("a node group's own instance group does not keep its account", async () => {
  const cloud = await openWithout('gateway', 'routes', 'sub', 'account', 'editor', 'k8s', 'nodes');
  plant(cloud, 'compute instance-group', { ...USER, service_account_id: theOne(cloud, 'iam service-account').id });
  cloud.fake.change(({ services }) => {
    for (const { row } of Object.values(services['managed-kubernetes node-group'] ?? {}))
      row['instance_group_id'] = USER.id;
  });
  expect(await pruned(cloud)).toMatchObject(Array(7).fill({ change: 'delete' }));
});
