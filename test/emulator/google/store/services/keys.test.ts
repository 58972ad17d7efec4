import { expect, test } from 'vitest';
import { openAny, P, refused, status } from '../support.ts';

const EMAIL = 'deploy@acme-web.iam.gserviceaccount.com';
const KEYS = `${P}/serviceAccounts/${EMAIL}/keys`;

test("an account has Google's key and at most ten others, whose private part only the create returns", async () => {
  const iam = (await openAny())('iam', 'v1');
  await iam(`POST ${P}/serviceAccounts`, { accountId: 'deploy' });
  expect((await iam(`GET ${KEYS}`)).keys).toMatchObject([{ keyType: 'SYSTEM_MANAGED' }]);
  const { privateKeyData, privateKeyType: _, ...key } = await iam(`POST ${KEYS}`, {});
  expect(JSON.parse(atob(privateKeyData))).toHaveProperty('private_key');
  expect((await iam(`GET ${KEYS}?keyTypes=USER_MANAGED`)).keys).toEqual([key]);
  for (let count = 2; count <= 10; count++) expect(await iam(`POST ${KEYS}`, {})).toHaveProperty('name');
  expect(await iam(`POST ${KEYS}`, {})).toEqual(status(400));
});

test('an HMAC key shows its secret once, and must be inactive before its delete', async () => {
  const storage = (await openAny())('storage', `storage/v1/${P}`);
  const { metadata, secret } = await storage(`POST hmacKeys?serviceAccountEmail=${EMAIL}`);
  const key = `hmacKeys/${metadata.accessId}`;
  expect(secret).toEqual(expect.any(String));
  expect(JSON.stringify(await storage(`GET ${key}`))).not.toContain(secret);
  expect(await storage(`DELETE ${key}`)).toEqual(refused("'ACTIVE' state"));
  await storage(`PUT ${key}`, { state: 'INACTIVE' });
  await storage(`DELETE ${key}`);
  expect(await storage(`GET ${key}`)).toMatchObject({ state: 'DELETED' });
});
