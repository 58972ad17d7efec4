import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import {
  assertsOwnership,
  endsOneClaim,
  endsOwnership,
  foldClaims,
  foldFact,
  type MutableModel,
  NO_CLAIMS,
  resetsProtection,
  startFold,
} from '../../core/log/fold.ts';
import { keyOfStackRow, type StackRow } from '../../core/log/stack-rows.ts';
import type { LoggedApply, LogState, Mark } from '../event-log.ts';
import { migrateFact } from '../migrations/migrate.ts';
import type { Line, LinePlace, LogFile } from '../rows/lines.ts';
import { type Entry, type ScannedFact, scanFact } from '../rows/parse-own-rows.ts';
import { type ReadOptions, RowReader } from '../rows/read-log.ts';
import { RowOrder, type SequenceState, sortRows, timeOf } from '../rows/row-order.ts';
import { LastApplies } from './last-applies.ts';
import { startOpenIntents } from './open-intents.ts';

export interface FoldOptions extends ReadOptions {
  /** Rows of other targets are left out. */
  readonly target: string;
  /** Later rows are left out. A row without a time is as old as the row before it. */
  readonly until?: Date | undefined;
}

/** A fold of a log's first lines, from which a later read can go on. */
export interface Checkpoint extends Pick<LogState, 'openIntents' | 'stackRows' | 'targets'> {
  readonly place: LinePlace;
  readonly sequence: SequenceState;
  readonly model: MutableModel;
  readonly marks: Map<string, Mark>;
  readonly lastApplies: readonly LoggedApply[];
  /** Whether every row carries a seal. */
  readonly sealed: boolean;
  /** Unknown fields in other tools' facts, as `<resource type>.<key>`, sorted. */
  readonly dropped: readonly string[];
}

export type FoldContents = Omit<Checkpoint, 'place' | 'sequence'>;

/** Streams a log into a fold, changing the maps of `from`. Throws DiagnosticError (LOG_INVALID) on a broken line. */
export async function foldFile(
  file: LogFile,
  options: FoldOptions,
  from?: Checkpoint,
): Promise<{ readonly state: LogState; readonly checkpoint?: Checkpoint }> {
  const reader = new RowReader(file, options);
  const fold = new LogFold(options, from);
  const order = new RowOrder(from?.sequence);
  const end = await reader.each((line) => {
    // Only parsing finds the broken lines that --skip-invalid has to count.
    const fact = options.skipInvalid ? null : scanFact(line);
    if (fact === null) {
      for (const { entry } of reader.parse(line)) if (order.admits(entry.sequence, entry.key)) fold.add(entry);
    } else if (order.admits(fact.sequence, fact.key)) fold.defer(fact, line, reader);
  }, from?.place);
  if (!order.isSorted) return { state: await foldSorted(file, options) };
  const warnings = reader.diagnostics();
  const state = fold.finish(file.path, warnings);
  // A checkpoint must end after a whole line, and would hide the warnings from the next read.
  if (end?.offset !== file.size || warnings.length > 0) return { state };
  return { state, checkpoint: { place: end, sequence: order.state, ...fold.contents() } };
}

/** For rows out of order, as after a merge. This is the only reader that holds every row in memory. */
async function foldSorted(file: LogFile, options: FoldOptions): Promise<LogState> {
  const entries: Entry[] = [];
  const reader = new RowReader(file, options);
  await reader.each((line) => {
    for (const { entry } of reader.parse(line)) entries.push(entry);
  });
  const fold = new LogFold(options);
  for (const entry of sortRows(entries, (row) => row)) fold.add(entry);
  return fold.finish(file.path, reader.diagnostics());
}

/** The position of an unparsed fact. A later fact replaces it only with the same stack and at least its fields. */
interface Deferred {
  readonly reader: RowReader;
  readonly stack: string;
  /** The time of the earliest fact that this one replaced. */
  readonly firstAt: number | null;
  fields: number;
  number: number;
  offset: number;
  length: number;
}

/** Takes rows in log order. Its memory grows with resources and open intents, not with the log. */
export class LogFold {
  readonly #options: FoldOptions;
  readonly #facts: ReturnType<typeof startMarkedFold>;
  readonly #intents: ReturnType<typeof startOpenIntents>;
  readonly #applies: LastApplies;
  readonly #targets: Set<string>;
  readonly #dropped: Set<string>;
  readonly #deferred = new Map<string, Deferred>();
  readonly #stackRows: Map<string, StackRow>;
  #sealed: boolean;
  #isInTime = true;
  #untimedRows = 0;

