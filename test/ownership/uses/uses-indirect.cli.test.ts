import { expect, it } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { remove } from '../../support/scenes/removing.ts';

it('keeps a database that a URL with a password names', async () => {
  const secret = `${PROJECT}/secrets/db`;
  const value = 'postgres://app:{{ steps.password.value }}@/shop?host=/cloudsql/acme-logs:europe-west1:orders';
  const template = { containers: [{ image: 'gcr.io/acme/site', env: [{ name: 'DATABASE_URL', value }] }] };
  const staying = [
    google('secret', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
    google('password', 'secretmanager.secrets.versions.ensure', { secret, generate: { length: 32 } }, { revision: 1 }),
    google('site', 'run.services.ensure', { name: `${PROJECT}/locations/europe-west1/services/site`, template }),
  ];
  const orders = { name: `${PROJECT}/instances/orders`, region: 'europe-west1' };
  const cloud = await openProjectWith([
    ...staying,
    google('orders', 'sqladmin.instances.ensure', orders, { protect: false }),
  ]);
  const { sent, said } = await remove(cloud, 'prune', staying);
  expect(sent).toEqual([]);
  expect(said).toMatch(/needed by \S+services\/site/);
  expect(said).not.toContain('postgres://');
});

it("names the users of a key at the prune of the key's version", async () => {
  const ring = `${PROJECT}/locations/europe/keyRings/main`;
  const key = `${ring}/cryptoKeys/data`;
  const bucket = { project: 'acme-logs', name: 'acme-files', location: 'EU', encryption: { defaultKmsKeyName: key } };
  const staying = [
    google('ring', 'cloudkms.keyRings.ensure', { name: ring }),
    google('key', 'cloudkms.keyRings.cryptoKeys.ensure', { name: key, purpose: 'ENCRYPT_DECRYPT' }),
    google('files', 'storage.buckets.ensure', bucket),
  ];
  const keys = { revision: 1, protect: false };
  const version = google('second', 'cloudkms.keyRings.cryptoKeys.cryptoKeyVersions.ensure', { parent: key }, keys);
  const cloud = await openProjectWith([...staying, version]);
  expect((await remove(cloud, 'prune', staying)).said).toContain('may be encrypted with it: files');
});
