import type { ProviderFact } from '../core/facts.ts';
import { type Claims, contest, NO_CLAIMS, type Owned, type OwnershipModel } from '../core/fold.ts';
import type { LogState } from './event-log.ts';
import type { InspectableLog } from './history.ts';
import type { Mark, MarkedModel, Marks } from './marked-fold.ts';

/** Presents several logs as one. Ownership and history come from all of them, everything else from the writable one. */
export function combineLogs(writable: InspectableLog, others: readonly InspectableLog[]): InspectableLog {
  if (others.length === 0) return writable;
  const readAll = async (read: (log: InspectableLog) => Promise<LogState>): Promise<LogState> => {
    const [own, ...further] = await Promise.all([read(writable), ...others.map(read)]);
    return combined(own, further);
  };
  return {
    url: writable.url,
    writable: writable.writable,
    read: (target) => readAll((log) => log.read(target)),
    readAt: (target, at) => readAll((log) => log.readAt(target, at)),
    history: async (onRow, wants, warn) => {
      for (const log of [...others, writable]) await log.history(onRow, wants, warn);
    },
    verify: () => writable.verify(),
    lock: (stacks, timeoutMs) => writable.lock(stacks, timeoutMs),
    append: (context, rows) => writable.append(context, rows),
    head: () => writable.head(),
  };
}

function combined(own: LogState, others: readonly LogState[]): LogState {
  const { model, marks } = combineModels([...others, own]);
  const diagnostics = [...others, own].flatMap((state) => state.diagnostics);
  const targets = [...new Set([...others, own].flatMap((state) => state.targets))].sort();
  return { ...own, model, marks, targets, diagnostics };
}

/** A log's ownership; without marks nothing is known about its times. */
export interface ModelOfLog {
  readonly model: OwnershipModel;
  readonly marks?: Marks;
}

/** What one log, or several together, say about a URN. */
interface Statement {
  readonly owned: Owned | null;
  readonly tombstone: ProviderFact | null;
  readonly mark: Mark;
}

/** For a store without marks: its statement replaces older ones. */
const UNKNOWN: Mark = {
  ownedSince: null,
  decidedAt: null,
  protectedAt: null,
  asserted: true,
  ended: false,
  forgottenBy: [],
  protectedLike: [],
  ...NO_CLAIMS,
};

/** Merges the ownership of several logs, URN by URN. The newer statement wins; without times, the later log does. */
export function combineModels(logs: readonly ModelOfLog[]): MarkedModel {
  const statements = new Map<string, Statement>();
  const protection = startProtection();
  for (const log of logs) {
    for (const urn of new Set([...log.model.owned.keys(), ...log.model.tombstones.keys()])) {
      const statement = statementOf(log, urn);
      const before = statements.get(urn);
      statements.set(urn, before === undefined ? statement : inOrder(before, statement));
    }
    protection.add(log);
  }
  return { model: modelOf(statements, inTime(protection)), marks: marksOf(statements, protection.times) };
}

function statementOf({ model, marks }: ModelOfLog, urn: string): Statement {
  const owned = model.owned.get(urn) ?? null;
  return { owned, tombstone: model.tombstones.get(urn) ?? null, mark: marks?.get(urn) ?? UNKNOWN };
}

/** `given` comes from the log that is later in the list. */
function inOrder(first: Statement, given: Statement): Statement {
  return isNewer(first.mark.decidedAt, given.mark.decidedAt) ? compose(given, first) : compose(first, given);
}

function isNewer(at: number | null, than: number | null): boolean {
  return at !== null && than !== null && at > than;
}

/** The result of folding the newer log's facts after the older log's. */
function compose(older: Statement, newer: Statement): Statement {
  const asserted = older.mark.asserted || newer.mark.asserted;
  const ended = older.mark.ended || newer.mark.ended;
  const forgottenBy = older.mark.asserted ? older.mark.forgottenBy : bothOf(older.mark, newer.mark);
  const mark = { ...newer.mark, ...claimsOf(older.mark, newer.mark), asserted, ended, forgottenBy };
  if (ownerRemains(older, newer)) {
    const { ownedSince, decidedAt } = older.mark;
    if (newer.owned === null) return { ...older, mark: { ...mark, ownedSince, decidedAt } };
    const owned = inheriting(newer.owned, older.owned);
    return { ...newer, owned, mark: owned.stack === older.owned.stack ? { ...mark, ownedSince } : mark };
  }
  return { ...newer, mark };
}

