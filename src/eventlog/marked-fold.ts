import type { ProviderFact } from '../core/facts.ts';
import {
  assertsOwnership,
  type Claims,
  endsOwnership,
  foldClaims,
  NO_CLAIMS,
  type OwnershipModel,
  startFold,
} from '../core/fold.ts';

/** Times and claims of a URN in one log. Merging several logs needs them. */
export interface Mark extends Claims {
  /** When the current owner took it, in milliseconds. Null if unowned or unknown. */
  readonly ownedSince: number | null;
  /** The time of the fact that decides the URN's owner, in milliseconds. Null if unknown. */
  readonly decidedAt: number | null;
  /** When `protect` was last recorded. */
  readonly protectedAt: number | null;
  /** Whether a fact of this log gave the URN an owner. */
  readonly asserted: boolean;
  /** Whether ownership ended in this log, which overrides older logs. */
  readonly ended: boolean;
  /** Stacks that forgot the resource before this log knew an owner. An older log may name one of them as the owner. */
  readonly forgottenBy: readonly string[];
  /** Former URNs. The resource inherits the protection of the first one that an older log knows. */
  readonly protectedLike: readonly string[];
}

export type Marks = ReadonlyMap<string, Mark>;

export interface MarkedModel {
  readonly model: OwnershipModel;
  readonly marks: Marks;
}

export interface MarkedFold extends MarkedModel {
  /** Times are RFC 3339. `firstAt` is the time of the earliest skipped fact that this one replaces. */
  add(fact: ProviderFact, recordedAt: string | null, firstAt?: string | null): void;
}

const NO_MARK: Mark = {
  ownedSince: null,
  decidedAt: null,
  protectedAt: null,
  asserted: false,
  ended: false,
  forgottenBy: [],
  protectedLike: [],
  ...NO_CLAIMS,
};

/** Folds facts in log order. `from` is copied, not changed. */
export function startMarkedFold(from?: MarkedModel): MarkedFold {
  const { model, add: fold } = startFold(from?.model);
  const marks = new Map<string, Mark>(from?.marks);
  const add = (fact: ProviderFact, recordedAt: string | null, firstAt = recordedAt): void => {
    if (fact.outcome === 'planned') return;
    const before = marks.get(fact.urn) ?? NO_MARK;
    const owner = model.owned.get(fact.urn)?.stack;
    const isVoid = forgetsAnother(owner, fact);
    fold(fact);
    const at = timeOf(recordedAt);
    const since = owner === fact.stack ? before.ownedSince : timeOf(firstAt);
    const { claims, contested } = foldClaims(before, fact);
    const decided = { ...(isVoid ? before : decide(before, fact, at, since)), claims, contested };
    marks.set(fact.urn, markProtection(decided, fact, at, { model, marks }));
  };
  return { model, marks, add };
}

/** Milliseconds since the epoch, or null for an invalid time. */
export function timeOf(recordedAt: string | null): number | null {
  const time = recordedAt === null ? Number.NaN : Date.parse(recordedAt);
  return Number.isNaN(time) ? null : time;
}

function forgetsAnother(owner: string | undefined, fact: ProviderFact): boolean {
  return endsOwnership(fact) && fact.forgotten === true && owner !== undefined && owner !== fact.stack;
}

function decide(before: Mark, fact: ProviderFact, at: number | null, since: number | null): Mark {
  if (assertsOwnership(fact)) return { ...before, ownedSince: since, decidedAt: at, asserted: true };
  if (!endsOwnership(fact)) return before;
  const mark = { ...before, ownedSince: null, decidedAt: at };
  if (before.asserted || before.ended || fact.forgotten !== true) return { ...mark, ended: true };
  return { ...mark, forgottenBy: [...new Set([...before.forgottenBy, fact.stack])] };
}

function markProtection(mark: Mark, fact: ProviderFact, at: number | null, { model, marks }: MarkedModel): Mark {
  if (fact.protect !== undefined) return { ...mark, protectedAt: at, protectedLike: [] };
  const from = fact.renamed_from;
  if (from === undefined || !assertsOwnership(fact)) return mark;
  const like = marks.get(from)?.protectedLike ?? [];
  if (model.protection.has(from)) return { ...mark, protectedAt: at, protectedLike: like };
  return { ...mark, protectedLike: [...new Set([...like, from, ...mark.protectedLike])] };
}
