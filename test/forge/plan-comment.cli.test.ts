import { describe, expect, test } from 'vitest';
import { FORGES } from '../support/ci/forge.ts';
import { ended, openPull } from '../support/ci/pull.ts';

describe.each(FORGES)('%s', (kind) => {
  test('each name has one comment, which is found beyond the first page and updated in place', async () => {
    const { forge, pull, ci, change } = await openPull(kind);
    for (let count = 0; count < 120; count++) forge.post(pull.comments, 'Looks good', 'bo');
    await ci('plan --name prod-eu');
    await ci('plan --name prod');
    change();
    pull.head = forge.commit();
    await ci('plan --name prod');
    expect(pull.comments.slice(120).map(({ body }) => /topics\/(\w+)/.exec(body)?.[1])).toEqual(['first', 'second']);
    expect(await ci('apply --name prod', forge.merge(pull))).toMatchObject({ code: 0 });
  });

  test('a late job leaves the comment of a newer commit or a merged pull request alone', async () => {
    const { forge, pull, ci, change } = await openPull(kind);
    await ci('plan');
    const before = structuredClone(pull.comments);
    change();
    await ci('plan', { name: 'pull_request', pull: { ...pull, head: forge.commit() } });
    forge.merge(pull);
    expect(await ci('plan')).toMatchObject(ended(0, 'stays as it is'));
    expect(pull.comments).toEqual(before);
  });

  test('a comment has its counts in the heading, and its digest only in the last line', async () => {
    const { pull, ci } = await openPull(kind);
    await ci('plan');
    const body = pull.comments[0]?.body ?? '';
    expect(body).toMatch(/^### Plan of stack prod .*: 2 to create$/m);
    expect(body.match(/^.*([0-9a-f]{64}|exactly).*$/gm)).toEqual([body.split('\n').at(-1)]);
    expect(body).toMatch(/\n\nMerging commit `\w+` applies the digest `[0-9a-f]{64}`\.$/);
  });

  type Spoil = (opened: Awaited<ReturnType<typeof openPull>>) => unknown;
  test.each<[string, Spoil, string]>([
    ['the merge differs from the review', ({ change }) => change(), 'DIGEST_STALE'],
    [
      'the last commit was not planned',
      ({ pull, forge }) => Object.assign(pull, { head: forge.commit() }),
      'last commit',
    ],
    ['the last plan failed', ({ ci }) => ci('plan -- missing.yaml'), 'no live plan'],
    [
      'a person wrote the comment',
      ({ forge, pull }) => forge.post(pull.comments, pull.comments.pop()?.body, 'bo'),
      'no live plan',
    ],
  ])('apply refuses when %s', async (_case, spoil, said) => {
    const opened = await openPull(kind);
    await opened.ci('plan');
    await spoil(opened);
    expect(await opened.ci('apply', opened.forge.merge(opened.pull))).toMatchObject(ended(5, said));
  });
});
