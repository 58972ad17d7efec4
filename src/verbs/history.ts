// `infra history`: groups the log's rows by the run that wrote them.

import { distinctBy } from '../core/distinct.ts';
import type { PastChange, PastRun } from '../core/documents/reports.ts';
import { type ChangedField, claimKey, earlierClaimKey, FactChanges, hasValues } from '../core/log/fact-changes.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { type JobRun, jobThatHas } from '../core/log/job-notes.ts';
import { commitIn, type RunCommit } from '../core/log/run-commit.ts';
import { isUrn } from '../core/steps/address.ts';
import { type Json, once } from '../core/values/value.ts';
import type { IntentBody, OutcomeBody } from '../eventlog/event-log.ts';
import {
  type HasHistory,
  type HistoryRow,
  type NewestFirstReader,
  readNewestFirst,
  type Warn,
} from '../eventlog/history.ts';
import type { RowHead } from '../eventlog/rows/row-head.ts';
import { sortByRank, timeOf } from '../eventlog/rows/row-order.ts';

/** Null does not narrow the history. The times are in milliseconds, and both are included. */
export interface HistoryRequest {
  readonly stack: string | null;
  readonly since: number | null;
  readonly until: number | null;
  readonly limit: number | null;
  /** Hides the secrets that only the caller knows. */
  hide(desired: Json): Json;
  readonly warn: Warn;
  /** Hears of the facts and requests that are read, newest first. */
  onFact?(fact: ProviderFact): void;
  readonly onSuccess?: ((success: JobRun) => void) | undefined;
}

/** The runs that changed something, or may have, newest first. */
export async function findRuns(logs: readonly HasHistory[], request: HistoryRequest): Promise<readonly PastRun[]> {
  const histories: (readonly PastRun[])[] = [];
  for (const log of logs) {
    const reader = await readNewestFirst(log, () => new RunReader(request), request.warn);
    histories.push(reader.runs().toReversed());
  }
  const runs = sortByRank(histories, ({ time }, before) => Math.max(before, timeOf(time) ?? before));
  // One log may be a copy of another.
  const distinct = distinctBy(runs, (run) => `${run.execution_id} ${run.time}`);
  return distinct.reverse().slice(0, request.limit ?? undefined);
}

/** Older rows still fill it in. */
type OpenChange = { -readonly [Key in keyof PastChange]: PastChange[Key] };

interface OpenRun extends Omit<PastRun, 'stacks' | 'outcome' | 'changes'> {
  /** Newest first. */
  readonly changes: OpenChange[];
  /** By claim, the change whose fact has been read, and whose intent not yet. */
  readonly recorded: Map<string, OpenChange>;
  /** By claim. An older delete of the same run makes such a create a replacement. */
  readonly created: Map<string, OpenChange>;
}

/** A change that waits for the resource's earlier values, or for its former step. */
interface Undiffed {
  readonly change: OpenChange;
  readonly target: string | null;
  readonly isReplacement?: true;
}

class RunReader implements NewestFirstReader {
  readonly #request: HistoryRequest;
  /** By execution id. Null: the run is not asked for. */
  readonly #runs = new Map<string, OpenRun | null>();
  /** The runs with more than refused requests. */
  readonly #listed = new Set<OpenRun>();
  /** By execution id, the runs that may have older rows. */
  readonly #incomplete = new Map<string, OpenRun>();
  /** By execution id and intent, the last outcome. What a later run found out belongs to that run. */
  readonly #outcomes = new Map<string, OutcomeBody>();
  /** By execution id. */
  readonly #commits = new Map<string, RunCommit>();
  /** By claim. */
  readonly #undiffed = new Map<string, Undiffed>();
  readonly #changesAt = once((_target: string | null) => new FactChanges((values) => this.#request.hide(values)));

  constructor(request: HistoryRequest) {
    this.#request = request;
  }

