import { expect, test } from 'vitest';
import type { Forge } from '../../src/forge/forge.ts';
import { publishPreview } from '../../src/forge/preview-comment.ts';

const MARKER = '<!-- infra preview -->';

/** The job's own comments on a pull request, after it has published a preview. */
async function published(before: readonly string[], onlyUpdate: boolean): Promise<readonly string[]> {
  const bodies = [...before];
  const forge: Pick<Forge, 'ownComments' | 'addComment' | 'editComment'> = {
    ownComments: async () => bodies.map((body, id) => ({ id, body, updatedAt: 0, nodeId: '' })),
    addComment: async (_, body) => void bodies.push(body),
    editComment: async (_, id, body) => void bodies.splice(id, 1, body),
  };
  await publishPreview(forge as Forge, 1, 'New.\n', { onlyUpdate });
  return bodies;
}

test('the first preview adds a comment, even beside one that quotes the marker', async () => {
  expect(await published([`A plan. ${MARKER}`], false)).toEqual([`A plan. ${MARKER}`, `${MARKER}\n\nNew.`]);
});

test.each([false, true])('a later one edits that comment (onlyUpdate: %s)', async (onlyUpdate) => {
  expect(await published(['A plan.', `${MARKER}\n\nOld.`], onlyUpdate)).toEqual(['A plan.', `${MARKER}\n\nNew.`]);
});

test('under onlyUpdate, a pull request that never had a preview gets no comment', async () => {
  expect(await published([], true)).toEqual([]);
});
