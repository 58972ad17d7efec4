import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';

const RING = `${PROJECT}/locations/europe/keyRings/main`;
const KEY = `${RING}/cryptoKeys/data`;

test('of the undeclared resources a plan reads only those that are destroyed later, and warns once that is due', async () => {
  const cloud = await openProject();
  const ring = google('ring', 'cloudkms.keyRings.ensure', { name: RING });
  await applySteps(cloud, [
    ring,
    google('key', 'cloudkms.keyRings.cryptoKeys.ensure', { name: KEY, purpose: 'ENCRYPT_DECRYPT' }),
    google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/old` }),
  ]);
  cloud.declare([ring], { prune: false });
  cloud.resetRequests();
  expect((await cloud.plan()).plan.diagnostics).toEqual([]);
  expect(cloud.requests).toContain(`GET /v1/${KEY}`);
  expect(cloud.requests.join()).not.toContain('topics');

  await cloud.outOfBand('POST', `/v1/${KEY}/cryptoKeyVersions/1:destroy`, {}, 'cloudkms');
  expect((await cloud.plan()).plan.diagnostics).toMatchObject([
    { severity: 'warning', urn: expect.stringContaining(KEY), detail: expect.stringContaining('destroys version 1') },
  ]);
});
