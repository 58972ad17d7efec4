// An update keeps the settings that no input declares, or the plan says what it loses.
import { expect, test } from 'vitest';
import { type JsonObject, objectAt, objectsAt } from '../../../../src/emulator/json.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog, inConsole, NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import {
  appliedBesideDrift,
  changes,
  declareServices,
  EDITS,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const [CONTAINER, FUNCTION] = ['serverless container', 'serverless function'];
const APP: Steps = { app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }] };
const JOB: Steps = edited({ app: EVERYTHING['function'] ?? ['', {}] }, { app: { package_bucket_name: 'code' } });
const NEW_IMAGE = { image: 'cr.yandex/x/app:2' };

const deployed = (cloud: YcCloud, words: string) => theOne(cloud, words).parts['deployments']?.at(-1);
const setByHand = (cloud: YcCloud, words: string, settings: JsonObject) =>
  inConsole(cloud, words, ({ parts }) => Object.assign(parts['deployments']?.at(-1) ?? {}, settings));

const BUCKET = { mode: 'READ_ONLY', object_storage: { bucket_id: 'files', prefix: 'a/' } };
const DISK = { mode: 'READ_WRITE', ephemeral_disk_spec: { size: String(5 * 2 ** 30), block_size: '8192' } };
const SHARED = {
  log_options: { min_level: 'WARN' },
  metadata_options: { gce_http_endpoint: 'DISABLED' },
};
const OF_REVISION = {
  ...SHARED,
  mounts: [
    { mount_point_path: '/files', ...BUCKET },
    { mount_point_path: '/scratch', ...DISK },
  ],
  description: 'Hotfix, see "the ticket"',
  runtime: { task: {} },
  scaling_policy: { zone_instances_limit: '3', zone_requests_limit: '30' },
  async_invocation_config: { service_account_id: 'ajeasync' },
};
const OF_VERSION = {
  ...SHARED,
  mounts: [{ name: 'files', ...BUCKET }],
  tmpfs_size: String(2 ** 29),
  named_service_accounts: { reader: 'ajereader' },
  async_invocation_config: {
    retries_count: '3',
    failure_target: { ymq_target: { queue_arn: 'yrn:yc:ymq:ru-central1:b1g:dead', service_account_id: 'ajeq' } },
  },
};

test.each([
  [CONTAINER, APP, NEW_IMAGE, OF_REVISION],
  [FUNCTION, JOB, EDITS.function, OF_VERSION],
])('drift names the other settings of a %s, and a deployment keeps them', async (words, steps, edit, settings) => {
  const cloud = await openServices(steps);
  setByHand(cloud, words, settings);
  expect(await changes(cloud)).toEqual({});
  expect(await driftOfLog(cloud, '--strict')).toMatchObject({ code: 2, stdout: expect.stringContaining('mounts') });
  declareServices(cloud, edited(steps, { app: edit }));
  expect((await cloud.plan()).stdout).toContain('type=object-storage');
  await appliedBesideDrift(cloud);
  expect(theOne(cloud, words).parts['deployments']).toHaveLength(2);
  expect(deployed(cloud, words)).toMatchObject(settings);
});

test("the cloud's own defaults are no settings", async () => {
  const cloud = await openServices(APP);
  const log_options = { folder_id: theOne(cloud, CONTAINER).folderId };
  setByHand(cloud, CONTAINER, { runtime: { http: {} }, log_options, metadata_options: {}, scaling_policy: {} });
  expect((await driftOfLog(cloud, '--strict')).code).toBe(0);
});

test('the plan names the settings that yc cannot send again', async () => {
  const cloud = await openServices(APP);
  const image = { ...objectAt(deployed(cloud, CONTAINER) ?? {}, 'image'), working_dir: '/srv' };
  setByHand(cloud, CONTAINER, {
    image,
    storage_mounts: [{ bucket_id: 'files', prefix: 'a,b', mount_point_path: '/f' }],
  });
  declareServices(cloud, edited(APP, { app: { description: 'Shop' } }));
  expect(await planned(cloud, 'app')).toBe('update');
  declareServices(cloud, edited(APP, { app: NEW_IMAGE }));
  expect(await planned(cloud, 'app')).toMatch(/^update\s+SETTINGS_LOST: .* mounts, working_dir,/);
});

test("the plan says that a new version loses somebody else's description", async () => {
  const cloud = await openServices(JOB);
  declareServices(cloud, edited(JOB, { app: EDITS.function }));
  expect(await planned(cloud, 'app')).toBe('update');
  setByHand(cloud, FUNCTION, { description: 'Hotfix' });
  expect(await planned(cloud, 'app')).toMatch(/^update\s+SETTINGS_LOST: .*description/);
});

test('a container in the task mode takes no higher concurrency', async () => {
  const cloud = await openServices(APP);
  setByHand(cloud, CONTAINER, { runtime: { task: {} } });
  declareServices(cloud, edited(APP, { app: { concurrency: 4 } }));
  expect(await planned(cloud, 'app')).toMatch(/^blocked.*task mode/s);
});

test("a balancer's update keeps the timing of its health checks", async () => {
  const [words, steps] = [
    'load-balancer network-load-balancer',
    { ...NETWORK, ...only(EVERYTHING, 'targets', 'balancer') },
  ];
  const tuning = { name: 'http', interval: '10s', timeout: '5s', unhealthy_threshold: '5', healthy_threshold: '3' };
  const checksOf = (row: JsonObject) => objectsAt(objectsAt(row, 'attached_target_groups')[0] ?? {}, 'health_checks');
  const cloud = await openServices(steps);
  inConsole(cloud, words, ({ row }) => Object.assign(checksOf(row)[0] ?? {}, tuning));
  declareServices(cloud, edited(steps, EDITS));
  await appliedBesideDrift(cloud);
  expect(checksOf(theOne(cloud, words).row)).toEqual([{ ...tuning, http_options: { port: '80', path: '/healthz' } }]);
});

