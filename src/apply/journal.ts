import { causeOf, type Diagnostic, DiagnosticError, failure } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { assertsOwnership } from '../core/log/fold.ts';
import { commitRow, type RunCommit } from '../core/log/run-commit.ts';
import type { StackRow } from '../core/log/stack-rows.ts';
import type { WriteChange } from '../core/steps/action-spec.ts';
import type {
  HeldLocks,
  IntentBody,
  LogRow,
  LogState,
  NoteBody,
  OpenIntent,
  OutcomeBody,
  RowBody,
  RowContext,
} from '../eventlog/event-log.ts';
import type { Ownership } from '../ownership/identity/resource-index.ts';
import type { EnginePorts, RunSettings } from '../plan/engine-ports.ts';
import { isCertain } from '../plan/intents/resolve-intent.ts';
import type { Prepared } from '../plan/prepare/prepare.ts';
import type { LoggedIntent, Settlement } from '../plan/step-run.ts';
import type { WriteResult } from '../providers/write-records.ts';
import { Races } from './concurrent-runs.ts';
import { StackRaces } from './stack-races.ts';

export type JournalPorts = Pick<EnginePorts, 'log' | 'clock' | 'randomHex' | 'emit'>;

export interface JournalRequest {
  readonly target: string;
  readonly settings: RunSettings;
  /** The digest that the user confirmed. Null for `exec` and `recover`, where no single digest covers the whole run. */
  readonly digest: string | null;
}

/** A write that is about to be sent. */
export interface Intent {
  readonly address: string;
  readonly operation: WriteChange;
  readonly nonce: string;
  /** The fact to record if the write succeeds. */
  readonly fact: ProviderFact;
  readonly restarts?: boolean;
  /** The URNs or cloud ids of other resources that the write deletes. */
  readonly alsoDeletes?: readonly string[];
  /** The paths of the fields whose drift the write overwrites. */
  readonly repairs?: readonly string[];
  /**
   * An earlier run's open intent for the same write. The append that logs this intent also closes that earlier intent.
   */
  readonly replaces?: OpenIntent | undefined;
}

/** The result of a write, with the facts to record. `sequence` is the position of the write's intent in the log. */
export interface Conclusion {
  readonly sequence: number;
  readonly result: WriteResult;
  readonly facts: readonly ProviderFact[];
  /** The write repeated a create that never got a response. That first create may still make the resource. */
  readonly isRepeat?: boolean;
}

/** Another run's row came first, so nothing was logged. `refusals` has the `STALE` error of each intent that lost, by its index. */
export class LostRace extends DiagnosticError {
  readonly refusals: ReadonlyMap<number, Diagnostic>;

  constructor(refusals: ReadonlyMap<number, Diagnostic>) {
    super([...refusals.values()]);
    this.refusals = refusals;
  }
}

export function requireWritable({ log }: JournalPorts, verb: string): void {
  if (!log.writable)
    throw failure('LOG_READ_ONLY', `${log.url} can only be read, and ${verb} must record what it does.`);
}

const STATUS = {
  done: 'done',
  noop: 'done',
  failed: 'failed',
  stale: 'failed',
  uncertain: 'uncertain',
  pending: 'pending',
} as const;

/**
 * The only writer of intents, outcomes and facts to the event log. Each method that writes makes one durable append, or
 * throws DiagnosticError. After `watch`, each append is conditional on the rows that other runs have added since `read`.
 */
export class Journal {
  /** The facts that this run has written. */
  readonly facts: ProviderFact[] = [];
  /** The error of the first append that failed. After it no write may be sent, because the log could not record it. */
  failure: Diagnostic | null = null;
  readonly executionId: number;
  readonly #ports: JournalPorts;
  readonly #request: JournalRequest;
  #lastNote: NoteBody | null = null;
  #commitSearch: Promise<void> | null = null;
  /** They go along with the next append. A run that logs nothing else does not log them. */
  readonly #notes: NoteBody[] = [];
  #hasAppended = false;
  #races: Races | null = null;
  #stackRaces: StackRaces | null = null;

  constructor(ports: JournalPorts, request: JournalRequest) {
    this.#ports = ports;
    this.#request = request;
    // The time in milliseconds and three random digits. The result stays below 2^53, so it is a safe integer.
    this.executionId = ports.clock.now() * 1000 + (Number.parseInt(ports.randomHex(4), 16) % 1000);
  }

  /** Locks the named stacks, verifies the log's hash chain, runs `work`, and then releases the locks. */
  async locked<T>(names: readonly string[], work: () => Promise<T>): Promise<T> {
    const { log } = this.#ports;
    const stacks = [...new Set(names)].sort();
    const { settings, digest } = this.#request;
    const locks = await log.lock(stacks, settings.lockTimeoutMs, {
      context: this.#context(),
      digest,
      stop: settings.stop,
    });
    try {
      if (stacks.length > 0) this.#ports.emit({ type: 'lock_acquired', stacks });
      await log.verify();
      return await work();
    } finally {
      await this.#release(locks);
    }
  }

