// The one place that offers `unprotect`. It plans the deletion again as if the entries were there, and offers only those
// that would get their resources deleted. The report joins them into one block.

import type { PlainProtection, UnprotectOffer } from '../../core/steps/hold-reasons.ts';
import { keeperIn, phrase } from '../../core/steps/reason-phrases.ts';
import { once } from '../../core/values/value.ts';
import type { ReadOwned } from '../../ownership/already-deleted.ts';
import type { Candidate, Deletion } from '../../ownership/protection/deletion-candidates.ts';
import { isProtected, type Level, levelOf, protectionOf, takesWord } from '../../ownership/protection/protection.ts';
import type { Reason } from '../../ownership/protection/retention-reason.ts';
import { enclosing } from '../../ownership/uses/containment.ts';
import { goesOnlyIfEmpty } from '../advice/past-protection.ts';
import type { Planning } from '../context.ts';
import { playbookOf } from '../declared/undeclared-resources.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { type DeletionPlan, type Outcome, planDeletions } from './deletion-planner.ts';
import { mayBeRenamed, nameToCheck } from './rename-suggestions.ts';

/** The deletion as it would be with entries for the `listed` resources. */
type Trial = DeletionPlan & { readonly listed: ReadonlySet<Candidate> };

/**
 * Like `planDeletions`. The reason of each kept resource also says what `unprotect` would do for it. `planned` has the
 * playbook's own steps, if the deletes follow them.
 */
export async function planWithOffers(
  context: Planning,
  deletion: Deletion,
  reader: ReadOwned,
  planned: readonly StepRun[] = [],
): Promise<DeletionPlan> {
  const read = once(reader);
  const plan = await planDeletions(deletion, read);
  const isKept = ({ name }: Candidate, { outcomes }: DeletionPlan) => outcomes.get(name)?.kind === 'keep';
  const kept = deletion.candidates.filter((one) => isKept(one, plan));
  const eligible = new Set(kept.filter((one) => mayBeListed(context, deletion, one)));
  const doubts = new Map(kept.map((one) => [one, nameToCheck(context, one.owned, planned)]));

  const blocked = planned.filter(({ kind, change }) => kind === 'ensure' && change === 'blocked');
  const withEntries = async (listed: ReadonlySet<Candidate>): Promise<Trial> => {
    if (listed.size === 0) return { ...plan, listed };
    const candidates = deletion.candidates.map((one) => (listed.has(one) ? asListed(deletion, one, blocked) : one));
    return { ...(await planDeletions({ ...deletion, candidates }, read)), listed };
  };
  // A resource that stays anyway gets no entry. It is then protected again, and may keep further ones.
  const narrowed = async (trial: Trial, mayList = (_: Candidate) => true): Promise<Trial> => {
    const useful = new Set([...trial.listed].filter((one) => mayList(one) && !isKept(one, trial)));
    return useful.size === trial.listed.size ? trial : narrowed(await withEntries(useful));
  };
  const withAll = await withEntries(eligible);
  const possible = await narrowed(withAll);
  const printed = await narrowed(possible, (one) => doubts.get(one) === undefined);

  const prospectOf = (one: Candidate): Reason['withConsent'] => {
    if (printed.listed.has(one)) return { kind: 'offered', offer: offerFor(context, one) };
    if (!isKept(one, printed)) return { kind: 'follows' };
    if (possible.listed.has(one)) return { kind: 'withheld', offer: offerFor(context, one) };
    if (!isKept(one, possible)) return { kind: 'follows_withheld' };
    const anyway = eligible.has(one) ? withAll.outcomes.get(one.name) : undefined;
    return anyway?.kind === 'keep' ? { kind: 'stays', reason: anyway.reason } : undefined;
  };
  const outcomes = new Map<string, Outcome>(plan.outcomes);
  for (const one of kept) {
    const outcome = outcomes.get(one.name);
    if (outcome?.kind !== 'keep') continue;
    const reason = { ...outcome.reason, withConsent: prospectOf(one), nameToCheck: doubts.get(one) };
    outcomes.set(one.name, { ...outcome, reason });
  }
  return { ...plan, outcomes };
}

