import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { awsSettings } from '../../../src/eventlog/stores/aws-settings.ts';
import { raw, serve } from '../../providers/google/transport/loopback.ts';
import { machine, startCloud, topicWrites, type Variables } from '../../support/scenes/team.ts';
import { BUCKET, topic } from '../../support/scenes/team-project.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const KEYS = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key', INFRA_EVENTLOG: 's3://log' };

describe('Cloud Storage', () => {
  async function team(variables: Variables = {}) {
    const [cloud, store] = [await startCloud(), await startCloud()];
    const log = { INFRA_EVENTLOG: `gs://${BUCKET}/team`, STORAGE_EMULATOR_HOST: store.url, ...variables };
    return { cloud, store, laptop: machine(cloud, log, [topic('one')]) };
  }
  const refusal = (status: number, reason: string, message = 'hunter2') =>
    ({ kind: 'respond', status, body: { error: { code: status, message, errors: [{ reason, message }] } } }) as const;

  test.each([
    [403, 'forbidden', 'ada does not have storage.objects.create access', 4, /storage\.objects\.create/],
    [403, 'accountDisabled', '', 4, /gcloud billing/],
    [403, 'UserProjectAccountProblem', '', 4, /gcloud billing/],
    [403, 'forbidden', 'Permission denied on Cloud KMS key.', 4, /authorize-cmek/],
    [400, 'cloudKmsDisabledKey', '', 6, /enable each version of the key/],
    [403, 'quotaExceeded', '', 4, /quota/],
    [403, 'vpcServiceControls', '', 4, /perimeter/],
    [403, 'forbidden', 'There is an IP filtering condition that is preventing access to the resource.', 4, /IP filter/],
    [403, 'insufficientPermissions', 'Provided scope(s) are not authorized', 4, /scope/],
    [400, 'userProjectMissing', '', 6, /requester-pays/],
    [401, 'authError', '', 4, /GOOGLE_OAUTH_ACCESS_TOKEN/],
    [412, 'orgPolicyConstraintFailed', '', 6, /org-policies/],
  ])('a write refused with %i %s (%s) gets its own remedy at once', async (status, reason, message, code, hint) => {
    const { cloud, store, laptop } = await team();
    store.addFault({ method: 'POST', path: 'upload', action: refusal(status, reason, `${message} hunter2`) });
    const result = await laptop.apply();
    expect(result).toMatchObject({ code, json: { diagnostics: [{ hint: expect.stringMatching(hint) }] } });
    expect(result.text).toContain(reason);
    expect(result.text).not.toContain('hunter2');
    expect(store.requests.filter(({ method }) => method === 'POST')).toHaveLength(1);
    expect(topicWrites(cloud)).toEqual([]);
  });

  test('a refused download has no reason code, and is judged by its text', async () => {
    const { store, laptop } = await team();
    await laptop.apply();
    const body = 'The billing account for the owning project is disabled in state closed';
    store.addFault({ path: 'alt=media', action: { kind: 'respond', status: 403, body } });
    expect(await laptop.run('log', 'owned')).toMatchObject({
      code: 4,
      text: expect.stringContaining('gcloud billing'),
    });
  });

  test('a rate limit is waited out, though it is a 403', async () => {
    const { store, laptop } = await team();
    store.addFault({ method: 'GET', times: 2, action: refusal(403, 'userRateLimitExceeded') });
    store.addFault({ method: 'POST', path: 'jsonl', times: 2, action: refusal(403, 'rateLimitExceeded') });
    expect((await laptop.apply()).code).toBe(0);
    expect((await laptop.run('log', 'verify')).json).toMatchObject({ ok: true });
  });

  test('a rate limit that lasts is named', async () => {
    const { store, laptop } = await team({ INFRA_LEASE_TTL: '3s' });
    store.addFault({ action: refusal(429, 'rateLimitExceeded') });
    const { code, json } = await laptop.run('log', 'owned');
    expect(code).toBe(6);
    expect(json.diagnostics).toMatchObject([
      { detail: expect.stringContaining('rate limit'), hint: expect.stringContaining('INFRA_LEASE_TTL') },
    ]);
  });
});

describe('S3', () => {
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
});

function writeAws(home: string, files: Variables): void {
  mkdirSync(join(home, '.aws'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(home, '.aws', name), text);
}

describe("AWS's profiles", () => {
  const config = [
    '[default]\r\nregion=eu-west-1 # at home\r',
    '[profile yc]\nregion = ru-central1\nendpoint_url = https://yc.test/',
    '[profile both]\nendpoint_url = https://all.test\nservices = own',
    '[services own]\nsts =\n  endpoint_url = https://sts.test\ns3 =\n  endpoint_url = https://s3.test',
    '[profile nested]\ns3 =\n  region = not-this\n  endpoint_url = https://nested.test\nregion = fr-par',
    '[profile off]\nendpoint_url = https://off.test\nignore_configured_endpoint_urls = true',
    '[bare]\nregion = not-a-profile',
    '[profile lost]\nservices = missing',
    '[profile bad]\nendpoint_url = https://me:hunter2@bad.test',
  ].join('\n');
  const settingsWith = (variables: Variables) => {
    const HOME = temporaryFolder();
    writeAws(HOME, { config, credentials: '[keys]\nregion = ap-south-1', other: '[default]\nregion = sa-east-1' });
    return awsSettings({ HOME, ...variables });
  };

  test.each<[Variables, string, string | null]>([
    [{}, 'eu-west-1', null],
    [{ AWS_PROFILE: 'yc' }, 'ru-central1', 'https://yc.test'],
    [{ AWS_PROFILE: 'yc', AWS_REGION: 'kz1', AWS_ENDPOINT_URL: 'https://kz.test' }, 'kz1', 'https://kz.test'],
    [{ AWS_PROFILE: 'yc', AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'true' }, 'ru-central1', null],
    [{ AWS_PROFILE: 'both' }, 'us-east-1', 'https://s3.test'],
    [{ AWS_PROFILE: 'nested' }, 'fr-par', 'https://nested.test'],
    [{ AWS_PROFILE: 'off' }, 'us-east-1', null],
    [{ AWS_PROFILE: 'bare' }, 'us-east-1', null],
    [{ AWS_PROFILE: 'keys' }, 'ap-south-1', null],
    [{ AWS_CONFIG_FILE: '~/.aws/other' }, 'sa-east-1', null],
  ])('%o mean %s at %s', async (variables, region, endpoint) => {
    expect(await settingsWith(variables)).toMatchObject({ region, endpoint });
  });

  test.each([
    ['lost', /services missing/],
    ['bad', /^(?!.*hunter2).*endpoint_url of the AWS profile bad/],
  ])('the broken profile %s is refused, and does not fall back to AWS', async (AWS_PROFILE, words) => {
    await expect(settingsWith({ AWS_PROFILE })).rejects.toThrow(words);
  });
});