  wants(head: RowHead): boolean {
    const { stack } = this.#request;
    if (!this.#isPastLastRun(head.recordedAt)) return stack === null || (head.resource()?.stack ?? stack) === stack;
    if (this.#runs.get(head.executionId)) return true;
    const resource = this.#undiffed.size === 0 ? null : head.resource();
    return resource !== null && this.#undiffed.has(claimKey(resource));
  }

  add(row: HistoryRow): void {
    const { item } = row.entry;
    if (item.kind === 'fact') this.#request.onFact?.(item.fact);
    if (item.kind === 'intent') this.#request.onFact?.(item.intent.provider_fact);
    if (item.kind === 'fact' && this.#isOfStack(item.fact)) this.#addFact(row, item.fact);
    if (item.kind === 'intent' && this.#isOfStack(item.intent)) this.#addIntent(row, item.intent);
    if (item.kind === 'nothing') this.#addNote(row);
    if (item.kind === 'outcome') {
      const key = `${row.executionId} ${item.outcome.intent_sequence}`;
      this.#outcomes.getOrInsert(key, item.outcome);
    }
  }

  hasEnoughAfter(head: RowHead): boolean {
    const { limit } = this.#request;
    if (limit === null) return false;
    for (const [id, run] of this.#incomplete) if (precedes(head, id, run)) this.#incomplete.delete(id);
    return this.#listed.size >= limit && this.#incomplete.size === 0 && this.#undiffed.size === 0;
  }

  runs(): readonly PastRun[] {
    return [...this.#listed].map(({ recorded: _recorded, created: _created, changes, ...run }) => ({
      ...run,
      ...this.#commits.get(String(run.execution_id)),
      stacks: [...new Set(changes.map(({ stack }) => stack))].sort(),
      outcome: WORST_FIRST.find((outcome) => changes.some((change) => change.outcome === outcome)) ?? 'done',
      changes: changes.toReversed(),
    }));
  }

  #addNote({ json, executionId }: HistoryRow): void {
    const [commit, success] = [commitIn(json as Json), jobThatHas('succeeded', json as Json)];
    if (commit) this.#commits.set(String(executionId), commit);
    if (success) this.#request.onSuccess?.(success);
  }

  #addFact(row: HistoryRow, fact: ProviderFact): void {
    // The fact under the new name tells of a rename.
    if (fact.outcome === 'planned' || fact.renamed_to !== undefined) return;
    const { target } = row.entry;
    const diff = this.#changesAt(target).addOlder(fact);
    const newer = this.#undiffed.get(claimKey(fact));
    if (newer?.target === target) {
      this.#undiffed.delete(claimKey(fact));
      complete(newer, fact, diff?.fields());
    }
    const kind = changeOf(fact);
    const run = kind && this.#runOf(row, fact);
    if (kind === null || run === null) return;
    const change = this.#addChange(run, fact, { change: kind, outcome: 'done', code: null });
    run.recorded.set(claimKey(fact), change);
    const replacement = kind === 'delete' ? run.created.get(claimKey(fact)) : undefined;
    const needsOlder = fact.verb === 'delete' ? !hasValues(fact.desired) : !row.beginsClaim;
    if (replacement !== undefined)
      this.#undiffed.set(claimKey(fact), { change: replacement, target, isReplacement: true });
    else if (needsOlder || change.step === null) this.#undiffed.set(earlierClaimKey(fact), { change, target });
  }

  #addIntent(row: HistoryRow, { operation, repairs = [], provider_fact: fact }: IntentBody): void {
    const key = `${row.executionId} ${row.entry.sequence}`;
    const { status = 'uncertain', code = null } = this.#outcomes.get(key) ?? {};
    this.#outcomes.delete(key);
    const run = this.#runOf(row, fact);
    if (run === null) return;
    const request = { change: operation, outcome: OUTCOMES[status], code };
    const recorded = run.recorded.get(claimKey(fact));
    const isOfRequest = recorded !== undefined && (recorded.change === 'delete') === (operation === 'delete');
    if (isOfRequest) {
      recorded.change = operation;
      recorded.outcome = request.outcome;
      recorded.code = code;
      if (status === 'done')
        recorded.fields = withRepairs(
          recorded.fields,
          repairs.map((path) => ({ path })),
        );
      run.recorded.delete(claimKey(fact));
      if (operation === 'create') {
        this.#undiffed.delete(claimKey(fact));
        run.created.set(claimKey(fact), recorded);
      }
    } else if (status !== 'done') this.#addChange(run, fact, request);
  }

