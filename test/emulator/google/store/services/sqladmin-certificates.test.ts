import { expect, test } from 'vitest';
import { open, refused } from '../support.ts';

test('a client certificate has a unique common name, and only its create returns the private key', async () => {
  const { sql } = await open();
  await sql('POST instances', { name: 'db', databaseVersion: 'POSTGRES_16', settings: { tier: 'db-custom-1-3840' } });
  const create = (commonName: string) => sql('POST instances/db/sslCerts', { commonName });
  const { clientCert, serverCaCert } = await create('app');
  expect(clientCert.certPrivateKey).toContain('PRIVATE KEY');
  const { items } = await sql('GET instances/db/sslCerts');
  expect(items).toMatchObject([clientCert.certInfo]);
  expect(JSON.stringify(items)).not.toContain('PRIVATE KEY');
  expect(await sql('GET instances/db')).toMatchObject({ serverCaCert });
  expect([await create('app'), await create('')]).toEqual([refused('already exists'), refused('missing')]);
});
