import type { ProviderFact } from '../../core/log/facts.ts';
import {
  claimsOn,
  contest,
  createdAsOf,
  formerPlaybooksOf,
  inheritedBaseline,
  jointProtection,
  type MutableModel,
  type Owned,
  originOf,
  startFold,
  withClaims,
  withFormerKeys,
  withOwnProtection,
  withoutClaim,
  withoutMakers,
} from '../../core/log/fold.ts';
import { newestStackRows } from '../../core/log/stack-rows.ts';
import type { LogState, Mark } from '../event-log.ts';
import type { InspectableLog } from '../history.ts';
import { NO_MARK } from './fold-log.ts';

/** Presents several logs as one. Ownership, outputs and history come from all of them, the rest from the writable one. */
export function combineLogs(writable: InspectableLog, others: readonly InspectableLog[]): InspectableLog {
  if (others.length === 0) return writable;
  const readAll = async (read: (log: InspectableLog) => Promise<LogState>): Promise<LogState> => {
    const [own, ...further] = await Promise.all([read(writable), ...others.map(read)]);
    const states = [...further, own];
    const diagnostics = states.flatMap((state) => state.diagnostics);
    const targets = [...new Set(states.flatMap((state) => state.targets))].sort();
    const stackRows = newestStackRows(states.flatMap((state) => state.stackRows));
    return { ...own, ...combineModels(states), stackRows, targets, diagnostics };
  };
  return {
    url: writable.url,
    writable: writable.writable,
    read: (target, follower) => readAll((log) => log.read(target, log === writable ? follower : undefined)),
    readAt: (target, at) => readAll((log) => log.readAt(target, at)),
    history: async (onRow, wants, warn) => {
      for (const log of [...others, writable]) await log.history(onRow, wants, warn);
    },
    verify: () => writable.verify(),
    lock: (stacks, timeoutMs, run) => writable.lock(stacks, timeoutMs, run),
    isLocked: async () => (await Promise.all([writable, ...others].map((log) => log.isLocked?.()))).includes(true),
    isStoredIn: async (resource) =>
      (await Promise.all([writable, ...others].map((log) => log.isStoredIn?.(resource)))).includes(true),
    append: (context, rows) => writable.append(context, rows),
    head: () => writable.head(),
  };
}

type MarkedModel = Pick<LogState, 'model' | 'marks'>;

/** The state of one URN, according to one log or several together. */
interface Statement {
  readonly owned: Owned | undefined;
  readonly tombstone: ProviderFact | undefined;
  readonly mark: Mark;
}

/** For a store without marks: its statement replaces older ones. */
const UNTIMED: Mark = { ...NO_MARK, asserted: true };

/** Merges the ownership of several logs, URN by URN. The newer statement wins; without times, the later log does. */
export function combineModels(logs: readonly MarkedModel[]): Required<MarkedModel> {
  const protection = combineProtection(logs);
  const { model } = startFold();
  const marks = new Map<string, Mark>();
  for (const [urn, { owned, tombstone, mark }] of combineStatements(logs)) {
    if (owned !== undefined) model.owned.set(urn, owned.sharing ? owned : { ...owned, protect: undefined });
    else if (tombstone !== undefined) model.tombstones.set(urn, tombstone);
    marks.set(urn, { ...mark, protectedAt: protection.get(urn)?.at ?? mark.protectedAt });
  }
  for (const [urn, { isProtected }] of protection) model.protection.set(urn, isProtected);
  protectJointly(model);
  return { model, marks };
}

function combineStatements(logs: readonly MarkedModel[]): ReadonlyMap<string, Statement> {
  const statements = new Map<string, Statement>();
  for (const [urn, next] of logs.flatMap(statementsOf)) {
    const known = statements.get(urn);
    if (known === undefined) statements.set(urn, next);
    else if (isNewer(known.mark.decidedAt, next.mark.decidedAt)) statements.set(urn, compose(next, known));
    else statements.set(urn, compose(known, next));
  }
  return statements;
}

function statementsOf({ model, marks }: MarkedModel): (readonly [urn: string, Statement])[] {
  const { owned, tombstones } = model;
  return [...new Set([...owned.keys(), ...tombstones.keys()])].map((urn) => {
    const entry = owned.get(urn);
    const mark = marks?.get(urn) ?? UNTIMED;
    return [urn, { owned: entry && withOwnProtection(entry, model), tombstone: tombstones.get(urn), mark }];
  });
}

/** The protection of a shared resource follows from all its claims, not from the newest one. */
function protectJointly(model: MutableModel): void {
  for (const owned of [...model.owned.values()].filter(({ sharing }) => sharing?.isStated)) {
    const protect = jointProtection(claimsOn(owned));
    if (protect === undefined) model.protection.delete(owned.urn);
    else model.protection.set(owned.urn, protect);
  }
}

