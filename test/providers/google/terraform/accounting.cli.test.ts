import { expect, test } from 'vitest';
import { Attributes, type Block, WHY } from '../../../../src/providers/google/definition/terraform-attributes.ts';
import { accounted } from '../../../../src/providers/google/terraform/accounting.ts';
import { project, resource, run, state, translate } from '../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const [region, zone] = ['europe-west1', 'europe-west1-b'];

const SUBSCRIPTION = {
  project,
  name: 'mail',
  filter: 'attributes.kind = "mail"',
  enable_message_ordering: true,
  ack_deadline_seconds: 20,
  retain_acked_messages: false,
  labels: { team: 'shop' },
  push_config: [{ push_endpoint: 'https://mail.example', no_wrapper: [] }],
  expiration_policy: [],
};

/** The losses of a translation that reshapes every value, but never looks at `forgotten`. */
function lossesWithout(forgotten: string, values: Block = SUBSCRIPTION) {
  const attributes = new Attributes(values);
  accounted('pubsub_subscription', attributes, (one) => {
    const packed = JSON.stringify(one.values, (key, value) => (key === forgotten ? undefined : value));
    return [{ action: 'pubsub.subscriptions.ensure', input: { name: `${P}/subscriptions/mail`, packed } }];
  });
  return attributes.omissions.map(({ detail }) => detail);
}

test.each([
  ['filter', ['filter']],
  ['enable_message_ordering', ['enable_message_ordering']],
  ['ack_deadline_seconds', ['ack_deadline_seconds']],
  ['team', ['labels']],
  ['push_endpoint', ['push_config.push_endpoint']],
  ['retain_acked_messages', []],
  ['name', []],
])('a translation that forgets %s has the losses %j', (forgotten, losses) => {
  expect(lossesWithout(forgotten)).toEqual(losses);
});

test('a block without values counts too', () => {
  expect(lossesWithout('retry_policy', { ...SUBSCRIPTION, retry_policy: [{}] })).toEqual(['retry_policy']);
});

test.each([
  ['alloydb_cluster', { location: region, cluster_id: 'x', name: null }, 'cluster_type', 'SECONDARY', 'PRIMARY'],
  ['secret_manager_secret', { secret_id: 'x' }, 'tags', { 'tagKeys/1': 'tagValues/2' }, {}],
])('a value of a %s is in the step or holds it, unless it is the default', async (type, values, key, value, usual) => {
  const imported = (given: unknown) => translate(state(resource(`${type}.x`, { project, ...values, [key]: given })));
  const { inputs, held, text } = await imported(value);
  if (!(key in (inputs['x'] ?? {}))) expect([held, text]).toEqual([['x'], expect.stringContaining(`Held: ${key}`)]);
  expect((await imported(usual)).held).toEqual([]);
});

test("blocks in a free-form field come over in the API's shape, or hold their step", async () => {
  const config = [{ dimensions: 2, approximate_neighbors_count: 40, algorithm_config: [{ brute_force_config: [{}] }] }];
  const values = { project, region, display_name: 'x', metadata: [{ contents_delta_uri: '', config }] };
  const { inputs, held, leftOut } = await translate(
    state(
      resource('vertex_ai_index.known', values),
      resource('vertex_ai_dataset.unknown', { ...values, id: `${P}/locations/${region}/datasets/1` }),
    ),
  );
  expect(inputs['known']?.['metadata']).toEqual({
    config: { dimensions: 2, approximateNeighborsCount: 40, algorithmConfig: { bruteForceConfig: {} } },
  });
  expect([held, leftOut]).toEqual([['unknown'], { [WHY.noField]: ['google_vertex_ai_dataset.unknown: metadata'] }]);
});

const GROUP = { id: `${P}/zones/${zone}/instanceGroups/x`, name: 'x', zone };

test.each([
  [
    ['compute_instance_group', { ...GROUP, named_port: [80, 81].map((port) => ({ name: `p${port}`, port })) }],
    ['compute_instance_group_named_port', { group: 'x', zone, name: 'p81', port: 81 }],
    { namedPorts: [{ name: 'p80', port: 80 }] },
  ],
  [
    ['compute_disk', { name: 'x', zone, resource_policies: ['daily', 'weekly'] }],
    ['compute_disk_resource_policy_attachment', { disk: 'x', zone, name: 'weekly' }],
    { resourcePolicies: [`${P}/regions/${region}/resourcePolicies/daily`] },
  ],
] as const)(
  'the step of %j leaves out a part that stays in Terraform',
  async ([type, holder], [partType, part], kept) => {
    const { playbook, text, removed } = await translate(
      state(resource(`${type}.x`, { project, ...holder }), resource(`${partType}.part`, { project, ...part })),
    );
    expect(playbook.workflow[1]).toMatchObject({
      input: kept,
      shared_lists: Object.keys(kept),
    });
    expect(text).toContain(`# Not in this step: google_${partType}.part`);
    expect(removed).toEqual(['google_folder.top', `google_${type}.x`]);
  },
);

test("a NAT's step leaves out the addresses that stay in Terraform, and another router's NAT keeps its own", async () => {
  const addresses = { region, project, nat_ips: [`${P}/regions/${region}/addresses/out`] };
  const nat = (router: string) => resource(`compute_router_nat.${router}`, { ...addresses, router, name: 'nat' });
  const part = resource('compute_router_nat_address.part', { ...addresses, router: 'east', router_nat: 'nat' });
  const { inputs } = await translate(state(nat('east'), nat('west'), part));
  expect([inputs['east']?.['natIps'], inputs['west']?.['natIps']]).toEqual([undefined, addresses.nat_ips]);
});