  /** The note becomes the run's last row. If the log does not take it, the run still counts as done. */
  endWith(note: NoteBody): void {
    this.#lastNote = note;
  }

  /** The note goes along with the run's first rows. */
  beginWith(note: NoteBody): void {
    this.#notes.push(note);
  }

  /** Once it is known, the commit goes along with the next append. */
  noteCommit(found: Promise<RunCommit | null>): void {
    this.#commitSearch = found.then((commit) => {
      if (commit !== null) this.#notes.push(commitRow(commit));
    });
  }

  async #release(locks: HeldLocks): Promise<void> {
    if (this.#hasAppended) await this.#commitSearch;
    const notes = [...(this.#hasAppended ? this.#notes.splice(0) : []), this.#lastNote].filter((note) => note !== null);
    if (notes.length > 0 && locks.releaseWith !== undefined) return locks.releaseWith(notes);
    try {
      if (notes.length > 0) await this.#append(() => notes).catch(causeOf);
    } finally {
      await locks.release();
    }
  }

  /** Reads the log that the run plans from. Call `watch` before the first append. */
  read(): Promise<LogState> {
    const { target } = this.#request;
    return this.#ports.log.read(target, (row) => {
      if ((row.target ?? target) !== target) return;
      this.#races?.add(row);
      this.#stackRaces?.add(row);
    });
  }

  /** `log` is the result of `read`, and `ownership` tells which of its URNs are one resource. */
  watch(log: LogState, ownership: Ownership, prepared?: Prepared): void {
    this.#races = new Races(ownership, log.openIntents);
    if (prepared !== undefined) this.#stackRaces = new StackRaces(prepared);
  }

  /** Why the run may not report the resource as present, as far as it has seen the rows of other runs. */
  whyGoing(fact: () => ProviderFact): Diagnostic | null {
    return this.#races?.hasDeletes ? this.#races.whyNotClaimed(fact()) : null;
  }

  /** Returns the fact with this run's execution id and confirmed digest. */
  stamp(fact: ProviderFact): ProviderFact {
    const { digest } = this.#request;
    return { ...fact, execution_id: this.executionId, ...(digest === null ? {} : { digest }) };
  }

  /**
   * Logs the intents, which must happen before their requests are sent. Returns each with its sequence number. Throws
   * LostRace, and logs none of them, if another run has claimed what one deletes, or deletes what one claims.
   */
  async intend<T extends Intent>(intents: readonly T[]): Promise<readonly (T & LoggedIntent)[]> {
    if (intents.length === 0) return [];
    const replaced = intents.flatMap(({ replaces }) => (replaces === undefined ? [] : [closing(replaces, 'failed')]));
    const wanted = intents.map(intentRow);
    const refusals = new Map<number, Diagnostic>();
    const rows = await this.#append(() => {
      refusals.clear();
      for (const [index, row] of wanted.entries()) {
        const why = this.#races?.whyNotIntended(row) ?? this.#stackRaces?.whyNot(row.stack);
        if (why) refusals.set(index, why);
      }
      return refusals.size > 0 ? [] : [...wanted, ...replaced];
    });
    if (refusals.size > 0) throw new LostRace(refusals);
    return intents.map((intent, index) => {
      const row = rows[index];
      if (row === undefined) throw new TypeError(`the log returned no row for the intent of ${intent.address}`);
      return { ...intent, sequence: row.global_sequence };
    });
  }

  async conclude(conclusions: readonly Conclusion[]): Promise<void> {
    if (conclusions.length === 0) return;
    await this.#append(() => conclusions.flatMap((conclusion) => endingRows(outcomeRow(conclusion), conclusion.facts)));
  }

  /** Logs the name of the cloud's long-running operation before a write waits for it. The write's intent stays open. */
  async markPending({ sequence }: LoggedIntent, operation: string): Promise<void> {
    await this.#append(() => [
      { type: 'provider.outcome', intent_sequence: sequence, status: 'pending', code: null, operation_name: operation },
    ]);
  }

  /**
   * Records facts that needed no cloud write, given as one list for each step. Returns for each step null, or the
   * `STALE` error if another run's row came first. None of that step's facts is recorded then.
   */
  async record(steps: readonly (readonly ProviderFact[])[]): Promise<readonly (Diagnostic | null)[]> {
    const whyNotOne = (fact: ProviderFact) =>
      this.#races?.whyNotRecorded(fact) ?? (assertsOwnership(fact) ? this.#stackRaces?.whyNot(fact.stack) : null);
    const whyNot = (facts: readonly ProviderFact[]) => facts.flatMap((fact) => whyNotOne(fact) ?? [])[0] ?? null;
    let refusals: readonly (Diagnostic | null)[] = steps.map(() => null);
    if (steps.every(({ length }) => length === 0)) return refusals;
    await this.#append(() => {
      refusals = steps.map(whyNot);
      return steps.flatMap((facts, index) => (refusals[index] === null ? facts.map(factRow) : []));
    });
    return refusals;
  }

  /** Throws DiagnosticError, and logs none of the rows, if the run has lost a race for one of their stacks. */
  async recordStacks(rows: readonly StackRow[]): Promise<void> {
    let refusals: readonly Diagnostic[] = [];
    await this.#append(() => {
      refusals = rows.flatMap(({ stack }) => this.#stackRaces?.whyNot(stack) ?? []);
      return refusals.length > 0 ? [] : rows;
    });
    if (refusals.length > 0) throw new DiagnosticError(refusals.slice(0, 1));
  }

  /**
   * Closes the open intents of earlier runs whose outcome a read has made certain. The facts that this records keep the
   * earlier run's execution id and digest. It leaves an intent alone whose stack is running, or that another run has
   * dealt with since the read.
   */
  async resolveIntents(settlements: readonly Settlement[]): Promise<void> {
    const rowsOf = ({ open, verdict, facts }: Settlement) =>
      endingRows(closing(open, verdict === 'done' ? 'done' : 'failed'), facts);
    const certain = settlements.filter(isCertain);
    if (certain.length === 0) return;
    await this.#append(() =>
      certain.filter(({ open, facts }) => !this.#races?.isOvertaken(open, facts)).flatMap(rowsOf),
    );
  }

  /** Closes an earlier run's open intent as `abandoned`, at the user's request. `facts` change no claim's values. */
  async abandon(open: OpenIntent, facts: readonly ProviderFact[] = []): Promise<void> {
    await this.#append(() => [...facts.map(factRow), closing(open, 'abandoned')]);
  }

  #context(): RowContext {
    const { target, settings } = this.#request;
    return { execution_id: this.executionId, actor: settings.actor, infra: settings.version, target };
  }

  async #append(choose: () => readonly RowBody[]): Promise<readonly LogRow[]> {
    let rows: readonly RowBody[] = [];
    const notes = this.#notes.splice(0);
    const chooseNow = () => {
      const races = this.#races;
      rows = choose().map((row) =>
        row.type === 'provider.fact' && races !== null ? factRow(races.besideLaterClaims(row.provider_fact)) : row,
      );
      return rows.length === 0 ? rows : [...rows, ...notes];
    };
    const written = await this.#ports.log.append(this.#context(), chooseNow).catch((error: unknown) => {
      this.failure ??= causeOf(error);
      throw error;
    });
    if (rows.length > 0) this.#hasAppended = true;
    else this.#notes.unshift(...notes);
    for (const row of rows) {
      if (row.type !== 'provider.fact') continue;
      this.facts.push(row.provider_fact);
      this.#ports.emit({ type: 'fact', provider_fact: row.provider_fact });
    }
    return written;
  }
}