function isNewer(at: number | null, than: number | null): boolean {
  return at !== null && than !== null && at > than;
}

/** The result of folding the newer log's facts after the older log's. */
function compose(older: Statement, newer: Statement): Statement {
  const mark = composeMarks(older.mark, newer.mark);
  if (older.owned === undefined || endsClaimOf(older.owned.stack, newer.mark)) return { ...newer, mark };
  const { ownedSince, decidedAt } = older.mark;
  const standing = newer.mark.left.reduce<Owned | undefined>(
    (one, left) => one && withoutClaim(one, left),
    newer.mark.remade ? withoutMakers(older.owned) : older.owned,
  );
  if (newer.owned === undefined)
    return { owned: standing, tombstone: newer.tombstone, mark: { ...mark, ownedSince, decidedAt } };
  const claim = newer.owned.sharing?.isStated ? sharing(newer.owned, standing) : inheriting(newer.owned, older.owned);
  const joined = standing === undefined ? claim : withClaims(standing, claim, newer.owned.origin !== null);
  const owned = withFormerKeys(joined, older.owned);
  return { ...newer, owned, mark: owned.stack === older.owned.stack ? { ...mark, ownedSince } : mark };
}

function composeMarks(older: Mark, newer: Mark): Mark {
  const union = (first: readonly string[], second: readonly string[]) => [...new Set([...first, ...second])];
  const standing = older.claims.filter(
    (stack) => !endsClaimOf(stack, newer) && !newer.left.some((one) => one.stack === stack),
  );
  return {
    ...newer,
    ...contest({ claims: union(standing, newer.claims), contested: union(older.contested, newer.contested) }),
    asserted: older.asserted || newer.asserted,
    ended: older.ended || newer.ended,
    remade: older.remade || newer.remade,
    left: [...older.left, ...newer.left],
    forgottenBy: older.asserted || older.ended ? older.forgottenBy : union(older.forgottenBy, newer.forgottenBy),
  };
}

/** An older log's claim stands unless the newer log ended ownership, or that same stack forgot the resource. */
function endsClaimOf(stack: string, newer: Mark): boolean {
  return newer.ended || newer.forgottenBy.includes(stack);
}

/** A shared claim inherits only from its own stack's claim in the older log. */
function sharing(newer: Owned, older: Owned | undefined): Owned {
  const own = claimsOn(older).find(({ stack }) => stack === newer.stack);
  if (own === undefined) return { ...newer, resourceId: newer.resourceId ?? older?.resourceId ?? null };
  const origin = originOf(newer) === 'found' ? originOf(own) : newer.origin;
  return { ...inheriting(newer, own), origin, protect: newer.protect ?? own.protect };
}

function inheriting(newer: Owned, older: Owned): Owned {
  return {
    ...newer,
    resourceId: newer.resourceId ?? older.resourceId,
    origin: newer.origin ?? older.origin,
    began: newer.began === 'said' ? 'said' : older.began,
    credential: newer.credential ?? older.credential,
    formerPlaybooks: formerPlaybooksOf(newer, older),
    baselineBeforeAdoption: newer.baselineBeforeAdoption ?? inheritedBaseline(newer, older),
    createdAs: newer.createdAs ?? (newer.origin === 'adopted' ? createdAsOf(older) : older.createdAs),
  };
}

/** The newest `protect` value of each URN. Sorted by time if every value has one, else in the order of the logs. */
function combineProtection(logs: readonly MarkedModel[]) {
  const newest = new Map<string, { readonly isProtected: boolean | undefined; readonly at: number | null }>();
  const record = (urn: string, isProtected: boolean | undefined, at: number | null): void => {
    if (isNewer(newest.get(urn)?.at ?? null, at)) return;
    newest.delete(urn);
    newest.set(urn, { isProtected, at });
  };
  for (const { model, marks = new Map<string, Mark>() } of logs) {
    // A renamed resource inherits the protection that an older log records for its old URN.
    const inherited = [...marks].flatMap(([urn, { protectedLike, decidedAt }]) => {
      const [isProtected] = protectedLike.flatMap((name) => newest.get(name)?.isProtected ?? []);
      return isProtected === undefined ? [] : [{ urn, isProtected, decidedAt }];
    });
    for (const [urn, isProtected] of model.protection) record(urn, isProtected, marks.get(urn)?.protectedAt ?? null);
    for (const { urn, isProtected, decidedAt } of inherited) record(urn, isProtected, decidedAt);
  }
  if ([...newest.values()].some(({ at }) => at === null)) return newest;
  return new Map([...newest].sort(([, a], [, b]) => Number(a.at) - Number(b.at)));
}
