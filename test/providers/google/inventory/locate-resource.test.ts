import { expect, test } from 'vitest';
import { ALL_KINDS } from '../../../../src/core/documents/inventory.ts';
import { locateResource } from '../../../../src/providers/google/inventory/locate-resource.ts';

const SHOP = 'projects/acme-shop';
const TOPIC = `${SHOP}/topics/orders`;

test.each([
  [TOPIC, SHOP, 'pubsub.topics'],
  [`google:pubsub:topics:${TOPIC}`, SHOP, 'pubsub.topics'],
  [`//cloudtasks.googleapis.com/${SHOP}/locations/europe-west1/queues/mail`, SHOP, 'cloudtasks.queues'],
  [`https://www.googleapis.com/compute/v1/${SHOP}/global/networks/main`, SHOP, 'compute.networks'],
  [`${SHOP}/locations/global/keyRings/main`, SHOP, 'cloudkms.keyRings'],
  ['google:cloudresourcemanager:project:acme-shop', SHOP, 'project'],
  ['gs://acme-logs', null, 'storage.buckets'],
])('%s is looked for in %s, as %s', (name, scope, kind) => {
  expect(locateResource(name)).toMatchObject({ scope, kinds: [kind] });
});

test('a name without a service is not taken for a rare kind, of which only the loss is known', () => {
  const name = `${SHOP}/locations/global/agents/help`;
  expect(locateResource(name).kinds).not.toContain('dialogflow.agents');
  expect(locateResource(`//dialogflow.googleapis.com/${name}`).kinds).toEqual(['dialogflow.agents']);
});

test('a folder has no scope of its own, because its parent lists it', () => {
  expect(locateResource('folders/10/')).toEqual({ name: 'folders/10', scope: null, kinds: ['folder'] });
});

test('a bare id may be of any kind', () => {
  expect(locateResource('orders')).toEqual({ name: 'orders', scope: null, kinds: [ALL_KINDS] });
});

test("a name with its project's number is matched by its end", () => {
  expect(locateResource('projects/42/secrets/key')).toMatchObject({ name: 'secrets/key', scope: 'projects/42' });
});
