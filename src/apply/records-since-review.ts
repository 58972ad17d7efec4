// Tells the records that an apply job must expect from those that forbid its write. The digest can't: two merges may have
// the same one, and so may a person's apply.
import type { ProviderFact } from '../core/log/facts.ts';
import { type JobRun, jobThatHas } from '../core/log/job-notes.ts';
import { type Json, jsonEquals } from '../core/values/value.ts';
import type { HasHistory, HistoryRow } from '../eventlog/history.ts';
import type { Planning } from '../plan/context.ts';

/** A write whose resource has a newer record than its review had. */
export interface RecordedWrite {
  readonly address: string;
  readonly urn: string;
  readonly stack: string;
  /** Whether that run had made the resource's newest record at the review. */
  wasLastAtReview(run: string): boolean;
}

/** Leaves out each write whose new records are the job's own unfinished attempts, or another stack's handover. */
export async function recordedByOthers(
  log: HasHistory,
  planning: Planning,
  job: JobRun,
  writes: readonly RecordedWrite[],
): Promise<readonly RecordedWrite[]> {
  const keyOf = ({ urn }: { readonly urn: string }) => planning.ownership.keyOf(urn);
  const { facts, attempts } = await readRecords(log, planning, job, new Set(writes.map(keyOf)));
  const byResource = Map.groupBy(facts, keyOf);
  const isOwn = (fact?: ProviderFact) => attempts.has(fact?.execution_id);
  // `recover` logs an outcome as the attempt's own, and a rollback as its own run's delete under the attempt's digest.
  const isRollback = (fact: ProviderFact) => fact.verb === 'delete' && fact.digest === job.digest && !isOwn(fact);
  return writes.filter((write) => {
    const records = byResource.get(keyOf(write)) ?? [];
    if (isOwn(records.findLast((fact) => !isRollback(fact)))) return false;
    const lastOther = records.findLastIndex((fact) => fact.stack === write.stack || !isHandover(fact));
    return !records.slice(Math.max(lastOther, 0)).some((fact) => write.wasLastAtReview(String(fact.execution_id)));
  });
}

/** The job of an earlier environment ends or offers the claim of a step that has moved. That sends nothing. */
function isHandover({ verb, shared, forgotten, offered_to: offeredTo }: ProviderFact): boolean {
  return verb === 'delete' ? shared === true || forgotten === true : offeredTo !== undefined;
}

/** The facts of these resources, with those of their intents, and the ids of the job's unfinished attempts. */
async function readRecords(log: HasHistory, { ownership, prepared }: Planning, job: JobRun, keys: ReadonlySet<string>) {
  const [facts, attempts] = [[] as ProviderFact[], new Set<unknown>()];
  const onRow = (row: HistoryRow) => {
    const { item, target } = row.entry;
    if (target !== null && target !== prepared.target) return;
    if (item.kind === 'fact') facts.push(item.fact);
    if (item.kind === 'intent') facts.push(item.intent.provider_fact);
    if (item.kind !== 'nothing') return;
    if (jsonEquals(jobThatHas('begun', row.json as Json), job)) attempts.add(row.executionId);
    if (jsonEquals(jobThatHas('succeeded', row.json as Json), job)) attempts.clear();
  };
  await log.history(onRow, (urn) => keys.has(ownership.keyOf(urn)));
  return { facts, attempts };
}
