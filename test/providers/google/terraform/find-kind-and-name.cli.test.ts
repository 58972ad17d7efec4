import { expect, test } from 'vitest';
import { WHY } from '../../../../src/providers/google/definition/terraform-attributes.ts';
import { project, resource, state, translate } from '../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const region = 'europe-west1';

test.each([
  ['compute_vpn_gateway', `regions/${region}/targetVpnGateways`, 'compute.targetVpnGateways'],
  ['bigquery_connection', 'locations/eu/connections', 'bigqueryconnection.connections'],
  ['cloudbuildv2_connection', `locations/${region}/connections`, 'cloudbuild.connections'],
  ['brand_new_thing', 'global/backendBuckets', 'compute.backendBuckets'],
])('the id of %s gives its kind', async (type, collection, kind) => {
  const { playbook } = await translate(state(resource(`${type}.x`, { id: `${P}/${collection}/x` })));
  expect(playbook.workflow[1]?.action).toBe(`google.${kind}.ensure`);
});

test('a type is never taken for the kind of another service that has such names', async () => {
  const id = `${P}/locations/${region}/entryGroups/x`;
  const { leftOut } = await translate(state(resource('data_catalog_entry_group.x', { id })));
  expect(leftOut[WHY.noKind]).toHaveLength(1);
});

test('a resource without a name says which attribute it lacks', async () => {
  const { leftOut } = await translate(
    state(
      resource('redis_instance.x', { project, name: 'x', region: null }),
      resource('pubsub_topic.x', { name: 'x' }),
    ),
  );
  expect(leftOut[WHY.incomplete]).toEqual([
    'google_redis_instance.x: region is not set',
    'google_pubsub_topic.x: project is not set',
  ]);
});

const [role, member] = ['roles/viewer', 'user:ann@acme.example'];
const FORMS = {
  member: (id: string) => ({ id: `${id}/${role}/${member}`, role, member }),
  binding: (id: string) => ({ id: `${id}/${role}`, role, members: [member] }),
  policy: (id: string) => ({ id, policy_data: JSON.stringify({ bindings: [{ role, members: [member] }] }) }),
};
const RUN = `${P}/locations/${region}/services/x`;

test.each([
  ['pubsub_subscription', { subscription: 'roles' }, `${P}/subscriptions/roles`, ''],
  ['pubsub_topic', { topic: 'x' }, `${P}/topics/x`, ''],
  ['bigquery_dataset', { dataset_id: 'x' }, `${P}/datasets/x`, ''],
  ['bigtable_instance', { instance: 'x' }, `${P}/instances/x`, ''],
  ['bigtable_table', { instance_name: 'x', table: 'y' }, `${P}/instances/x/tables/y`, ''],
  ['spanner_instance', { instance: 'x' }, `${project}/x`, `${P}/instances/x`],
  ['spanner_database', { instance: 'x', database: 'y' }, `${project}/x/y`, `${P}/instances/x/databases/y`],
  ['dataproc_cluster', { cluster: 'x', region: null }, `${P}/regions/${region}/clusters/x`, ''],
  ['compute_subnetwork', { subnetwork: 'x', project, region: null }, `${P}/regions/${region}/subnetworks/x`, ''],
  ['cloud_run_service', { service: 'x', location: null }, `v1/${RUN}`, RUN],
  ['project', {}, project, project],
])('a grant on a %s that takes its place from the provider has it in its id', async (holder, values, id, name) => {
  for (const [form, granting] of Object.entries(FORMS)) {
    const grant = resource(`${holder}_iam_${form}.x`, { project: null, ...values, ...granting(id) });
    const { playbook, leftOut } = await translate(state(grant));
    expect([form, leftOut]).toEqual([form, {}]);
    expect(JSON.stringify(playbook).replaceAll(/\{\{ [\w.]*project \}\}/g, project)).toContain(`${name || id}"`);
  }
});

test("a grant whose id is another kind's name is left out, and not put on a resource of mixed-up ids", async () => {
  const values = { project: null, database: 'x', ...FORMS.member(`${P}/x`) };
  const { leftOut } = await translate(state(resource('spanner_database_iam_member.x', values)));
  expect(leftOut[WHY.incomplete]).toHaveLength(1);
});
