// The one planner of deletions. `destroy`, `--prune`, a clean-up, a delete step, a replacement and a rollback only
// choose its candidates. The rules that keep a candidate are in ownership/protection/retention.ts.
import type { Diagnostic } from '../../core/diagnostics.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { type Phrase, phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import { type ReadOwned, type Remaining, retainedUnlessGone } from '../../ownership/already-deleted.ts';
import { CascadingDeletes } from '../../ownership/cascading-deletes.ts';
import { leftToOthersNote, underEachUrn } from '../../ownership/claims.ts';
import type { ResourceKey } from '../../ownership/identity/resource-index.ts';
import type { Candidate, Container, Deletion } from '../../ownership/protection/deletion-candidates.ts';
import { waives } from '../../ownership/protection/deletion-waivers.ts';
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
  | { readonly kind: 'keep'; readonly reason: Reason }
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
  const outcomes = new Map(candidates.map((one) => [one.name, outcomeOf(one, deletion, remaining, cascades)]));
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

function outcomeOf(
  candidate: Candidate,
  deletion: Deletion,
  remaining: Remaining,
  cascades: CascadingDeletes,
): Outcome {
  const { ownership, found } = deletion;
  const { owned, isLeft } = candidate;
  const key = ownership.keyOf(owned.urn);
  const reason = remaining.retained.get(key);
  if (reason?.kind === 'shared')
    return { kind: 'release', why: reason.why, claims: isLeft ? [] : underEachUrn(ownership, owned) };
  if (reason !== undefined && found === 'release' && !isMade(owned) && !appliedProtect(ownership, owned.urn))
    return { kind: 'release', why: FOUND, claims: underEachUrn(ownership, owned) };
  if (reason !== undefined) return { kind: 'keep', reason };

  if (remaining.gone.has(key)) return { kind: 'gone' };
  const container = cascades.holderOf(candidate) ?? cascades.of(candidate);
  return container === undefined ? { kind: 'delete' } : { kind: 'within', container };
}

const FOUND = phrase('verbatim', 'one that the stack found, and did not make');

/** The verdict of a candidate's step. Null for a resource that the planner reads, and then deletes. */
export function verdictOf(outcome: Exclude<Outcome, { kind: 'keep' }>): IntendedVerdict | null {
  if (outcome.kind === 'release')
    return { kind: 'shared', claims: outcome.claims, note: leftToOthersNote(phraseSentence(outcome.why)) };
  return outcome.kind === 'delete' ? null : outcome;
}
