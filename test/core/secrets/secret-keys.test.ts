import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { Secret } from '../../../src/core/secrets/secret.ts';
import { hideLike, hideSecretPlaces } from '../../../src/core/secrets/secret-keys.ts';
import { isNamedLikeSecret } from '../../../src/core/secrets/secret-words.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { canonicalJson, type Json } from '../../../src/core/values/value.ts';

it('gives a secret to no way of printing', () => {
  const secret = Secret.of('hunter2', 'env.A');
  expect([`${secret}`, JSON.stringify(secret), canonicalJson(secret), inspect(secret, true)].join()).not.toContain(
    'hunter2',
  );
});

it.each(
  'DB_PASSWORD X-Api-Key db-password PGPASSWORD DB_PASS STRIPE_KEY SECRET_KEY_BASE apiKey GH_TOKEN_2 Authorization'.split(
    ' ',
  ),
)('%s is named like a secret', (name) => expect(isNamedLikeSecret(name)).toBe(true));

it.each(
  'CI_COMMIT_SHA PWD MAX_TOKENS TOKEN_URL SECRET_NAME DB_PASSWORD_SECRET KMS_KEY SSH_KEY PARTITION_KEY password_encryption'.split(
    ' ',
  ),
)('%s is not', (name) => expect(isNamedLikeSecret(name)).toBe(false));

it.each<Json>([
  { items: [{ key: 'db-password', value: 'hunter2' }] },
  { headers: { secret: 'hunter2' } },
  { add: [{ headerName: 'X-Api-Key', headerValue: 'hunter2' }] },
  { customRequestHeaders: ['X-Api-Key: hunter2'] },
  { dsn: 'host=db password=hunter2' },
  { API_KEY: 'hunter2-long', copy: 'x hunter2-long' },
  { url: 'postgres://app:hunter2@db/shop' },
])('hides the secret of %j', (value) => expect(JSON.stringify(hideSecretPlaces(value))).not.toContain('hunter2'));

it.each<Json>([
  { secretKeyRef: { secret: 'db', version: '1' }, kmsKeyName: 'k', passwordSecretVersion: 'v' },
  { env: [{ name: 'API_KEY', value: 'projects/p/secrets/s/versions/1' }] },
  { flags: [{ name: 'require_password', value: 'on' }] },
  { args: ['--password=$PASSWORD', '--secret=db'] },
])('leaves %j visible', (value) => expect(hideSecretPlaces(value)).toEqual(value));

it('hides a live element by its name, not its position', () => {
  const live = [
    { name: 'B', value: '1' },
    { name: 'A', value: '2' },
  ];
  const declared = { name: 'A', value: REDACTED };
  expect(hideLike(live, [[declared]])).toEqual([live[0], declared]);
});
