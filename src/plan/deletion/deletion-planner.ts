// The one planner of deletions. `destroy`, `--prune`, a clean-up, a delete step, a replacement and a rollback only
// choose its candidates. The rules that keep a candidate are in ownership/protection/retention.ts.
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { type Phrase, phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import { isGone, type ReadOwned, type Remaining, retainedUnlessGone } from '../../ownership/already-deleted.ts';
import { CascadingDeletes } from '../../ownership/cascading-deletes.ts';
import { leftToOthersNote, underEachUrn } from '../../ownership/claims.ts';
import type { ResourceKey } from '../../ownership/identity/resource-index.ts';
import type { Candidate, Container, Deletion, Related } from '../../ownership/protection/deletion-candidates.ts';
import { waives } from '../../ownership/protection/deletion-waivers.ts';
import { keepsClaim, staysEnabled } from '../../ownership/protection/enabled-apis.ts';
import { appliedProtect } from '../../ownership/protection/protection.ts';
import type { Reason } from '../../ownership/protection/retention-reason.ts';
import { Containment } from '../../ownership/uses/containment.ts';
import type { Advising } from '../advice/place-edits.ts';
import type { IntendedVerdict, PreparedStep } from '../prepare/link-steps.ts';
import { whatStaysPublic } from './kept-public-access.ts';
import { orderDeletes } from './order.ts';

export type Outcome =
  | { readonly kind: 'delete' }
  /** The resource needs no request, because the delete of `container` deletes it too. */
  | { readonly kind: 'within'; readonly container: string }
  /** With `onlyEndsClaim`, the resource would not be deleted without that reason either. */
  | { readonly kind: 'keep'; readonly reason: Reason; readonly onlyEndsClaim?: boolean }
  /** The resource stays, and the stack gives up its `claims` on it. */
  | { readonly kind: 'release'; readonly why: Phrase; readonly claims: readonly Owned[] }
  /** A rule would keep the resource, but a read has shown that it no longer exists. */
  | { readonly kind: 'gone' };

export interface DeletionPlan {
  /** The outcome of each candidate, by its name. A kept candidate follows the one for whose sake it is kept. */
  readonly outcomes: ReadonlyMap<string, Outcome>;
  readonly gone: ReadonlySet<ResourceKey>;
  /** The first of these containers that takes along a resource of that type, although the stack has no claim on it. */
  cascadingDeleteAmong(
    containers: readonly Container[],
    type: Pick<Owned, 'provider' | 'resourceType'>,
  ): string | undefined;
  /** Gives the candidates' delete steps, whose addresses are their names, the order that the log asks for. */
  order(steps: readonly PreparedStep[]): readonly PreparedStep[];
  staysPublic(catalogues: Catalogues, context: Advising): readonly Diagnostic[];
}

/**
 * Decides for each candidate whether it is deleted, goes with its container, is kept or is released. `read` is asked
 * for those that would be kept, because a resource that is gone keeps nothing.
 */
export async function planDeletions(deletion: Deletion, read?: ReadOwned): Promise<DeletionPlan> {
  const { declared = [], updated } = deletion.staying ?? {};
  const updates = declared.filter(({ urn }) => updated?.has(urn));
  const containment = new Containment(deletion.ownership, new Set(deletion.leaving?.keys()), updates);
  const related = { ...deletion, containment };
  // A way that waives these uses plans each delete alone, and a plan may have thousands.
  if (!waives(deletion.way, 'everyUse')) await enterCandidates(deletion, read);
  const remaining = await retainedUnlessGone(related, read);
  const cascades = new CascadingDeletes(deletion, remaining);
  const keyOf = ({ owned }: Candidate) => deletion.ownership.keyOf(owned.urn);
  const rank = new Map([...remaining.retained.keys()].map((key, index) => [key, index]));
  const rankOf = (candidate: Candidate) => rank.get(keyOf(candidate)) ?? rank.size;
  const candidates = deletion.candidates.toSorted((one, other) => rankOf(one) - rankOf(other));
  const outcomes = new Map(candidates.map((one) => [one.name, outcomeOf(one, related, remaining, cascades)]));
  // A report must not call an API enabled that somebody has disabled. A clean-up would write a step that disables it.
  const enabled = candidates.filter(({ name }) => deletion.way !== 'clean-up' && isLeftEnabled(outcomes.get(name)));
  await Promise.all(
    enabled.map(async ({ name, owned }) => {
      if (isGone({ owned, seen: (await read?.(owned)) ?? null })) outcomes.set(name, { kind: 'gone' });
    }),
  );
  return {
    outcomes,
    gone: remaining.gone,
    cascadingDeleteAmong: (containers, type) => cascades.among(containers, type),
    order: (steps) => orderDeletes(steps, related),
    staysPublic: (catalogues, context) => whatStaysPublic(catalogues, context, deletion, outcomes),
  };
}

/** Adds the candidates to the graph, with the names that only a read shows, such as a URL. */
export async function enterCandidates(
  { ownership, graph, candidates }: Pick<Deletion, 'ownership' | 'graph' | 'candidates'>,
  read?: ReadOwned,
): Promise<void> {
  graph.addCandidates(candidates.map(({ owned }) => owned));
  const hasUnreadNames = ({ owned, isForeign, whyUndeletable }: Candidate) =>
    !isForeign &&
    !whyUndeletable &&
    graph.asRead(owned) === owned &&
    ownership.catalogueOf(owned.urn)?.uses.hasLiveNames(owned.resourceType);
  if (read !== undefined)
    await Promise.all(
      candidates.filter(hasUnreadNames).map(async ({ owned }) => graph.addRead(owned, await read(owned))),
    );
}

function outcomeOf(candidate: Candidate, deletion: Related, remaining: Remaining, cascades: CascadingDeletes): Outcome {
  const { ownership, found } = deletion;
  const { owned, isLeft } = candidate;
  const key = ownership.keyOf(owned.urn);
  const reason = remaining.retained.get(key);
  if (reason?.kind === 'shared')
    return { kind: 'release', why: reason.why, claims: isLeft ? [] : underEachUrn(ownership, owned) };
  const onlyEndsClaim = staysEnabled(deletion, candidate);
  const release = (why: Phrase): Outcome => ({ kind: 'release', why, claims: underEachUrn(ownership, owned) });
  if (reason !== undefined) {
    if (onlyEndsClaim && !keepsClaim(deletion, candidate, remaining.retained)) return release(ENABLED);
    if (found === 'release' && !isMade(owned) && !appliedProtect(ownership, owned.urn)) return release(FOUND);
    return { kind: 'keep', reason, ...(onlyEndsClaim && { onlyEndsClaim }) };
  }

  if (remaining.gone.has(key)) return { kind: 'gone' };
  const container = cascades.holderOf(candidate) ?? cascades.of(candidate);
  if (container !== undefined) return { kind: 'within', container };
  // A clean-up that deletes a project has a step for each of its APIs, or their claims would outlast it.
  return onlyEndsClaim && cascades.ofProject(candidate) === undefined ? release(ENABLED) : { kind: 'delete' };
}

const ENABLED = phrase('stays_enabled');

export function isLeftEnabled(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'release' && outcome.why === ENABLED;
}

const FOUND = phrase('verbatim', 'one that the stack found, and did not make');

/** The verdict of a candidate's step. Null for a resource that the planner reads, and then deletes. */
export function verdictOf(outcome: Exclude<Outcome, { kind: 'keep' }>): IntendedVerdict | null {
  if (outcome.kind !== 'release') return outcome.kind === 'delete' ? null : outcome;
  const note = isLeftEnabled(outcome) ? NOT_DISABLED : leftToOthersNote(phraseSentence(outcome.why));
  return { kind: 'shared', claims: outcome.claims, note };
}

const NOT_DISABLED = diagnostic(
  'API_NOT_DISABLED',
  'Other services may need it. Only a step that says so disables it.',
  {
    inReport: { isRoutine: true },
  },
);

/** The verdict of a destroy on a declared API that the stack does not own: it needs no request, and no claim ends. */
export const API_LEFT_ALONE: IntendedVerdict = { kind: 'shared', claims: [], note: NOT_DISABLED };
