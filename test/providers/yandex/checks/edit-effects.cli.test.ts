// What runs may differ from what is stored, and from what a step declares.
import { expect, test } from 'vitest';
import { driftOfLog, inConsole, NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openServices,
} from '../../../support/yandex-services/steps.ts';
import { DATABASE, FAST } from '../support/services.ts';

const EFFECTS: readonly (readonly [string, object, readonly string[]])[] = [
  ['pg', { version: 17 }, ['INTERRUPTS', 'IRREVERSIBLE']],
  ['pg', { postgresql_config: { max_connections: 200 } }, ['INTERRUPTS']],
  ['pg', { pooling_mode: 'transaction' }, ['INTERRUPTS']],
  ['pg', { postgresql_config: { pg_qualstats_max: 2000 } }, ['INTERRUPTS']],
  ['pg', { disk_size_gib: 20 }, ['INTERRUPTS']],
  ['pg', { postgresql_config: { log_checkpoints: true }, deletion_protection: true }, []],
  ['k8s', { version: '1.32' }, ['INTERRUPTS', 'IRREVERSIBLE']],
  ['nodes', { node_taints: ['a=b:NoSchedule'] }, ['INTERRUPTS']],
  ['nodes', { fixed_size: 3, node_labels: { a: 'b' }, node_name: 'web-{instance.index}' }, []],
  ['nodes', { disk_type_id: 'network-ssd' }, ['INTERRUPTS']],
  ['boot', { size_gib: 30 }, ['NOT_IN_EFFECT']],
  ['kms', { default_algorithm: 'aes-128' }, ['NOT_IN_EFFECT']],
  ['bucket', { default_storage_class: 'COLD' }, []],
  ['sub', { dhcp_options: { domain_name: 'shop.internal' } }, ['NOT_IN_EFFECT']],
];

test('the plan, the apply and explain say when an edit takes effect', async () => {
  const steps = {
    ...DATABASE,
    ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes', 'kms', 'bucket'),
    ...only(MACHINE, 'boot'),
  };
  const cloud = await openServices(steps, FAST);
  declareServices(cloud, edited(steps, { k8s: { version: '1.20' } }));
  expect.soft((await planned(cloud, 'k8s')).match(/^\w+/gm)).toEqual(['blocked', 'UNSUPPORTED']);
  for (const [step, input, codes] of EFFECTS) {
    declareServices(cloud, edited(steps, { [step]: input }));
    expect.soft((await planned(cloud, step)).match(/^\w+/gm), JSON.stringify(input)).toEqual(['update', ...codes]);
  }
  const ended = await cloud.converge();
  expect([ended.code, ended.stdout]).toEqual([0, expect.stringContaining('NOT_IN_EFFECT')]);
  expect((await cloud.run(['explain', 'yandex.vpc.subnet'])).stdout).toMatch(/next\s+boot/);
});

test('three masters in one zone, and a group without nodes, have no downtime', async () => {
  const steps = edited(
    { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes') },
    { nodes: { fixed_size: 0 } },
  );
  const cloud = await openServices(steps, FAST);
  inConsole(cloud, 'managed-kubernetes cluster', ({ row }) =>
    Object.assign(Object(row).master, { etcd_cluster_size: '3' }),
  );
  declareServices(
    cloud,
    edited(steps, { k8s: { version: '1.32' }, nodes: { cores: 4, node_taints: ['a=b:NoSchedule'] } }),
  );
  expect.soft((await planned(cloud, 'k8s')).match(/^\w+/gm)).toEqual(['update', 'IRREVERSIBLE']);
  expect(await planned(cloud, 'nodes')).toBe('update');
});

test("a key's new algorithm waits until the key is rotated, and its revert waits for nothing", async () => {
  const steps = only(EVERYTHING, 'kms');
  const cloud = await openServices(steps, FAST);
  declareServices(cloud, edited(steps, { kms: { default_algorithm: 'aes-192' } }));
  await cloud.applied();
  expect(await planned(cloud, 'kms')).toMatch(/^none\sACTION_NEEDED: .* still uses aes-256\. Rotate/);
  expect(await driftOfLog(cloud, '--strict')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('ACTION_NEEDED'),
  });
  declareServices(cloud, steps);
  expect(await planned(cloud, 'kms')).toBe('update');
  await cloud.yc('kms', 'symmetric-key', 'rotate', '--name', 'main');
  expect((await driftOfLog(cloud)).stdout).not.toContain('ACTION_NEEDED');
});
