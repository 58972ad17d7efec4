import { expect, test } from 'vitest';
import { openAny, P, refused, status } from '../support.ts';

async function withKey(fields: object = {}, query = '') {
  const kms = (await openAny())('cloudkms', `v1/${P}/locations/global`);
  await kms('POST keyRings?keyRingId=r', {});
  const key = await kms(`POST keyRings/r/cryptoKeys?cryptoKeyId=k${query}`, { purpose: 'ENCRYPT_DECRYPT', ...fields });
  return {
    key,
    call: (method: string, rest = '', body?: object) => kms(`${method} keyRings/r/cryptoKeys/k${rest}`, body),
  };
}

const version = (number: number) => ({ name: expect.stringMatching(`/cryptoKeyVersions/${number}$`) });

test('a key comes with a primary version, which a new version replaces only on request', async () => {
  const { key, call } = await withKey();
  expect(key.primary).toMatchObject({ ...version(1), state: 'ENABLED' });
  expect(await call('POST', '/cryptoKeyVersions', {})).toMatchObject(version(2));
  expect((await call('GET')).primary).toMatchObject(version(1));
  expect((await call('POST', ':updatePrimaryVersion', { cryptoKeyVersionId: '2' })).primary).toMatchObject(version(2));
});

test('a signing key has no primary version', async () => {
  const { key, call } = await withKey({ purpose: 'ASYMMETRIC_SIGN' });
  expect(key.primary).toBeUndefined();
  expect(await call('POST', ':updatePrimaryVersion', { cryptoKeyVersionId: '1' })).toEqual(refused('Only a key'));
});

test('a version is only scheduled for destruction, and a restore leaves it disabled', async () => {
  const { call } = await withKey();
  expect(await call('POST', '/cryptoKeyVersions/1:restore')).toEqual(refused('ENABLED'));
  expect(await call('POST', '/cryptoKeyVersions/1:destroy')).toMatchObject({ state: 'DESTROY_SCHEDULED' });
  expect((await call('GET', '/cryptoKeyVersions/1')).state).toBe('DESTROY_SCHEDULED');
  expect(await call('POST', '/cryptoKeyVersions/1:restore')).toMatchObject({ state: 'DISABLED' });
  expect(await call('POST', ':updatePrimaryVersion', { cryptoKeyVersionId: '1' })).toEqual(refused('not enabled'));
});

test('a key can be deleted only after its versions', async () => {
  const { call } = await withKey({ destroyScheduledDuration: '0s' });
  expect(await call('DELETE')).toEqual(refused('still has versions'));
  expect(await call('DELETE', '/cryptoKeyVersions/1')).toEqual(refused('ENABLED'));
  await call('POST', '/cryptoKeyVersions/1:destroy');
  expect((await call('GET', '/cryptoKeyVersions/1')).state).toBe('DESTROYED');
  await call('DELETE', '/cryptoKeyVersions/1');
  expect(await call('DELETE')).toMatchObject({ done: true });
});

test('an import-only key takes only imported versions, which are never deleted', async () => {
  const { call } = await withKey({ importOnly: true }, '&skipInitialVersionCreation=true');
  expect(await call('GET', '/cryptoKeyVersions')).toEqual({});
  expect(await call('POST', '/cryptoKeyVersions', {})).toEqual(refused('only imported'));
  expect(await call('POST', '/cryptoKeyVersions:import', { importJob: 'j' })).toMatchObject(version(1));
  expect(await call('DELETE', '/cryptoKeyVersions/1')).toEqual(refused('was imported'));
});

test('a rotation period needs the time of the next rotation', async () => {
  expect((await withKey({ rotationPeriod: '86400s' })).key).toEqual(status(400));
});
