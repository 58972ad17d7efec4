import { expect, test } from 'vitest';
import { liveSteps, plan, project, resource, state, translate } from '../../../support/scenes/terraform.ts';

// A resource is whole only if its step has each value that a configuration can set.

const P = `projects/${project}`;
const region = 'europe-west1';
const ZONE = `${P}/zones/${region}-b`;

const database = (name: string, values: object) =>
  resource(`sql_database_instance.${name}`, { id: name, project, name, ...values });

test.each([
  ['sql_database_instance', { id: 'x' }, 'POSTGRES_16_4.R20240910.01_02'],
  ['redis_instance', { id: `${P}/locations/${region}/instances/x` }, '20240411_00_00'],
])('the maintenance version of a %s is in its step', async (type, id, version) => {
  const one = resource(`${type}.x`, { ...id, project, name: 'x', maintenance_version: version });
  expect(await translate(state(one))).toMatchObject({
    inputs: { x: { maintenanceVersion: version } },
    partial: [],
    held: [],
  });
});

test('a primary is whole only if the state has each of its replicas', async () => {
  const primary = database('main', { replica_names: ['copy', `${project}:far`] });
  const [copy, far] = ['copy', 'far'].map((name) => database(name, { master_instance_name: 'main' }));
  expect(await translate(state(primary, copy ?? {}, far ?? {}))).toMatchObject({ partial: [], held: [] });
  const { partial, text } = await translate(state(primary, copy ?? {}));
  expect([partial, text]).toEqual([[primary.address], expect.stringContaining('# Left out: replica_names')]);
});

test('a plan shows whether the configuration sets a value that Google maintains', async () => {
  const primary = database('main', { replica_names: ['copy'] });
  expect(await translate(plan(primary))).toMatchObject({ partial: [], held: [] });
  expect((await translate(plan({ ...primary, constants: ['replica_names'] }))).partial).toEqual([primary.address]);
});

const ADDRESS = `${P}/regions/${region}/addresses`;
const withAddresses = (...addresses: string[]) =>
  resource('compute_instance.x', {
    id: `${ZONE}/instances/x`,
    network_interface: addresses.map((address) => ({ access_config: [{ nat_ip: address }] })),
  });

test.each([
  ['address', resource('compute_address.x', { id: `${ADDRESS}/x`, address: '203.0.113.7' })],
  ['address', resource('compute_global_address.x', { id: `${P}/global/addresses/x`, address: '203.0.113.7' })],
  ['networkInterfaces.accessConfigs.natIP', withAddresses('203.0.113.7')],
])('a resource without its external %s is partial', async (path, one) => {
  const { partial, text } = await translate(state(one));
  expect([partial, text]).toEqual([[one.address], expect.stringContaining(`# Left out: ${path}, `)]);
});

test('a reserved address does not hide the loss of another one', async () => {
  const reserved = resource('compute_address.ip', { project, region, name: 'ip', address: '203.0.113.7' });
  expect((await translate(state(reserved, withAddresses('203.0.113.7')))).partial).toEqual([]);
  expect((await translate(state(reserved, withAddresses('203.0.113.7', '203.0.113.8')))).partial).toEqual([
    'google_compute_instance.x',
  ]);
});

test("a boot disk's features are kept for a create", async () => {
  const machine = resource('compute_instance.x', {
    id: `${ZONE}/instances/x`,
    boot_disk: [{ source: `${ZONE}/disks/x`, guest_os_features: ['GVNIC'] }],
  });
  const { playbook, held, partial } = await translate(state(machine));
  expect([playbook.workflow[1], held, partial]).toMatchObject([
    { input: { disks: [{ guestOsFeatures: [{ type: 'GVNIC' }] }] }, create_only: ['disks.guestOsFeatures'] },
    [],
    [],
  ]);
});