/**
 * The candidate as if `unprotect` listed it. It stays all the same inside a data store whose step is blocked, because
 * that step's remedy may be a new store.
 */
function asListed({ ownership }: Deletion, candidate: Candidate, blocked: readonly StepRun[]): Candidate {
  const stores = enclosing(ownership, candidate.owned).filter((outer) => ownership.hasTrait(outer, 'holdsData'));
  const stuck = blocked.find((run) => stores.some(({ urn }) => urn === run.urn));
  const lasting = candidate.whyUndeletable?.key === 'leftover' ? undefined : candidate.whyUndeletable;
  const whyUndeletable = lasting ?? (stuck && phrase('successor_blocked', stuck.address));
  return { ...candidate, isListed: true, whyUndeletable };
}

/** Whether the plan may offer an entry of `unprotect` for the candidate. */
function mayBeListed(context: Planning, { way, ownership, live }: Deletion, candidate: Candidate): boolean {
  const { owned, step, isListed, isForeign, isOfNoetl: passesLoose, needsConsent } = candidate;
  // A destroy from the log reads no playbook.
  if (isListed || isForeign || context.prepared.playbook.isFromLog) return false;
  // A mistyped name must not be one pasted block away from the loss of a database.
  const mayBeTypo = step === undefined && mayBeRenamed(context, owned);
  if (mayBeTypo && ownership.hasTrait(owned, 'isDatabaseOrSecret')) return false;
  const known = { live: live?.get(ownership.keyOf(owned.urn)), step, passesLoose, needsConsent };
  const protection = protectionOf(ownership, owned, known);
  return (isProtected(protection) || candidate.guardedParent !== undefined) && takesWord(protection, way, 'unprotect');
}

function offerFor({ prepared }: Planning, { owned }: Candidate): UnprotectOffer {
  const { path, unprotect = [] } = playbookOf(prepared, owned);
  return { urn: owned.urn, file: path, hasKey: unprotect.length > 0 };
}

/** The parts of a kept resource's hold from which a report words its protection, and the block of `unprotect`. */
export function offerIn(reason: Reason, context: Planning, item: PreparedStep) {
  const { withConsent } = reason;
  const mustBeEmpty = goesOnlyIfEmpty(context.ownership, item);
  const takesContents = !mustBeEmpty && context.ownership.hasTrait(item.spec, 'mustBeEmpty');
  const hasMoreToTell = takesContents || item.held !== null || context.prepared.playbook.isFromLog;
  const protection = hasMoreToTell ? undefined : plainProtection(reason);
  return { protection, ...(withConsent?.kind === 'offered' && { unprotect: { ...withConsent.offer, mustBeEmpty } }) };
}

const PROTECTED_BY: Readonly<Record<Level, PlainProtection['by']>> = {
  cloud: 'cloud',
  applied: 'word',
  written: 'word',
  data: 'data',
  key: 'kind',
  hierarchy: 'kind',
};

/** The resource's protection, if a report can name it in a word. Undefined if only its own warning can. */
function plainProtection(reason: Reason): PlainProtection | undefined {
  const { kind, protection, obstacle, further = [], nameToCheck, withConsent } = reason;
  const level = kind === 'protected' && protection ? levelOf(protection) : null;
  const isOwnGuard = typeof obstacle === 'object' && obstacle.sort === 'guard' && obstacle.isManaged;
  if (level === null || (obstacle && !isOwnGuard) || further.length > 0 || nameToCheck) return undefined;
  const by = PROTECTED_BY[level];
  if (withConsent === undefined || withConsent.kind === 'offered') return { by };
  const alsoKeptBy = withConsent.kind === 'stays' ? keeperIn(withConsent.reason.why) : undefined;
  return alsoKeptBy === undefined ? undefined : { by, alsoKeptBy };
}
