// What the real forges do that a plain reading of their APIs does not suggest.
import { describe, expect, test } from 'vitest';
import { FORGES } from '../support/ci/forge.ts';
import { ended, openPull } from '../support/ci/pull.ts';

const APPLIED = ended(0, '2 created');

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
    Object.assign(forge.lag, { byCommit: 8, latest: 8 });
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
});

test('a merge request that GitLab rebases as it merges is applied', async () => {
  const { forge, pull, ci } = await openPull('gitlab');
  await ci('plan');
  expect(await ci('apply', forge.merge(pull, true, forge.commit()))).toMatchObject(APPLIED);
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
