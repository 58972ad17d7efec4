import { expect, test } from 'vitest';
import { machine, startCloud, topicWrites, type Variables } from '../../support/scenes/team.ts';
import { BUCKET, topic } from '../../support/scenes/team-project.ts';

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
