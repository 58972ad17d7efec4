import { expect, test } from 'vitest';
import { Attributes, type Block, WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { accounted } from '../../../../../src/providers/google/terraform/convert/completeness-check.ts';
import { project, resource, run, state, translate } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const region = 'europe-west1';
const zone = 'europe-west1-b';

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

test('a warning names each attribute that a step lacks', async () => {
  const bucket = resource('storage_bucket.x', { project, name: 'acme-x', location: 'EU', force_destroy: true });
  const { stderr } = await run(JSON.stringify(state(bucket)));
  expect(stderr).toMatch(/NOT_CARRIED_OVER[\s\S]*google_storage_bucket\.x[\s\S]*force_destroy/);
});