test('a cluster without a release channel says so, because GKE would choose one', async () => {
  const id = `${P}/locations/${region}/clusters/x`;
  const values = { id, project, location: region, name: 'x', release_channel: [{ channel: 'UNSPECIFIED' }] };
  const cluster = resource('container_cluster.x', values);
  const fields = { releaseChannel: { channel: 'UNSPECIFIED' } };
  expect(await translate(state(cluster))).toMatchObject({ inputs: { x: fields }, partial: [], held: [] });
  expect(await liveSteps([cluster], { name: 'x', releaseChannel: {} })).toMatchObject([{ tool: { input: fields } }]);
});

test.each([
  ['gke-security-groups@acme.example', { securityGroup: 'gke-security-groups@acme.example', enabled: true }],
  ['', { enabled: false }],
])("a cluster's security group '%s' also says whether groups are on", async (group, authenticatorGroupsConfig) => {
  const values = { id: `${P}/locations/${region}/clusters/x`, project, location: region, name: 'x' };
  const cluster = resource('container_cluster.x', {
    ...values,
    authenticator_groups_config: [{ security_group: group }],
  });
  expect((await translate(state(cluster))).inputs['x']).toMatchObject({ authenticatorGroupsConfig });
});

test("the default pool has the taints that its cluster's node_config declares", async () => {
  const taint = (key: string, value: string) => ({ key, value, effect: 'NO_SCHEDULE' });
  const pool = { taint: [], effective_taints: [taint('team', 'new'), taint('nvidia.com/gpu', 'present')] };
  const cluster = resource('container_cluster.x', {
    id: `${P}/locations/${region}/clusters/x`,
    project,
    location: region,
    name: 'x',
    node_config: [{ taint: [taint('team', 'old')] }],
    node_pool: [{ name: 'default-pool', node_config: [pool] }],
  });
  const nodePools = [{ name: 'default-pool', config: { taints: [taint('team', 'new')] } }];
  expect(await translate(state(cluster))).toMatchObject({ inputs: { x: { nodePools } }, held: [] });
});

const FUNCTION = `${P}/locations/${region}/functions/x`;
const TOPIC = `${P}/topics/events`;
const trigger = (retry: boolean) => [{ event_type: 'publish', resource: TOPIC, failure_policy: [{ retry }] }];

test.each([
  [
    { trigger_http: true, https_trigger_security_level: 'SECURE_ALWAYS', https_trigger_url: 'https://x.example' },
    { httpsTrigger: { securityLevel: 'SECURE_ALWAYS' } },
  ],
  [{ trigger_http: true }, { httpsTrigger: {} }],
  [
    { event_trigger: trigger(true) },
    { eventTrigger: { eventType: 'publish', resource: TOPIC, failurePolicy: { retry: {} } } },
  ],
  [{ event_trigger: trigger(false) }, { eventTrigger: { eventType: 'publish', resource: TOPIC } }],
])('a function of the first generation with %j is whole', async (values, own) => {
  const source = { source_archive_bucket: 'code', source_archive_object: 'a/b.zip' };
  const one = resource('cloudfunctions_function.x', { id: FUNCTION, timeout: 90, ...source, ...values });
  const input = { name: FUNCTION, timeout: '90s', sourceArchiveUrl: 'gs://code/a/b.zip', ...own };
  const { inputs, partial, held } = await translate(state(one));
  expect([inputs['x'], partial, held]).toEqual([input, [], []]);
  expect(await liveSteps([one], input)).toMatchObject([{ tool: { input, version: 'v1' }, lacks: [] }]);
});

const SERVICE = {
  name: `${P}/locations/${region}/services/web`,
  annotations: { team: 'shop' },
  template: {
    timeout: '60s',
    maxInstanceRequestConcurrency: 10,
    scaling: { maxInstanceCount: 5 },
    containers: [
      {
        image: 'images/app',
        resources: { limits: { cpu: '1' } },
        env: [{ name: 'KEY', valueSource: { secretKeyRef: { secret: 'key', version: '2' } } }],
      },
    ],
  },
};
const SECRET_VARIABLE = { name: 'KEY', value_from: [{ secret_key_ref: [{ name: 'key', key: '2' }] }] };

