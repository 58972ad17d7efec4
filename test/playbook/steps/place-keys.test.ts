import { expect, test } from 'vitest';
import { isUnknown } from '../../../src/core/values/value.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { loadOnGoogle } from '../../support/load-on-google.ts';

const KEYS = { project: 'acme-shop', region: 'europe-west1', zone: 'europe-west1-b' };

test.each([
  ['pubsub.topics', 'orders', { project: 'acme-host' }, []],
  ['pubsub.topics', 'projects/acme-shop/topics/orders', { project: 'acme-host' }, ['PLACE_UNUSED']],
  ['pubsub.topics', 'orders', { region: 'us-east1' }, ['PLACE_UNUSED']],
  ['pubsub.topics', 'orders', {}, []],
  ['run.jobs', 'nightly', { region: 'us-east1' }, []],
  ['run.jobs', 'nightly', { zone: 'europe-west1-c' }, ['PLACE_UNUSED']],
  ['compute.instances', 'web', { region: 'us-east1' }, ['PLACE_CONFLICT']],
])('%s %s with its own keys %j gets %j', async (kind, name, keys, codes) => {
  const { diagnostics } = await loadOnGoogle([google('it', `${kind}.ensure`, { name }, keys)], KEYS);
  expect(diagnostics.map(({ code }) => code)).toEqual(codes);
});

test("a used key that waits for another step's result goes into the input", async () => {
  const read = google('read', 'cloudresourcemanager.projects.describe', { project_id: 'acme-shop' });
  const keys = { project: '{{ steps.read.resource.displayName }}' };
  const { playbook } = await loadOnGoogle([read, google('it', 'pubsub.topics.ensure', { name: 'orders' }, keys)]);
  expect(isUnknown(playbook?.steps[1]?.input['project'])).toBe(true);
});
