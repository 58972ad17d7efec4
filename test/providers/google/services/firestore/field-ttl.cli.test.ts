import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { open, respond } from '../../../../support/scenes/readiness.ts';
import { P, writeShop } from '../../../../support/scenes/realistic-shop.ts';

describe('a Firestore TTL', () => {
  const name = `${P}/databases/main/collectionGroups/carts/fields/expires`;
  const database = { name: `${P}/databases/main`, locationId: 'eur3', type: 'FIRESTORE_NATIVE' };
  const steps = [
    google('db', 'firestore.databases.ensure', database),
    google('ttl', 'firestore.databases.collectionGroups.fields.ensure', { name, ttlConfig: {} }),
  ];

  it('is sent in the apply that waits for its database, and has a state of its own', async () => {
    const cloud = await open();
    writeShop(cloud, ...steps);
    const applied = await cloud.converge();
    expectExit(applied, 0);
    expect(stepAt(applied.report, 'ttl').resource).toMatchObject({ ttlConfig: { state: 'ACTIVE' } });
    for (const [state, code] of Object.entries({ CREATING: 'NOT_READY', NEEDS_REPAIR: 'FAILED_STATE' })) {
      cloud.emulator.clearFaults();
      respond(cloud, '/fields/expires', { name, ttlConfig: { state } });
      expect(codesOf(stepAt((await cloud.plan()).plan, 'ttl').diagnostics)).toEqual([code]);
    }
  });
});
