import { describe, expect, test } from 'vitest';
import { FORGE_TOKEN, FORGES } from '../support/ci/forge.ts';
import { ended, openPull } from '../support/ci/pull.ts';

const SECONDARY_LIMIT = {
  status: 403,
  headers: { 'x-ratelimit-remaining': '990', 'x-ratelimit-reset': '4000000000' },
  body: { message: 'You have exceeded a secondary rate limit. Please wait a few minutes before you try again.' },
};

describe.each(FORGES)('%s', (kind) => {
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