  constructor(options: FoldOptions, from?: FoldContents) {
    this.#options = options;
    this.#facts = startMarkedFold(from?.model, from?.marks);
    this.#intents = startOpenIntents(from?.openIntents);
    this.#applies = new LastApplies(from?.lastApplies);
    this.#targets = new Set(from?.targets);
    this.#dropped = new Set(from?.dropped);
    this.#stackRows = new Map(from?.stackRows.map((row) => [keyOfStackRow(row), row]));
    this.#sealed = from?.sealed ?? true;
  }

  add({ item, sequence, target, isSealed, recordedAt, version }: Entry): void {
    this.#sealed &&= isSealed;
    if (!this.#admits(target, recordedAt)) return;
    if (item.kind === 'outcome') this.#intents.outcome(item.outcome);
    if (item.kind === 'intent' && sequence !== null) {
      const fact = migrateFact(item.intent.provider_fact, version);
      const intent = fact === item.intent.provider_fact ? item.intent : { ...item.intent, provider_fact: fact };
      this.#intents.intent(sequence, intent, this.#options.target, timeOf(recordedAt));
    }
    if (item.kind === 'stack') this.#stackRows.set(keyOfStackRow(item.row), item.row);
    if (item.kind !== 'fact') return;
    for (const key of item.dropped ?? []) this.#dropped.add(`${item.fact.resource_type}.${key}`);
    this.#intents.fact(item.fact.urn);
    if (target !== null) this.#applies.add(item.fact, item.fact.verb === 'delete', recordedAt);
    this.#parseDeferred(item.fact.urn);
    this.#facts.add(migrateFact(item.fact, version, this.#facts.model.owned.get(item.fact.urn)), recordedAt);
  }

  /** Postpones parsing a fact, because a later fact of its URN may replace it. */
  defer(fact: ScannedFact, line: Line, reader: RowReader): void {
    const { target, recordedAt, urn, stack, fields } = fact;
    if (!this.#admits(target, recordedAt)) return;
    this.#intents.fact(urn);
    this.#applies.add(fact, false, recordedAt);
    let row = this.#deferred.get(urn);
    if (row === undefined || (row.fields & ~fields) !== 0 || row.stack !== stack) {
      this.#parseDeferred(urn);
      row = {
        reader,
        stack: detachedCopy(stack),
        firstAt: timeOf(recordedAt),
        fields,
        number: 0,
        offset: 0,
        length: 0,
      };
      this.#deferred.set(detachedCopy(urn), row);
    }
    // Changed in place: a lasting allocation per row would dominate the time of a long log.
    row.fields = fields;
    row.number = line.number;
    row.offset = line.offset;
    row.length = line.end - line.start;
  }

  /** Call it after the last row. A store that has a head and digests adds them to the result. */
  finish(log: string, warnings: readonly Diagnostic[] = []): LogState {
    for (const urn of this.#deferred.keys()) this.#parseDeferred(urn);
    const { sealed: _sealed, dropped, ...folded } = this.contents();
    const diagnostics = [...warnings];
    const untimed = `${this.#untimedRows} rows of ${log} have no recorded_at; each was taken to be as old as the row before it.`;
    if (this.#untimedRows > 0) diagnostics.push(diagnostic('LOG_INVALID', untimed, { severity: 'note' }));
    if (dropped.length > 0)
      diagnostics.push(diagnostic('FOREIGN_KEYS', `infra ignores these fields in ${log}: ${shortList(dropped)}.`));
    return { ...folded, factsOf: async () => [], head: null, diagnostics };
  }

  contents(): FoldContents {
    const { model, marks } = this.#facts;
    const targets = [...this.#targets].sort();
    const dropped = [...this.#dropped].sort();
    const [openIntents, stackRows] = [this.#intents.list(), [...this.#stackRows.values()]];
    const lastApplies = this.#applies.list();
    return { model, marks, openIntents, stackRows, lastApplies, targets, sealed: this.#sealed, dropped };
  }

  /** Whether the row belongs in this fold. It also records the row's target, and counts rows without a time. */
  #admits(rowTarget: string | null, recordedAt: string | null): boolean {
    const { target, until } = this.#options;
    if (until !== undefined) {
      const at = timeOf(recordedAt);
      if (at !== null) this.#isInTime = at <= until.getTime();
      if (!this.#isInTime) return false;
      if (at === null) this.#untimedRows += 1;
    }
    if (rowTarget === null) return true;
    const isWanted = rowTarget === target;
    // The two are equal, but V8 would have to hash each row's copy again.
    this.#targets.add(isWanted ? target : rowTarget);
    return isWanted;
  }

  #parseDeferred(urn: string): void {
    const row = this.#deferred.get(urn);
    if (row === undefined) return;
    this.#deferred.delete(urn);
    const entry = row.reader.reread(row.number, row.offset, row.length);
    if (entry?.item.kind !== 'fact') throw new TypeError('a deferred row is a fact');
    this.#facts.add(migrateFact(entry.item.fact, entry.version), entry.recordedAt, row.firstAt);
  }
}

/** V8 keeps a whole string alive for any slice of it. */
function detachedCopy(text: string): string {
  return Buffer.from(text, 'utf8').toString('utf8');
}

export const NO_MARK: Mark = {
  ownedSince: null,
  decidedAt: null,
  protectedAt: null,
  asserted: false,
  ended: false,
  remade: false,
  forgottenBy: [],
  left: [],
  protectedLike: [],
  ...NO_CLAIMS,
};

/** Changed in place, because a long log has a fact in every other row. */
type DraftMark = { -readonly [Key in keyof Mark]: Mark[Key] };

function markAsserted(mark: DraftMark, at: number | null, ownedSince: number | null): void {
  mark.ownedSince = ownedSince;
  mark.decidedAt = at;
  mark.asserted = true;
}

function markEnded(mark: DraftMark, { forgotten, stack }: ProviderFact, at: number | null): void {
  mark.ownedSince = null;
  mark.decidedAt = at;
  // Forgetting a resource whose owner this log never knew ends only that stack's claim in older logs.
  mark.ended ||= mark.asserted || forgotten !== true;
  if (!mark.ended) mark.forgottenBy = [...new Set([...mark.forgottenBy, stack])];
}

/** The stack gives up its claim, and the resource stays. */
function leavesResource(fact: ProviderFact): boolean {
  return endsOwnership(fact) && (fact.forgotten === true || fact.shared === true);
}

function markLeft(mark: DraftMark, { stack, origin = 'found', shared = false }: ProviderFact): void {
  mark.left = [...mark.left.filter((earlier) => earlier.stack !== stack), { stack, origin, shared }];
}

/** Folds facts into `model`, and keeps each URN's mark up to date. */
export function startMarkedFold(model = startFold().model, marks = new Map<string, Mark>()) {
  /** `firstAt` is the time of the earliest skipped fact that this one replaces. */
  const add = (fact: ProviderFact, recordedAt: string | null, firstAt = timeOf(recordedAt)): void => {
    if (fact.outcome === 'planned') return;
    const at = timeOf(recordedAt);
    const before = model.owned.get(fact.urn);
    foldFact(model, fact);
    const known = marks.get(fact.urn) ?? NO_MARK;
    const mark = { ...known, ...foldClaims(known, fact) };
    mark.remade ||= fact.remade === true;
    const isOfOwner = before?.stack === fact.stack;
    if (assertsOwnership(fact)) markAsserted(mark, at, isOfOwner ? mark.ownedSince : firstAt);
    else if (endsOwnership(fact) && !endsOneClaim(fact, before)) markEnded(mark, fact, at);
    if (leavesResource(fact)) {
      markLeft(mark, fact);
      if (isOfOwner) mark.ownedSince = model.owned.has(fact.urn) ? at : null;
    }
    marks.set(fact.urn, withProtection(mark, fact, at));
  };
  const withProtection = (mark: Mark, fact: ProviderFact, at: number | null): Mark => {
    if (fact.protect !== undefined || resetsProtection(fact)) return { ...mark, protectedAt: at, protectedLike: [] };
    const from = fact.renamed_from;
    if (from === undefined || !assertsOwnership(fact)) return mark;
    const like = marks.get(from)?.protectedLike ?? [];
    if (model.protection.has(from)) return { ...mark, protectedAt: at, protectedLike: like };
    return { ...mark, protectedLike: [...new Set([...like, from, ...mark.protectedLike])] };
  };
  return { model, marks, add };
}
