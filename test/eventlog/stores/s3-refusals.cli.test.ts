import { expect, test } from 'vitest';
import { raw, serve } from '../../providers/google/transport/loopback.ts';
import { machine, startCloud } from '../../support/scenes/team.ts';
import { topic } from '../../support/scenes/team-project.ts';
import { writeAws } from '../support/aws.ts';
import { ended, team } from '../support/team.ts';

test("an S3 error's body is not shown", async () => {
  const { store, fresh } = await team();
  const body = '<Error><Code>ExpiredToken</Code><Message>hunter2</Message></Error>';
  store.addFault({ action: { kind: 'respond', status: 400, body } });
  const keys = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key', AWS_SESSION_TOKEN: 'hunter2' };
  const result = await fresh({ ...keys, AWS_ENDPOINT_URL: store.url, INFRA_EVENTLOG: 's3://log' }).run('log', 'owned');
  expect(result).toMatchObject(ended(4, 'ExpiredToken'));
  expect(result.json.diagnostics).toMatchObject([{ code: 'LOG_DENIED' }]);
  expect(result.text).not.toContain('hunter2');
});

test.each([
  [301, 'PermanentRedirect', 6, 'set AWS_REGION=eu-west-1'],
  [403, 'RequestTimeTooSkewed', 4, "this machine's clock"],
])("S3's %i %s gets its remedy", async (status, name, code, remedy) => {
  const { store, fresh } = await team();
  const headers = { 'x-amz-bucket-region': status === 301 ? 'eu-west-1' : 'us-east-1' };
  store.addFault({ action: { kind: 'respond', status, headers, body: `<Error><Code>${name}</Code></Error>` } });
  const s3 = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key', AWS_ENDPOINT_URL: store.url };
  expect(await fresh({ ...s3, INFRA_EVENTLOG: 's3://log' }).run('log', 'owned')).toMatchObject(ended(code, remedy));
});

const KEYS = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key', INFRA_EVENTLOG: 's3://log' };
const error = (status: number, code: string, rest = '') =>
  raw(status, `<Error><Code>${code}</Code>${rest}<Token-0>hunter2</Token-0></Error>`);
const EMPTY = raw(200, '<ListBucketResult></ListBucketResult>');

test.each([
  [403, 'AccessDenied', '', 4, /s3:ListBucket/],
  [403, 'AccessDenied', 'is not authorized to perform: kms:Decrypt', 4, /kms:Decrypt on the key/],
  [403, 'AccessDenied', 'with an explicit deny in a service control policy', 4, /Deny/],
  [403, 'InvalidAccessKeyId', '', 4, /AWS_ACCESS_KEY_ID/],
  [403, 'SignatureDoesNotMatch', '', 4, /AWS_SECRET_ACCESS_KEY/],
  [400, 'ExpiredToken', '', 4, /AWS_SESSION_TOKEN/],
  [403, 'AccountProblem', '', 4, /billing/],
  [400, 'KMS.DisabledException', '', 6, /enable it/],
  [400, 'CloudTotalAliveSizeQuotaExceed', '', 6, /quota/],
  [507, 'XMinioStorageFull', '', 6, /free space/],
  [403, 'InvalidObjectState', '', 4, /lifecycle/],
])('%i %s (%s) gets its own remedy at once', async (status, name, message, code, hint) => {
  const store = await serve(error(status, name, `<Message>${message}</Message>`));
  const result = await machine(await startCloud(), { ...KEYS, AWS_ENDPOINT_URL: store.origin }).run('log', 'owned');
  expect(result).toMatchObject({ code, json: { diagnostics: [{ hint: expect.stringMatching(hint) }] } });
  expect(result.text).toContain(name);
  expect(result.text).not.toContain('hunter2');
  expect(store.seen).toHaveLength(1);
});

test('a rate limit is waited out, though it is a 400', async () => {
  const store = await serve(error(400, 'KMS.ThrottlingException'), error(503, 'SlowDown'), EMPTY);
  const laptop = machine(await startCloud(), { ...KEYS, AWS_ENDPOINT_URL: store.origin }, [topic('one')]);
  expect((await laptop.run('plan', 'p.yaml')).code).toBe(0);
});

test("requests go to the profile's endpoint, signed for its region until the store names the bucket's", async () => {
  const store = await serve(error(400, 'AuthorizationHeaderMalformed', '<Region>us-east-1</Region>'), EMPTY);
  // A request that missed the endpoint would end at this proxy.
  const variables = { ...KEYS, AWS_PROFILE: 'yc', HTTPS_PROXY: store.origin };
  const laptop = machine(await startCloud(), variables, [topic('one')]);
  writeAws(laptop.cwd, { config: `[profile yc]\nregion = ru-central1\nendpoint_url = ${store.origin}` });
  expect((await laptop.run('plan', 'p.yaml')).code).toBe(0);
  const regions = store.seen.map(({ headers }) => /\d{8}\/([\w-]+)\/s3/.exec(String(headers.authorization))?.[1]);
  expect(regions).toEqual(['ru-central1', 'us-east-1', 'us-east-1']);
});
