import { expect, test } from 'vitest';
import type { ValueObject } from '../../../../src/core/values/value.ts';
import { viewOf } from '../../../../src/providers/google/policies/resource-view.ts';
import { cloudOf, ORG, see } from '../support/cloud.ts';
import { project, seed } from '../support/organization.ts';
import { declared, stepOf } from '../support/steps.ts';

const P = 'projects/acme-web';
const GRANT = { role: 'roles/viewer', member: 'user:ann@acme.example' };

function viewOfNew(kind: string, input: ValueObject) {
  const declaration = declared(stepOf('it', `${kind}.ensure`, input));
  return viewOf({ declaration, desired: declaration.desired, live: null }, true);
}

const clustersIn = (...zones: string[]) => ({
  name: `${P}/instances/events`,
  displayName: 'events',
  clusters: Object.fromEntries(zones.map((zone, at) => [`events-${at}`, { location: `${P}/locations/${zone}` }])),
});
const replicasIn = (...regions: string[]) => ({
  name: `${P}/secrets/key`,
  replication: { userManaged: { replicas: regions.map((location) => ({ location })) } },
});
const configured = (id: string) => ({
  name: `${P}/instances/orders`,
  displayName: 'orders',
  config: `${P}/instanceConfigs/${id}`,
});

test.each<[string, ValueObject, string | object]>([
  ['sqladmin.instances', { name: `${P}/instances/main` }, 'us-central1'],
  ['spanner.instances', configured('regional-us-central1'), 'us-central1'],
  ['spanner.instances', configured('eur3'), 'eur3'],
  ['spanner.instances', configured('custom-mine'), { field: 'config' }],
  ['bigtableadmin.instances', clustersIn('us-east1-b'), 'us-east1-b'],
  ['bigtableadmin.instances', clustersIn('us-east1-b', 'us-east1-c'), 'us-east1'],
  ['bigtableadmin.instances', clustersIn('us-east1-b', 'europe-west1-b'), { field: 'clusters' }],
  ['secretmanager.secrets', replicasIn('us-east1'), 'us-east1'],
  ['secretmanager.secrets', replicasIn('us-east1', 'europe-west1'), { field: 'replication.userManaged' }],
  ['secretmanager.secrets', { name: `${P}/secrets/key`, replication: { automatic: {} } }, ''],
  ['compute.disks', { name: `${P}/zones/europe-west1-b/disks/data` }, 'europe-west1-b'],
  ['compute.networks', { name: `${P}/global/networks/main` }, 'global'],
  ['storage.buckets', { name: 'acme-files', project: 'acme-web', location: 'EU' }, 'eu'],
  ['pubsub.topics', { name: `${P}/topics/orders` }, ''],
  ['iam.bindings', { resource: `//run.googleapis.com/${P}/locations/us-east1/services/web`, ...GRANT }, 'us-east1'],
])('one of %s with %j has the location %j', (kind, input, location) => {
  expect(viewOfNew(kind, input).place()).toEqual({ project: 'acme-web', location });
});

test.each([
  ['compute.networks', `${P}/global/networks/main`, 'main'],
  ['pubsub.topics', `${P}/topics/orders`, `${P}/topics/orders`],
])("a new one of %s has its name in the API's form", (kind, name, shown) => {
  expect(viewOfNew(kind, { name })).toMatchObject({ before: null, after: { name: shown } });
});

test('a grant is a policy with one binding', () => {
  expect(viewOfNew('iam.bindings', { resource: P, ...GRANT }).after).toEqual({
    resource: P,
    bindings: [{ role: GRANT.role, members: [GRANT.member], condition: null }],
  });
});

test("an edited project has the API's field names, and keeps the live values that its step leaves out", async () => {
  const step = project('acme-prod', ORG, { labels: { team: 'shop' } });
  const { declaration, desired, observation } = await see(await cloudOf({ seed }), step);
  if (observation.kind !== 'present') expect.unreachable();
  expect(viewOf({ declaration, desired, live: observation }, false)).toMatchObject({
    before: { parent: 'folders/10', labels: { env: 'prod' } },
    after: { parent: ORG, displayName: 'Acme Prod', labels: { env: 'prod', team: 'shop' } },
  });
});
