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
