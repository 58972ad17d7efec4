// The settings that public repositories use. kinds/in-place.cli.test.ts changes those that can change.
import { expect, test } from 'vitest';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { COMMON, COMMON_EDITS } from '../../../support/yandex-services/settings.ts';
import {
  changes,
  declareServices,
  edited,
  openServices,
  openYcWithKnobs,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { FAST } from '../support/services.ts';
import { KEY } from '../support/steps.ts';

test('they are created, imported and changed', async () => {
  const cloud = await openServices(COMMON, FAST);
  expect(theOne(cloud, 'managed-kubernetes node-group').row).toMatchObject({
    node_labels: { 'example.com/role': 'db' },
    node_taints: [{ key: 'dedicated', value: 'db', effect: 'NO_SCHEDULE' }],
    node_template: { metadata: { 'ssh-keys': `ann:${KEY.split(' ').slice(0, 2).join(' ')}` } },
  });
  const argv = `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox --kind all --format json`;
  const { playbook } = JSON.parse((await cloud.run(argv.split(' '))).stdout);
  for (const key of ['dhcp_options', 'snapshot_id', 'node_taints', 'network_policy_provider', 'pooling_mode', 'tags'])
    expect(playbook).toContain(` ${key}:`);
  expect(playbook).not.toMatch(/Not imported.*DHCP/);
  cloud.writeText('playbook.yaml', playbook);
  expect(await changes(cloud)).toEqual({});
  declareServices(cloud, edited(COMMON, COMMON_EDITS));
  await settled(cloud);
});

test.each<[string, string, object]>([
  ['is not a taint', 'nodes', { node_taints: ['dedicated'] }],
  ['is no label of Kubernetes', 'nodes', { node_labels: { a: 'b,c=d' } }],
  ['together or not at all', 'nodes', { ssh_username: undefined }],
  ['together or not at all', 'pg', { maintenance_window: { day: 'sat' } }],
  ['are both given', 'restored', { image_family: 'ubuntu-2404-lts' }],
  ['A block has', 'restored', { block_size_kib: 12 }],
])('a refusal says "%s"', async (text, step, input) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, edited(COMMON, { [step]: input }));
  const { stdout, code } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
  expect([code, stdout]).toEqual([3, expect.stringContaining(text)]);
});
