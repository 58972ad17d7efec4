// A stack's comment on a pull request shows its plan, and carries the digest and the marks from the review to the apply.

import { steadyBackoff } from '../core/backoff.ts';
import { DiagnosticError, diagnostic, diagnosticsOf, failure, shortList } from '../core/diagnostics.ts';
import { Marks, type PlannedWork } from '../core/documents/approval.ts';
import { otherReleaseText, type PlannedBy, uncoveredText } from '../core/documents/stale-digest.ts';
import type { Clock, Comment, Forge, MergedPullRequest } from './forge.ts';

export interface ShownPlan {
  readonly markdown: string;
  /** Null if the plan failed or was not live. */
  readonly digest: string | null;
  /** The release of infra that made the digest. */
  readonly release?: string;
  /** The stacks that the digest does not cover. */
  readonly deferred?: readonly string[];
  /** Empty if an untracked file forbids them. Null if no stack was planned. */
  readonly marks?: string | null;
}

/** These lines are the last ones, so no text of a playbook can stand in for them. Reviewers see all but the first. */
const FOOTER =
  /(?:(?:\n<!-- infra marks: ([\w+/]*) -->\n)?\nPlanned by infra `([\w.+-]+)`\.\s*)?\nMerging commit `([0-9a-f]+)` applies the digest `([0-9a-f]{64})`\.\s*$/;

/** GitHub refuses a comment of more than 65,536 characters. */
const MOST_BYTES = 65_500;
const NO_ROOM =
  'This plan is so large that its job applies it only whole. Let earlier merges be applied before its last plan.';

interface Review {
  readonly digest: string;
  readonly head: string;
  readonly plannedBy: PlannedBy;
  /** Null if the comment has no line for them. It then approves exactly its digest. */
  readonly marks: Marks | null;
}

/** A forge indexes a merge late, so it is asked again for a commit's pull request. */
const INDEX_RETRIES = 4;
const INDEX_BACKOFF = { firstMs: 1000, longestMs: 8000 };
const NEW_REVIEW = 'open a pull request from a branch of this repository, and merge it once its plan is reviewed';

function footerOf(head: string, { digest, release, marks }: ShownPlan): string {
  if (digest === null) return `Commit \`${head}\` has no plan that can be applied.`;
  const hidden = marks == null ? '' : `<!-- infra marks: ${marks} -->\n\n`;
  return `${hidden}Planned by infra \`${release}\`.\n\nMerging commit \`${head}\` applies the digest \`${digest}\`.`;
}

/** Null if the comment has no plan that can be applied. */
function reviewIn(comment: Comment | undefined): Review | null {
  const [, marks, plannedBy = null, head = '', digest] = FOOTER.exec(comment?.body ?? '') ?? [];
  return digest === undefined
    ? null
    : { digest, head, plannedBy, marks: marks === undefined ? null : new Marks(digest, marks) };
}

function markerOf(name: string): string {
  return `<!-- infra plan: ${name} -->`;
}

async function findComment(forge: Forge, pullRequest: number, name: string): Promise<Comment | undefined> {
  return (await forge.ownComments(pullRequest)).find(({ body }) => body.startsWith(markerOf(name)));
}

/** Returns a sentence that says what it did. */
export async function publishPlan(forge: Forge, name: string, plan: ShownPlan): Promise<string> {
  const { markdown, deferred = [] } = plan;
  if (forge.pullRequest === null) return 'This job has no pull request to comment on.';
  const { number, head } = forge.pullRequest;
  if ((await forge.openHead(number)) !== head)
    return `Pull request ${number} is closed or has a newer commit, so its comment stays as it is.`;
  const later = `**Merging does not apply \`${deferred.join('`, `')}\`.** That takes another pull request after this apply.`;
  const shown = [markerOf(name), markdown.trim(), ...(deferred.length > 0 ? [later] : [])];
  const marked = [...shown, footerOf(head, plan)].join('\n\n');
  const hasRoom = !plan.marks || Buffer.byteLength(marked) <= MOST_BYTES;
  const body = hasRoom ? marked : [...shown, NO_ROOM, footerOf(head, { ...plan, marks: null })].join('\n\n');
  const comment = await findComment(forge, number, name);
  if (comment === undefined) await forge.addComment(number, body);
  else await forge.editComment(number, comment.id, body);
  return `The plan is in a comment on pull request ${number}.`;
}

