import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { hintText } from '../../../../src/core/command-hints.ts';
import { DEFAULT_SCOPES, googleSource } from '../../../../src/providers/google/transport/auth.ts';
import { signInAgain } from '../../../../src/providers/google/transport/credential-files.ts';
import { startLimitWhen } from '../../../support/time-limits.ts';

const ROBOT = 'infra@acme-admin.iam.gserviceaccount.com';

it.each([
  ['is no key at all', 'garbage'],
  ['is cut short', '-----BEGIN PRIVATE KEY-----\nMIIEvQ==\n-----END PRIVATE KEY-----\n'],
])('a private key that %s is not retried', async (_, key) => {
  const source = googleSource({
    file: { type: 'service_account', client_email: 'a@b.iam.gserviceaccount.com', private_key: key },
    description: 'service account key',
    scopes: ['https://www.googleapis.com/auth/cloud-platform'],
    impersonate: [],
    quotaProject: null,
    proxy: null,
    exchange: async () => {
      throw new Error('nothing is to be sent');
    },
  });
  const result = await source.token();
  expect(result).toMatchObject({ kind: 'failed', why: { code: 'AUTHENTICATION', retryable: false } });
});

const USER = { type: 'authorized_user', client_id: 'id', client_secret: 'secret', refresh_token: 'refresh' } as const;
const MINUTE = 60_000;
const tokenNumber = (number: number) => ({ kind: 'token', token: `token-${number}` });

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));

// A renewal that takes two seconds would leave the caller with the old token.
beforeEach(() => startLimitWhen(2000, () => false));

afterEach(() => void vi.useRealTimers());

const pass = (ms: number) => vi.setSystemTime(Date.now() + ms);

/** The real library, on a token service that gives tokens while `status` is 200. */
function signIn(impersonate: readonly string[] = [], seconds = 3600) {
  const service = { status: 200, asked: 0, issued: 0, delay: Promise.resolve() };
  const exchange: typeof fetch = async (url) => {
    if (impersonate.length > 0 && !String(url).includes('generateAccessToken'))
      return Response.json({ access_token: 'source', expires_in: 3600 });
    service.asked += 1;
    await service.delay;
    const { status } = service;
    if (status !== 200) return Response.json({ error: { status: 'PERMISSION_DENIED', message: 'no' } }, { status });
    const token = `token-${++service.issued}`;
    const expireTime = new Date(Date.now() + 60 * MINUTE).toISOString();
    return Response.json({ access_token: token, expires_in: seconds, accessToken: token, expireTime });
  };
  const login = { description: 'test', file: USER, scopes: DEFAULT_SCOPES, quotaProject: null, proxy: null };
  return { service, source: googleSource({ ...login, impersonate, exchange }) };
}

it.each([
  [400, []],
  [403, []],
  [403, [ROBOT]],
])('a renewal that fails with %i (acting as %j) keeps the valid token, and is tried again', async (status, chain) => {
  const { service, source } = signIn(chain);
  await source.token();
  pass(56 * MINUTE);
  service.status = status;
  for (let call = 0; call < 5; call += 1) expect(await source.token()).toEqual(tokenNumber(1));
  expect(service.asked).toBe(2);
  service.status = 200;
  pass(MINUTE);
  expect(await source.token()).toEqual(tokenNumber(2));
});

it('a token of five minutes is renewed after half its life, and not for each request', async () => {
  const { service, source } = signIn([], 298);
  for (let call = 0; call < 5; call += 1, pass(MINUTE / 2)) expect(await source.token()).toEqual(tokenNumber(1));
  expect([await source.token(), await source.token()]).toEqual([tokenNumber(2), tokenNumber(2)]);
  expect(service.asked).toBe(2);
});

const RELAY = 'relay@acme-admin.iam.gserviceaccount.com';

it.each([
  [[], ROBOT],
  [[`projects/-/serviceAccounts/${RELAY}`], `${RELAY},${ROBOT}`],
])('an expired login that impersonates through %j is renewed with its impersonation', (delegates, chain) => {
  const url = `https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/${ROBOT}:generateAccessToken`;
  const type = 'impersonated_service_account';
  const file = { type, delegates, source_credentials: USER, service_account_impersonation_url: url };
  const command = `gcloud auth application-default login --impersonate-service-account=${chain}`;
  expect(hintText(signInAgain(file) ?? '')).toBe(command);
  expect(signInAgain({ ...file, source_credentials: { type: 'service_account' } })).toBeNull();
});

it('a renewal that hangs does not hold up other calls', async () => {
  const { service, source } = signIn();
  await source.token();
  pass(56 * MINUTE);
  let answer = () => {};
  service.delay = new Promise((resolve) => {
    answer = resolve;
  });
  const renewing = source.token();
  expect(await source.token()).toEqual(tokenNumber(1));
  answer();
  expect(await renewing).toEqual(tokenNumber(2));
});

it('a token is not kept once it has expired, or Google has refused it', async () => {
  const [expired, refused] = [signIn(), signIn()];
  for (const { service, source } of [expired, refused]) {
    await source.token();
    service.status = 403;
  }
  expect(await refused.source.refresh('token-1')).toMatchObject({ kind: 'failed' });
  expect(await refused.source.token()).toMatchObject({ kind: 'failed' });
  pass(60 * MINUTE);
  expect(await expired.source.token()).toMatchObject({ kind: 'failed' });
});

it('one 403 is not remembered, and repeated ones only for a while', async () => {
  const { service, source } = signIn([ROBOT]);
  service.status = 403;
  expect(await source.token()).toMatchObject({ kind: 'failed' });
  service.status = 200;
  expect(await source.token()).toEqual(tokenNumber(1));

  service.status = 403;
  service.asked = 0;
  for (let call = 0; call < 10; call += 1) await source.refresh('token-1');
  expect(service.asked).toBe(3);
  service.status = 200;
  pass(MINUTE);
  expect(await source.token()).toEqual(tokenNumber(2));
});

it('the source knows which service account it acts as', () => {
  const settings = {
    description: '',
    scopes: [],
    impersonate: [],
    quotaProject: null,
    proxy: null,
    exchange: undefined,
  };
  const url = `https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/${ROBOT}:generateAccessToken`;
  const files = [
    { type: 'service_account', client_email: ROBOT },
    { type: 'external_account', service_account_impersonation_url: url },
    USER,
  ] as const;
  expect(files.map((file) => googleSource({ ...settings, file }).account)).toEqual([ROBOT, ROBOT, undefined]);
  expect(signIn([ROBOT]).source.account).toBe(ROBOT);
});
