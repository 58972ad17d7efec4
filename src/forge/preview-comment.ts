// One comment on a pull request shows its preview. It carries no digest: nothing is applied from it.
import type { Forge } from './forge.ts';

const MARKER = '<!-- infra preview -->';

export async function previewComment(forge: Forge, pullRequest: number) {
  return (await forge.ownComments(pullRequest)).find((one) => one.body.startsWith(MARKER));
}

/** With `onlyUpdate`, a pull request that never had a preview gets no comment. */
export async function publishPreview(forge: Forge, pullRequest: number, markdown: string, { onlyUpdate = false } = {}) {
  const body = `${MARKER}\n\n${markdown.trim()}`;
  const comment = await previewComment(forge, pullRequest);
  if (comment !== undefined) await forge.editComment(pullRequest, comment.id, body);
  else if (!onlyUpdate) await forge.addComment(pullRequest, body);
}