/** The name of the cloud's long-running operation, if the write ended while that operation may still be running. */
export function openOperation(result: WriteResult): string | null {
  if (result.kind === 'pending') return result.operation;
  return result.kind === 'uncertain' ? result.why.operation : null;
}

function intentRow({ address, operation, nonce, fact, restarts, alsoDeletes = [], repairs = [] }: Intent): IntentBody {
  const { urn, stack, digest = null } = fact;
  const request = { address, urn, stack, operation, operation_id: nonce, digest, ...(restarts && { restarts }) };
  return {
    type: 'provider.intent',
    ...request,
    ...(alsoDeletes.length > 0 && { also_deletes: alsoDeletes }),
    ...(repairs.length > 0 && { repairs }),
    provider_fact: fact,
  };
}

/**
 * The rows that end a write, in an order that is safe if a crash cuts the append short. `done` comes before its facts,
 * because readers keep the intent open until a fact follows. `failed` closes the intent by itself, so it comes after
 * the facts of a half-made resource.
 */
function endingRows(outcome: OutcomeBody, facts: readonly ProviderFact[]): readonly RowBody[] {
  const rows = facts.map(factRow);
  return outcome.status === 'failed' ? [...rows, outcome] : [outcome, ...rows];
}

/**
 * The log row for a write's outcome. If the repeat of a create without a response is refused or stale, the row says
 * `uncertain` and not `failed`: the first request may still succeed, so the intent stays open for the next run.
 */
function outcomeRow({ sequence, result, facts, isRepeat }: Conclusion): OutcomeBody {
  const isRefused = result.kind === 'failed' || result.kind === 'stale';
  const refusal = isRepeat && isRefused && facts.length === 0 ? result.why.code : undefined;
  const status = refusal === undefined ? STATUS[result.kind] : 'uncertain';
  const code = 'why' in result ? result.why.code : null;
  const answer = result.kind === 'uncertain' ? result.why.response?.answer : refusal;
  const ended = { status, code, operation_name: openOperation(result), ...(answer && { answer }) };
  return { type: 'provider.outcome', intent_sequence: sequence, ...ended };
}

/** The outcome row that closes an intent which an earlier run left open. */
function closing({ sequence, operationName }: OpenIntent, status: 'done' | 'failed' | 'abandoned'): OutcomeBody {
  const code = status === 'failed' ? 'NOT_APPLIED' : null;
  return { type: 'provider.outcome', intent_sequence: sequence, status, code, operation_name: operationName };
}

function factRow(fact: ProviderFact): RowBody {
  return { type: 'provider.fact', provider_fact: fact };
}
