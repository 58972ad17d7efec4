// The settings that public repositories use. kinds/in-place.cli.test.ts changes those that can change.
import { expect, test } from 'vitest';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { COMMON, COMMON_EDITS } from '../../../support/yandex-services/settings.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  SUBNET,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { KEY } from '../support/steps.ts';

const FAST = { operationPolls: 0 };
const NETWORK: Steps = { ...only(EVERYTHING, 'net'), sub: ['vpc.subnet', SUBNET] };
const CLUSTER: Steps = { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s') };

test('they are created, imported and changed', async () => {
  const cloud = await openServices(COMMON, FAST);
  expect(theOne(cloud, 'managed-kubernetes node-group').row).toMatchObject({
    node_labels: { 'example.com/role': 'db' },
    node_taints: [{ key: 'dedicated', value: 'db', effect: 'NO_SCHEDULE' }],
    node_template: { metadata: { 'ssh-keys': `ann:${KEY.split(' ').slice(0, 2).join(' ')}` } },
  });
  const argv = `import --provider yandex --folder ${FOLDER} --credential sandbox --kind all --format json`;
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

test("a variable without a version takes its secret's current one at each deployment", async () => {
  const steps = {
    ...only(EVERYTHING, 'account', 'reader', 'password'),
    secret: ['lockbox.secret', { name: 'app' }],
  } as const;
  const cloud = await openServices(steps, FAST);
  const { id, parts } = theOne(cloud, 'lockbox secret');
  const app = (variable: object): Steps =>
    edited(only(EVERYTHING, 'container'), {
      container: { environment: {}, lockbox_variables: [{ environment_variable: 'A', key: 'password', ...variable }] },
    });
  declareServices(cloud, { ...steps, ...app({ id, version_id: 'latest' }) });
  await settled(cloud);
  expect(theOne(cloud, 'serverless container').parts['deployments']).toMatchObject([
    { secrets: [{ version_id: parts['versions']?.[0]?.['id'] }] },
  ]);
  declareServices(cloud, { ...steps, ...app({ id }) });
  expect(await changes(cloud)).toEqual({});

  declareServices(cloud, { ...steps, ...app({ id: '{{ steps.secret.resource.id }}' }) });
  const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, stderr]).toEqual([3, expect.stringContaining('steps.password.resource.version_id')]);
});

test('the plan warns of nodes that are far from their master, whether that is declared or live', async () => {
  const cloud = await openYcWithKnobs(FAST);
  const warns = async (version: string, master: object = {}, input: object = {}) => {
    declareServices(
      cloud,
      edited({ ...CLUSTER, ...only(EVERYTHING, 'nodes') }, { k8s: master, nodes: { version, ...input } }),
    );
    return (await cloud.plan()).stdout.includes(`Nodes of ${version} don't fit a master of 1.31`);
  };
  const byResult = { cluster_dependency: undefined, cluster_id: '{{ steps.k8s.resource.id }}' };
  expect([await warns('1.28'), await warns('1.29'), await warns('1.32')]).toEqual([true, false, true]);
  expect(await warns('1.27', {}, byResult)).toBe(true);
  declareServices(cloud, CLUSTER);
  await cloud.applied();
  expect(await warns('1.27', { version: undefined })).toBe(true);
});

test('a new PostgreSQL version is sent alone, before the other changes', async () => {
  const steps = { ...NETWORK, ...only(EVERYTHING, 'pg') };
  const cloud = await openServices(steps, FAST);
  declareServices(cloud, edited(steps, { pg: { version: 17, disk_size_gib: 20 } }));
  await cloud.applied();
  const updates = cloud.fake.commands().filter(({ argv }) => argv[2] === 'update');
  expect(updates.map(({ argv }) => argv.slice(5, argv.indexOf('--async')))).toEqual([
    ['--postgresql-version', '17'],
    ['--disk-size', '20G'],
  ]);
});

test("the refusal of a machine's new public address names the commands that can change it", async () => {
  const steps = edited(
    { ...NETWORK, ...only(MACHINE, 'account', 'boot', 'machine') },
    { machine: { secondary_disks: [] } },
  );
  const cloud = await openServices(steps);
  declareServices(cloud, edited(steps, { machine: { nat: false } }));
  expect((await cloud.plan()).stdout).toContain('remove-one-to-one-nat');
});
