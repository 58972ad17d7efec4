// A stack's comment on a pull request shows its plan, and carries the digest from the review to the apply.
import { failure } from '../core/diagnostics.ts';
import type { Forge, Post } from './forge.ts';

export interface ShownPlan {
  readonly markdown: string;
  /** Null if the plan failed or was not live. */
  readonly digest: string | null;
}

/** Reviewers see this line. It is the last one, so no text of a playbook can stand in for it. */
const FOOTER = /\nMerging commit `([0-9a-f]+)` applies the digest `([0-9a-f]{64})`\.\s*$/;

function footerOf(head: string, digest: string | null): string {
  if (digest === null) return `Commit \`${head}\` has no plan that can be applied.`;
  return `Merging commit \`${head}\` applies the digest \`${digest}\`.`;
}

function markerOf(name: string): string {
  return `<!-- infra plan: ${name} -->`;
}

async function findComment(forge: Forge, pullRequest: number, name: string): Promise<Post | undefined> {
  return (await forge.ownComments(pullRequest)).find(({ body }) => body.startsWith(markerOf(name)));
}

/** Returns a sentence that says what it did. */
export async function publishPlan(forge: Forge, name: string, { markdown, digest }: ShownPlan): Promise<string> {
  if (forge.pullRequest === null) return 'This job has no pull request to comment on.';
  const { number, head } = forge.pullRequest;
  if ((await forge.openHead(number)) !== head)
    return `Pull request ${number} is closed or has a newer commit, so its comment stays as it is.`;
  const body = [markerOf(name), markdown.trim(), footerOf(head, digest)].join('\n\n');
  const comment = await findComment(forge, number, name);
  if (comment === undefined) await forge.addComment(number, body);
  else await forge.editComment(number, comment.id, body);
  return `The plan is in a comment on pull request ${number}.`;
}

/** The digest that the comment showed when its pull request was merged. Throws DiagnosticError (CONFIRM_REQUIRED). */
export async function reviewedDigest(forge: Forge, name: string): Promise<string> {
  const merged = await forge.mergedPullRequest();
  if (merged === null) throw notReviewed('This commit is not the merge of a pull request.');
  const comment = await findComment(forge, merged.number, name);
  const [, head, digest] = FOOTER.exec(comment?.body ?? '') ?? [];
  if (comment === undefined || digest === undefined)
    throw notReviewed(`Pull request ${merged.number} has no live plan of ${name}.`);
  if (head !== merged.head) throw notReviewed(`The plan on pull request ${merged.number} is not of its last commit.`);
  const wasThereAtMerge = comment.updatedAt <= merged.mergedAt;
  if (!wasThereAtMerge) throw notReviewed(`The plan on pull request ${merged.number} changed after the merge.`);
  return digest;
}

function notReviewed(why: string) {
  const hint = 'open a pull request from a branch of this repository, and merge it once its plan is reviewed';
  return failure('CONFIRM_REQUIRED', `${why} Nothing was applied.`, hint);
}
