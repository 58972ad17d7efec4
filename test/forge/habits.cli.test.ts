// What the real forges do that a plain reading of their APIs does not suggest.
import { describe, expect, test } from 'vitest';
import { FORGE_TOKEN, FORGES } from '../support/ci/forge.ts';
import { ended, openPull } from '../support/ci/pull.ts';

const APPLIED = ended(0, '2 changed');
const SECONDARY_LIMIT = {
  status: 403,
  headers: { 'x-ratelimit-remaining': '990', 'x-ratelimit-reset': '4000000000' },
  body: { message: 'You have exceeded a secondary rate limit. Please wait a few minutes before you try again.' },
};

describe.each(FORGES)('%s', (kind) => {
  async function merged(plans = 1) {
    const opened = await openPull(kind);
    for (let count = 0; count < plans; count++) await opened.ci('plan');
    const push = opened.forge.merge(opened.pull);
    return { ...opened, apply: () => opened.ci('apply', push) };
  }

  test.each([1, 2])('a reaction after the merge does not block a comment that %i plans wrote', async (plans) => {
    const { forge, pull, apply } = await merged(plans);
    forge.react(pull);
    expect(await apply()).toMatchObject(APPLIED);
  });

  test.each([
    ['edit', 'bo'],
    ['react edit', 'bo'],
    ['edit react', 'bo'],
    ['edit', null],
    ['react edit', null],
    ['edit react', null],
  ])('"%s" after the merge is refused, with the editor %s', async (deeds, editor) => {
    const { forge, pull, apply } = await merged();
    for (const deed of deeds.split(' '))
      if (deed === 'edit') forge.rewrite(pull, editor);
      else forge.react(pull);
    expect(await apply()).toMatchObject(ended(5, 'changed after the merge'));
  });

  test("a forge that can't tell a reaction from an edit refuses, and says so", async () => {
    const { forge, pull, apply } = await merged();
    forge.hasGraphql = false;
    forge.react(pull);
    expect(await apply()).toMatchObject(ended(5, 'or a reaction'));
  });

  test('a merge that the index of commits lacks is found among the latest merges, at once', async () => {
    const { forge, apply, waits } = await merged();
    forge.lag.byCommit = 100;
    expect(await apply()).toMatchObject(APPLIED);
    expect(waits).toEqual([]);
  });

  test('a merge that no list has yet is waited for, and then the job can be run again', async () => {
    const { forge, apply, waits } = await merged();
    Object.assign(forge.lag, { byCommit: 7, latest: 7 });
    expect(await apply()).toMatchObject(ended(5, 'run the job again'));
    expect(await apply()).toMatchObject(APPLIED);
    expect(waits).toEqual([1, 2, 4, 8, 1, 2]);
  });

  test('a direct push does not get the digest of the merge before it', async () => {
    const { forge, ci } = await merged();
    expect(await ci('apply', { name: 'push', commit: forge.commit() })).toMatchObject(ended(5, 'not the merge'));
  });

  test('a rebase merge is applied', async () => {
    const { forge, pull, ci } = await openPull(kind);
    await ci('plan');
    expect(await ci('apply', forge.merge(pull, true))).toMatchObject(APPLIED);
  });

  test.each([
    ['a secondary limit', SECONDARY_LIMIT, 60],
    ['a limit with a time', { status: 429, headers: { 'retry-after': '90' } }, 90],
    ['a hasty comment', { status: 422, body: { errors: [{ message: 'was submitted too quickly' }] } }, 60],
  ])('%s is waited out, and makes one comment', async (_case, fault, seconds) => {
    const { forge, pull, ci, waits } = await openPull(kind);
    forge.faults.push({ method: 'POST', ...fault });
    expect(await ci('plan')).toMatchObject(ended(0, 'rate limit is reached'));
    expect([waits, pull.comments.length]).toEqual([[seconds], 1]);
  });

  test('a limit that lasts is no missing permission', async () => {
    const { forge, ci, waits } = await openPull(kind);
    forge.faults.push({ method: 'GET', ...SECONDARY_LIMIT }, { method: 'GET', ...SECONDARY_LIMIT });
    const { code, output } = await ci('plan');
    expect([code, waits]).toEqual([6, [60]]);
    expect(output).toMatch(/FORGE_FAILED.*rate limit.*run the job again/);
  });

  test("the hour's limit is not asked again before its reset", async () => {
    const { forge, ci, waits } = await openPull(kind);
    const headers = { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': String(Math.floor(Date.now() / 1000) + 1800) };
    forge.faults.push({ method: 'GET', status: 403, headers });
    expect(await ci('plan')).toMatchObject(ended(6, 'again in 30 min'));
    expect(waits).toEqual([]);
  });

  test.each([
    [301, 'Moved Permanently', 6, 'renamed or moved'],
    [401, 'Token is expired. You can either do re-authorization or token refresh.', 4, 'make a new token'],
    [403, 'insufficient_scope', 4, 'the scope api'],
    [403, 'The organization has an IP allow list enabled', 4, "the runner's address"],
    [403, 'Repository was archived so is read-only.', 6, 'unarchive'],
    [403, 'Unable to create comment because issue is locked.', 6, 'unlock'],
    [403, 'Resource not accessible by integration', 4, 'FORGE_REFUSED'],
    [410, 'Issues are disabled for this repo', 6, 'turn issues on'],
    [422, 'Validation Failed', 6, 'refused as invalid'],
  ])('HTTP %i "%s" gets its own remedy at once, and is not quoted', async (status, message, code, remedy) => {
    const { forge, ci, waits } = await openPull(kind);
    forge.faults.push({ method: 'GET', status, body: { message: `${message} ${FORGE_TOKEN}` } });
    const result = await ci('plan');
    expect(result).toMatchObject(ended(code, remedy));
    expect(result.output).not.toContain(FORGE_TOKEN);
    expect(waits).toEqual([]);
  });
});

test("GitHub's merge queue passes only the reviewed plan, and leaves its comment alone", async () => {
  const { pull, ci, change } = await openPull('github');
  await ci('plan');
  const before = structuredClone(pull.comments);
  expect(await ci('plan', { name: 'merge_group', pull })).toMatchObject({ code: 0 });
  change();
  expect(await ci('plan', { name: 'merge_group', pull })).toMatchObject(ended(5, 'DIGEST_STALE'));
  expect(pull.comments).toEqual(before);
});

test('on GitLab, a project number that did not arrive is put down to its protection', async () => {
  const env = { INFRA_IDENTITY_PROVIDER: 'projects//locations', INFRA_SERVICE_ACCOUNT: 'a@b' };
  expect(await (await openPull('gitlab')).ci('plan', undefined, env)).toMatchObject(ended(3, '"Protect variable" off'));
});