/** The older log's claims remain unless the newer log ended them. */
function claimsOf(older: Mark, newer: Mark): Claims {
  const kept = newer.ended ? [] : older.claims.filter((stack) => !newer.forgottenBy.includes(stack));
  const claims = [...new Set([...kept, ...newer.claims])];
  return contest({ claims, contested: [...new Set([...older.contested, ...newer.contested])] });
}

function bothOf(older: Mark, newer: Mark): readonly string[] {
  return older.ended ? older.forgottenBy : [...new Set([...older.forgottenBy, ...newer.forgottenBy])];
}

/** The older owner remains unless the newer log ended ownership, or that same stack forgot the resource. */
function ownerRemains(older: Statement, newer: Statement): older is Statement & { readonly owned: Owned } {
  return older.owned !== null && !newer.mark.ended && !newer.mark.forgottenBy.includes(older.owned.stack);
}

function inheriting(newer: Owned, older: Owned): Owned {
  return {
    ...newer,
    resourceId: newer.resourceId ?? older.resourceId,
    origin: newer.origin ?? older.origin,
    began: newer.began === 'said' ? 'said' : older.began,
    credential: newer.credential ?? older.credential,
  };
}

/** Tracks the newest `protect` value of each URN. Protection outlives ownership. */
function startProtection() {
  const said = new Map<string, boolean>();
  const times = new Map<string, number | null>();
  const say = (urn: string, isProtected: boolean, at: number | null): void => {
    if (said.has(urn) && isNewer(times.get(urn) ?? null, at)) return;
    said.delete(urn);
    said.set(urn, isProtected);
    times.set(urn, at);
  };
  const add = ({ model, marks = new Map() }: ModelOfLog): void => {
    const inherited = inheritedProtection(marks, said);
    for (const [urn, isProtected] of model.protection) say(urn, isProtected, marks.get(urn)?.protectedAt ?? null);
    for (const [urn, isProtected] of inherited) say(urn, isProtected, marks.get(urn)?.decidedAt ?? null);
  };
  return { add, said, times };
}

/** Sorts by time if every entry has one; otherwise keeps the order of the logs. */
function inTime({ said, times }: ReturnType<typeof startProtection>): ReadonlyMap<string, boolean> {
  const timed = [...said].map(([urn, statement]) => ({ urn, statement, at: times.get(urn) ?? null }));
  if (timed.some(({ at }) => at === null)) return said;
  return new Map(timed.sort((a, b) => Number(a.at) - Number(b.at)).map(({ urn, statement }) => [urn, statement]));
}

/** A renamed resource inherits the protection that an older log records for its old URN. */
function inheritedProtection(marks: Marks, said: ReadonlyMap<string, boolean>): ReadonlyMap<string, boolean> {
  const inherited = new Map<string, boolean>();
  for (const [urn, { protectedLike }] of marks) {
    const isProtected = said.get(protectedLike.find((name) => said.has(name)) ?? '');
    if (isProtected !== undefined) inherited.set(urn, isProtected);
  }
  return inherited;
}

function modelOf(statements: ReadonlyMap<string, Statement>, protection: ReadonlyMap<string, boolean>): OwnershipModel {
  const owned = new Map<string, Owned>();
  const tombstones = new Map<string, ProviderFact>();
  for (const [urn, statement] of statements) {
    if (statement.owned !== null) owned.set(urn, statement.owned);
    else if (statement.tombstone !== null) tombstones.set(urn, statement.tombstone);
  }
  return { owned, tombstones, protection };
}

function marksOf(statements: ReadonlyMap<string, Statement>, times: ReadonlyMap<string, number | null>): Marks {
  return new Map(
    [...statements].map(([urn, { mark }]) => [urn, { ...mark, protectedAt: times.get(urn) ?? mark.protectedAt }]),
  );
}