const DATABASE = { instance: 'main', name: 'shop', ddl: ['CREATE'] };
const AUTHORITY = { id: `${P}/locations/${region}/caPools/main/certificateAuthorities/x`, type: 'SUBORDINATE' };

test.each([
  ['spanner_database', { ...DATABASE, version_retention_period: '1h' }, { extraStatements: ['CREATE'] }],
  [
    'spanner_database',
    { ...DATABASE, version_retention_period: '3d', default_time_zone: 'UTC' },
    {
      extraStatements: [
        'ALTER DATABASE `shop` SET OPTIONS (default_time_zone="UTC")',
        'CREATE',
        'ALTER DATABASE `shop` SET OPTIONS (version_retention_period="3d")',
      ],
    },
  ],
  [
    'spanner_database',
    { ...DATABASE, database_dialect: 'POSTGRESQL', version_retention_period: '3d' },
    { extraStatements: ['CREATE', 'ALTER DATABASE "shop" SET spanner.version_retention_period TO "3d"'] },
  ],
  ['compute_instance_group', { ...GROUP, network: 'hub' }, { network: `${P}/global/networks/hub` }],
  ['compute_firewall', { name: 'x', network: 'hub', enable_logging: true }, { logConfig: { enable: true } }],
  ['privateca_certificate_authority', { ...AUTHORITY, desired_state: 'DISABLED' }, { state: 'DISABLED' }],
  ['compute_instance', { zone, name: 'x', desired_status: 'RUNNING' }, { status: 'RUNNING' }],
  ['compute_instance_from_template', { zone, name: 'x', desired_status: 'TERMINATED' }, { status: 'TERMINATED' }],
  [
    'compute_security_policy',
    {
      name: 'x',
      rule: [
        {
          priority: 1,
          action: 'allow',
          preconfigured_waf_config: [{ exclusion: [{ request_uri: [{ operator: 'EQUALS', value: '/a' }] }] }],
        },
      ],
    },
    { rules: [{ preconfiguredWafConfig: { exclusions: [{ requestUrisToExclude: [{ op: 'EQUALS', val: '/a' }] }] } }] },
  ],
])('a %s with %j comes over whole', async (type, values, fields) => {
  const { inputs, held } = await translate(state(resource(`${type}.x`, { project, ...values })));
  expect([inputs['x'], held]).toMatchObject([fields, []]);
});

test.each(['compute_forwarding_rule', 'compute_global_forwarding_rule'])(
  'a %s is partial without its external address, and whole if the state reserves it',
  async (type) => {
    const [place, address] = [type.includes('global') ? {} : { region }, '203.0.113.7'];
    const id = `${P}/${type.includes('global') ? 'global' : `regions/${region}`}/forwardingRules/x`;
    const rule = resource(`${type}.x`, { id, project, ...place, name: 'x', ip_address: address });
    const { partial, text, removed } = await translate(state(rule));
    expect([partial, text]).toEqual([[rule.address], expect.stringContaining('# Left out: IPAddress')]);
    expect(removed).toContain(rule.address);
    const reserved = resource('compute_address.ip', { project, region, name: 'ip', address });
    expect((await translate(state(rule, reserved))).partial).toEqual([]);
  },
);

test('a warning names each attribute that a step lacks', async () => {
  const bucket = resource('storage_bucket.x', { project, name: 'acme-x', location: 'EU', force_destroy: true });
  const { stderr } = await run(JSON.stringify(state(bucket)));
  expect(stderr).toMatch(/NOT_CARRIED_OVER[\s\S]*google_storage_bucket\.x[\s\S]*force_destroy/);
});

test('two MySQL users of one name come over with their hosts', async () => {
  const user = (step: string, host: string) =>
    resource(`sql_user.${step}`, { id: `app/${host}/db`, project, instance: 'db', name: 'app', host });
  const { inputs } = await translate(state(user('inside', '10.%'), user('local', 'localhost')));
  expect(inputs).toMatchObject({
    inside: { name: `${P}/instances/db/users/app@10.%`, host: '10.%' },
    local: { name: `${P}/instances/db/users/app@localhost`, host: 'localhost' },
  });
});

test("MySQL's IAM user comes over with its whole address", async () => {
  const user = {
    id: 'ann//db',
    project,
    instance: 'db',
    name: 'ann',
    type: 'CLOUD_IAM_USER',
    iam_email: 'ann@acme.example',
  };
  const { inputs, held } = await translate(state(resource('sql_user.ann', user)));
  expect(inputs['ann']).toEqual({ name: `${P}/instances/db/users/ann@acme.example`, type: 'CLOUD_IAM_USER' });
  expect(held).toEqual([]);
});

test('a password that is the word "password" hides its copies, but no block and no field of that name', async () => {
  const cluster = resource(
    'alloydb_cluster.db',
    { id: `${P}/locations/${region}/clusters/db`, initial_user: [{ user: 'ann', password: 'password' }] },
    { sensitive_values: { initial_user: [{ password: true }] } },
  );
  const topic = resource('pubsub_topic.news', { project, name: 'news', labels: { copy: 'password' } });
  const { inputs, text } = await translate(state(cluster, topic));
  expect(inputs['db']).toMatchObject({ initialUser: { user: 'ann', password: '{{ env.DB_PASSWORD }}' } });
  expect(inputs['news']).toMatchObject({ labels: { copy: expect.stringContaining('{{ env.') } });
  expect(text).toContain('initialUser.password needs DB_PASSWORD');
});