/** Stops a merge whose apply would be refused. Throws DiagnosticError (DIGEST_STALE). */
export async function requireSameInQueue(
  forge: Forge,
  name: string,
  plan: ShownPlan,
  work?: PlannedWork,
): Promise<void> {
  if (forge.queued === null) return;
  const review = reviewIn(await findComment(forge, forge.queued, name));
  if (review === null) return;
  const { digest, marks, plannedBy } = review;
  const repeatsWrite = marks !== null && work !== undefined && marks.recordedSince(work).length > 0;
  if (digest === plan.digest && !repeatsWrite) return;
  const uncovered = marks && work && 'files' in work ? marks.uncovered(work, work.files) : undefined;
  if (uncovered === null) return;
  const differs = `In the merge queue, the plan of ${name} is not the one on pull request ${forge.queued}.`;
  const causes = [
    otherReleaseText(plannedBy, plan.release ?? ''),
    differs,
    uncovered && uncoveredText(uncovered, shortList),
  ];
  const detail = causes.filter(Boolean).join(' ');
  throw failure(
    'DIGEST_STALE',
    detail,
    'once the earlier merges are applied, update the branch and review its new plan',
  );
}

/** The plan that the comment showed when its pull request was merged. Throws DiagnosticError (CONFIRM_REQUIRED). */
export async function reviewOfMerge(forge: Forge, name: string, clock: Clock): Promise<Review> {
  const merged = await waitForMerge(forge, clock);
  const comment = await findComment(forge, merged.number, name);
  const review = reviewIn(comment);
  if (comment === undefined || review === null)
    throw notReviewed(`Pull request ${merged.number} has no live plan of ${name}.`);
  if (review.head !== merged.head)
    throw notReviewed(`The plan on pull request ${merged.number} is not of its last commit.`);
  await requireUnedited(forge, merged, comment);
  return review;
}

/** When the merged pull request got its last plan, in milliseconds. Null if the forge does not tell. */
export async function reviewedAt(forge: Forge, name: string): Promise<number | null> {
  try {
    const merged = await forge.mergedPullRequest();
    return (merged && (await findComment(forge, merged.number, name))?.updatedAt) ?? null;
  } catch (error) {
    diagnosticsOf(error);
    return null;
  }
}

async function waitForMerge(forge: Forge, clock: Clock): Promise<MergedPullRequest> {
  let merged = await forge.mergedPullRequest();
  for (let retry = 0; merged === null && retry < INDEX_RETRIES; retry += 1) {
    const seconds = steadyBackoff(retry, INDEX_BACKOFF) / 1000;
    await clock.wait(seconds, 'GitHub or GitLab knows no merged pull request for this commit yet');
    merged = await forge.mergedPullRequest();
  }
  if (merged !== null) return merged;
  const retry = 'if it was merged just now, run the job again';
  throw notReviewed('This commit is not the merge of a pull request, as far as GitHub or GitLab knows.', retry);
}

async function requireUnedited(forge: Forge, { number, mergedAt }: MergedPullRequest, comment: Comment): Promise<void> {
  if (comment.updatedAt <= mergedAt) return;
  const writtenAt = await forge.writtenAt(number, comment);
  if (writtenAt !== null && writtenAt <= mergedAt) return;
  const changed = `The plan on pull request ${number} changed after the merge`;
  if (writtenAt !== null) throw notReviewed(`${changed}.`);
  const retry = 'if nobody edited it, add a reaction to it and run the job again';
  throw notReviewed(`${changed}, and GitLab does not tell whether by an edit, a reply or a reaction.`, retry);
}

function notReviewed(why: string, retry?: string) {
  const hint = retry === undefined ? NEW_REVIEW : `${retry}; otherwise ${NEW_REVIEW}`;
  return new DiagnosticError([diagnostic('CONFIRM_REQUIRED', `${why} Nothing was applied.`, { hint, retry })]);
}