test('the plan says that new routes lose the labels of the old ones', async () => {
  const steps = only(EVERYTHING, 'net', 'gateway', 'routes');
  const cloud = await openServices(steps);
  inConsole(cloud, 'vpc route-table', ({ row }) =>
    Object.assign(objectsAt(row, 'static_routes')[0] ?? {}, { labels: { why: 'egress' } }),
  );
  declareServices(cloud, edited(steps, { routes: EDITS.routes }));
  expect(await planned(cloud, 'routes')).toMatch(/^update\s+SETTINGS_LOST: .*labels_of_routes/);
});

test("public access to a bucket's settings is drift, and a step can close it", async () => {
  const steps: Steps = { files: ['storage.bucket', { name: 'files' }] };
  const cloud = await openServices(steps);
  await cloud.yc('storage', 'bucket', 'update', '--name', 'files', '--public-config-read');
  expect(await driftOfLog(cloud)).toMatchObject({ code: 2, stdout: expect.stringContaining('public_config_read') });
  declareServices(cloud, edited(steps, { files: { public_config_read: false } }));
  await settled(cloud);
  expect(theOne(cloud, 'storage bucket').row['anonymous_access_flags']).toEqual({});
});

const NODE_GROUP = 'managed-kubernetes node-group';
const NODES = only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'account', 'editor', 'k8s', 'nodes');
const withNodes = copying(() => openServices(NODES, { operationPolls: 0 }));
const templateOf = ({ row }: { readonly row: JsonObject }) => objectAt(row, 'node_template') ?? {};

test("an edit of a node group's nat keeps IPv6, and warns of the rest of its interfaces", async () => {
  const cloud = await withNodes();
  inConsole(cloud, NODE_GROUP, (group) => {
    const [nic] = objectsAt(templateOf(group), 'network_interface_specs');
    const first = { ...nic, primary_v6_address_spec: { dns_record_specs: [{ fqdn: 'node.internal.' }] } };
    Object.assign(templateOf(group), { network_interface_specs: [first, nic] });
  });
  declareServices(cloud, edited(NODES, { nodes: { cores: 4 } }));
  expect(await planned(cloud, 'nodes')).not.toContain('SETTINGS_LOST');
  declareServices(cloud, edited(NODES, { nodes: { nat: false } }));
  expect(await planned(cloud, 'nodes')).toContain(
    'SETTINGS_LOST: The update loses the live dns_records, further_interfaces,',
  );
  await cloud.applied();
  const [nic] = objectsAt(templateOf(theOne(cloud, NODE_GROUP)), 'network_interface_specs');
  expect(nic).toHaveProperty('primary_v6_address_spec');
});

test("an exchange of one of a node group's SSH keys is dangerous drift", async () => {
  const cloud = await withNodes();
  const setKeys = (...keys: readonly string[]) =>
    inConsole(cloud, NODE_GROUP, (group) =>
      Object.assign(templateOf(group), {
        metadata: { 'ssh-keys': keys.map((key) => `ops:ssh-ed25519 ${key}`).join('\n') },
      }),
    );
  setKeys('AAAA', 'BBBB');
  await cloud.confirm('adopt playbook.yaml');
  setKeys('BBBB', 'AAAA');
  expect(await driftOfLog(cloud)).toMatchObject({ code: 0 });
  setKeys('AAAA', 'CCCC');
  expect(await driftOfLog(cloud)).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(/other_ssh_keys.*public-access/s),
  });
});

test("an exchange of a node group's declared SSH key is dangerous drift, and its removal is not", async () => {
  const cloud = await withNodes();
  const keyOf = (letter: string) => `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA${letter.repeat(42)}`;
  declareServices(cloud, edited(NODES, { nodes: { ssh_username: 'ops', ssh_public_key: keyOf('a') } }));
  await cloud.applied();
  const driftWith = async (keys: string) => {
    inConsole(cloud, NODE_GROUP, (group) => Object.assign(templateOf(group), { metadata: { 'ssh-keys': keys } }));
    return (await driftOfLog(cloud)).stdout;
  };
  expect(await driftWith(`ops:${keyOf('b')}`)).toContain('1 modified (1 public access)');
  expect(await driftWith(`ops:${keyOf('a')}\nops:${keyOf('b')}`)).toContain('1 modified (1 public access)');
  expect(await driftWith('')).toContain('1 modified,');
});

test('an edit of one member of a map keeps the members that the step does not declare', async () => {
  const steps = (performance_diagnostics: object) =>
    edited({ ...NETWORK, ...only(EVERYTHING, 'pg') }, { pg: { performance_diagnostics } });
  const cloud = await openServices(steps({ sessions_sampling_interval: 5, statements_sampling_interval: 90 }), {
    operationPolls: 0,
  });
  declareServices(cloud, steps({ sessions_sampling_interval: 10 }));
  await cloud.applied('--no-prune');
  expect(objectAt(theOne(cloud, 'managed-postgresql cluster').row, 'config')).toMatchObject({
    performance_diagnostics: { sessions_sampling_interval: '10', statements_sampling_interval: '90' },
  });
});
