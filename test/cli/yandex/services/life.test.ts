import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/e2e/cloud.ts';
import type { YcCloud } from '../../../support/e2e/yandex.ts';
import { applied, census, destroy, openCloud, SERVICE, settled, theOne, writesOf } from './support.ts';

const CLUSTER = 'managed-postgresql cluster';
const RELEASED = SERVICE.replace('name: shop-db,', 'name: shop-db, deletion_protection: false,').replace(
  'reconcile: enforce,',
  'reconcile: enforce, protect: false,',
);

async function cloudOf(playbook: string): Promise<YcCloud> {
  const cloud = await openCloud();
  cloud.writeText('playbook.yaml', playbook);
  return cloud;
}

/** The container must get the very password that the database has. */
function expectOnePassword(cloud: YcCloud): void {
  const [reference] = objectsAt(theOne(cloud, 'serverless container').parts['deployments']?.at(-1) ?? {}, 'secrets');
  const version = theOne(cloud, 'lockbox secret').parts['versions']?.find(({ id }) => id === reference?.['version_id']);
  const password = String(objectsAt(version ?? {}, 'entries')[0]?.['text_value']);
  expect(password).toMatch(/^\w{32}$/);
  expect(theOne(cloud, CLUSTER).parts['user']?.[0]?.['password_sha256']).toBe(
    createHash('sha256').update(password).digest('hex'),
  );
}

test('the service takes at most 30 lines', () => {
  expect(SERVICE.trimEnd().split('\n').length).toBeLessThanOrEqual(30);
});

test('a service gets a new image, a new password and a larger disk, drifts, is pruned and destroyed', {
  timeout: 60_000,
}, async () => {
  const cloud = await cloudOf(SERVICE);
  await settled(cloud);
  expectOnePassword(cloud);
  let playbook = SERVICE;
  const edit = async (from: string | RegExp, to: string, ...flags: readonly string[]) => {
    playbook = playbook.replace(from, to);
    cloud.writeText('playbook.yaml', playbook);
    cloud.fake.clearCommands();
    await settled(cloud, ...flags);
    return writesOf(cloud);
  };

  expect(await edit('shop:1', 'shop:2')).toEqual(['serverless container revision deploy']);
  expect(await edit('name: shop-db,', 'name: shop-db, rotation: 2,')).toEqual([
    'lockbox secret add-version',
    'managed-postgresql user update app',
    'serverless container revision deploy',
  ]);
  expectOnePassword(cloud);
  expect(await edit('rotation: 2,', 'rotation: 2, disk_gib: 40,')).toEqual([`${CLUSTER} update`]);

  await cloud.yc('storage', 'bucket', 'update', '--name', 'acme-shop-files', '--public-read');
  const drift = await cloud.run(['drift', '--credential', 'sandbox']);
  expect([drift.code, drift.stdout]).toEqual([2, expect.stringContaining('public_read')]);
  expect(await edit('', '')).toEqual(['storage bucket update']);

  expect(await edit('public: true', 'public: false', '--prune')).toEqual([
    'serverless container remove-access-binding',
  ]);

  // The data stays, with all that it needs.
  await destroy(cloud);
  expect(census(cloud)).toMatchObject({
    [`${CLUSTER}: database`]: 1,
    [`${CLUSTER}: user`]: 1,
    'lockbox secret: versions': 2,
    'storage bucket': 1,
    subnet: 1,
  });
  expect(census(cloud)).not.toHaveProperty(['serverless container']);
});

test('a released service is destroyed whole', { timeout: 60_000 }, async () => {
  const cloud = await cloudOf(RELEASED);
  await applied(cloud);
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
});