test.each([
  [[], {}, {}, {}],
  [['template.spec.timeout_seconds'], { timeout_seconds: 10 }, {}, {}],
  [['template.spec.containers.working_dir'], {}, { working_dir: '/app' }, {}],
  [['template.spec.containers.resources.requests'], {}, { resources: [{ requests: { cpu: '1' } }] }, {}],
  [['metadata.annotations'], {}, {}, { owner: 'shop' }],
])("--live names %j of Cloud Run's first API, although another field has the value", async (paths, spec, own, more) => {
  const containers = [{ image: 'images/app', env: [SECRET_VARIABLE], resources: [{ limits: { cpu: '1' } }], ...own }];
  const service = resource('cloud_run_service.web', {
    id: `locations/${region}/namespaces/${project}/services/web`,
    metadata: [{ namespace: project, annotations: { team: 'shop', 'run.googleapis.com/ingress': 'all', ...more } }],
    template: [
      {
        metadata: [{ annotations: { 'autoscaling.knative.dev/maxScale': '5' } }],
        spec: [{ timeout_seconds: 60, container_concurrency: 10, containers, ...spec }],
      },
    ],
  });
  const [step] = await liveSteps([service], SERVICE);
  expect(step?.lacks).toEqual(paths.map((path) => expect.stringContaining(`Terraform's ${path},`)));
});

test.each([123.45, 'abc', false])('a free-form field takes %j out of its JSON text', async (value) => {
  const fulfillment = { set_parameter_actions: [{ parameter: 'p', value: JSON.stringify(value) }] };
  const flow = resource('dialogflow_cx_flow.x', {
    id: `${P}/locations/global/agents/a/flows/x`,
    display_name: 'x',
    event_handlers: [{ event: 'e', trigger_fulfillment: [fulfillment] }],
  });
  const eventHandlers = [{ triggerFulfillment: { setParameterActions: [{ value }] } }];
  expect(await translate(state(flow))).toMatchObject({ inputs: { x: { eventHandlers } }, held: [] });
});

test.each([
  ['storage_bucket_object', { id: 'site-index.html', name: 'index.html' }, { name: 'index.html' }],
  ['storage_notification', { id: 'site/notificationConfigs/7', topic: TOPIC }, { id: '7', topic: TOPIC }],
])("--live finds the bucket of a %s in the step's name or parent", async (type, values, shown) => {
  const one = resource(`${type}.x`, { bucket: 'site', ...values });
  expect(await liveSteps([one], shown)).toMatchObject([{ lacks: [] }]);
});

test('--live compares an element that Google has gained with no stored one', async () => {
  const access = [{ role: 'READER', special_group: 'projectReaders' }];
  const dataset = resource('bigquery_dataset.x', { id: `${P}/datasets/x`, project, dataset_id: 'x', access });
  const gained = { role: 'READER', groupByEmail: 'analysts@acme.example' };
  const shown = { access: [gained, { role: 'READER', specialGroup: 'projectReaders' }] };
  expect(await liveSteps([dataset], shown)).toMatchObject([{ tool: { input: shown }, lacks: [] }]);
  expect(await liveSteps([dataset], { access: [gained] })).toMatchObject([
    { lacks: [expect.stringContaining('access.specialGroup')] },
  ]);
});

test('a lifecycle rule whose only condition is the age 0 is whole', async () => {
  const rule = { action: [{ type: 'Delete' }], condition: [{ age: 0, send_age_if_zero: true }] };
  const bucket = resource('storage_bucket.x', { project, name: 'files', location: 'EU', lifecycle_rule: [rule] });
  const input = { location: 'EU', lifecycle: { rule: [{ action: { type: 'Delete' }, condition: { age: 0 } }] } };
  expect(await translate(state(bucket))).toMatchObject({ inputs: { x: input }, partial: [], held: [] });
  expect(await liveSteps([bucket], input)).toMatchObject([{ tool: { input }, losses: [], lacks: [] }]);
});
