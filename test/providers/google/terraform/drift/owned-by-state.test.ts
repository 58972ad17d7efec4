import { expect, test } from 'vitest';
import { googleClaims } from '../../../../../src/providers/google/terraform/drift/owned-by-state.ts';
import { readDocument } from '../../../../../src/providers/kit/terraform/document.ts';
import { project, resource } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const topic = (name: string, more = {}) =>
  resource(`pubsub_topic.${name}`, { project, name, labels: { team: 'private' } }, more);

function claimsOf(...resources: object[]) {
  const state = { format_version: '1.0', values: { root_module: { resources } } };
  return googleClaims(readDocument(JSON.stringify(state), 'state.json', () => false));
}

test('a resource is claimed by its name alone, and its project is searched once', () => {
  const claims = claimsOf(topic('audit'), topic('orders'));
  expect(claims).toMatchObject({ names: [], unidentified: [], places: [{ scope: P }] });
  expect(claims.owned.map(({ urn }) => urn)).toEqual(
    ['audit', 'orders'].map((id) => `google:pubsub:topics:${P}/topics/${id}`),
  );
  expect(JSON.stringify(claims)).not.toContain('private');
});

test('an object that Terraform has yet to destroy is still claimed, and a data source is not', () => {
  const { owned } = claimsOf(topic('old', { deposed_key: 'a1' }), topic('read', { mode: 'data' }));
  expect(owned).toMatchObject([{ resourceId: `${P}/topics/old` }]);
});

test('a bucket keeps its project, which its name does not tell', () => {
  expect(claimsOf(resource('storage_bucket.it', { project, name: 'acme-files' }))).toMatchObject({
    owned: [{ resourceType: 'storage.buckets', lastDesired: { '@options': { project } } }],
    places: [{ scope: P }],
  });
});

test("a cluster's inline node pools are claimed with it", () => {
  const cluster = `${P}/locations/us-east1/clusters/main`;
  const values = { id: cluster, project, location: 'us-east1', name: 'main', node_pool: [{ name: 'web' }] };
  const { owned } = claimsOf(resource('container_cluster.it', values));
  expect(owned.map(({ resourceId }) => resourceId)).toEqual([cluster, `${cluster}/nodePools/web`]);
});

test.each([
  [`${P}/things/a`, [`${P}/things/a`]],
  [P, []],
])('an unknown type with the id %s is reported, and never claims a whole project', (id, names) => {
  expect(claimsOf(resource('future_thing.it', { id }))).toMatchObject({
    owned: [],
    names,
    unidentified: ['google_future_thing'],
  });
});