  #addChange(run: OpenRun, fact: ProviderFact, what: Pick<PastChange, 'change' | 'outcome' | 'code'>): OpenChange {
    const { urn, stack } = fact;
    const change = { urn, stack, step: stepOf(fact), ...what, fields: [] };
    run.changes.push(change);
    if (what.outcome !== 'failed') this.#listed.add(run);
    return change;
  }

  /** The run that wrote the row, if it is asked for. Its time is that of its last change, the first to be read. */
  #runOf({ entry, executionId, actor }: HistoryRow, fact: ProviderFact): OpenRun | null {
    const execution_id = executionId ?? fact.execution_id;
    const known = this.#runs.get(String(execution_id));
    if (known !== undefined) return known;
    const { recordedAt: time, target } = entry;
    if (this.#isPastLastRun(time)) return null;
    const { since, until } = this.#request;
    const at = timeOf(time);
    const isAskedFor = at === null ? since === null && until === null : until === null || at <= until;
    const run = {
      execution_id,
      time,
      actor,
      target,
      digest: fact.digest ?? null,
      changes: [],
      recorded: new Map(),
      created: new Map(),
    };
    this.#runs.set(String(execution_id), isAskedFor ? run : null);
    if (isAskedFor) this.#incomplete.set(String(execution_id), run);
    return isAskedFor ? run : null;
  }

  #isPastLastRun(time: string | null): boolean {
    const { limit, since } = this.#request;
    return (limit !== null && this.#listed.size >= limit) || (since !== null && (timeOf(time) ?? since) < since);
  }

  #isOfStack({ stack }: { readonly stack: string }): boolean {
    return (this.#request.stack ?? stack) === stack;
  }
}

/**
 * Whether a row shows that the run has no older change. Runs of different stacks interleave, and clocks differ. But a
 * run locks its stacks before its first write, so another run's request in one of them is from before its start.
 */
function precedes(head: RowHead, executionId: string, { changes }: OpenRun): boolean {
  if (head.executionId === executionId) return head.takesLease();
  if (head.type !== 'provider.intent') return false;
  // A hand-over ends the claim of a stack that the run has not locked.
  const locked = changes.find(({ change }) => change !== 'forget')?.stack;
  return locked !== undefined && head.resource()?.stack === locked;
}

/** Fills a change in from the resource's `older` fact. `edits` is undefined if that or the change deleted it. */
function complete({ change, isReplacement }: Undiffed, older: ProviderFact, edits?: readonly ChangedField[]): void {
  change.step ??= stepOf(older);
  if (edits === undefined) return;
  change.fields = withRepairs(edits, change.fields);
  if (change.change === 'create' && !isReplacement) change.change = 'update';
}

/** A field that was both edited and repaired is listed once, with its values. */
function withRepairs(edits: readonly ChangedField[], repairs: readonly ChangedField[]): readonly ChangedField[] {
  return [...edits, ...repairs.filter(({ path }) => !edits.some((edit) => edit.path === path))];
}

const WORST_FIRST = ['uncertain', 'failed'] as const;

const OUTCOMES: Readonly<Record<OutcomeBody['status'], PastChange['outcome']>> = {
  done: 'done',
  failed: 'failed',
  uncertain: 'uncertain',
  pending: 'uncertain',
  abandoned: 'uncertain',
};

/**
 * The change that a fact records. Null if it only records what was there. A write is a create until its intent or an
 * older fact says more.
 */
function changeOf({ outcome, forgotten }: ProviderFact): PastChange['change'] | null {
  if (forgotten === true) return 'forget';
  if (outcome === 'changed') return 'create';
  if (outcome === 'deleted') return 'delete';
  return outcome === 'adopted' ? 'adopt' : null;
}

/** The fact's step. Null for a prune, whose address is the URN. */
function stepOf({ step }: ProviderFact): string | null {
  return step === undefined || isUrn(step) ? null : step;
}
