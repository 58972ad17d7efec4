import type { ProviderFact } from '../core/log/facts.ts';
import { type JobRun, jobThatHas } from '../core/log/job-notes.ts';
import { type Json, jsonEquals } from '../core/values/value.ts';
import type { HasHistory, HistoryRow } from '../eventlog/history.ts';
import type { Planning } from '../plan/context.ts';

/**
 * Those of the `urns` that an unfinished attempt of the job has written last. The digest can't tell that: two merges may
 * have the same one, and so may a person's apply.
 */
export async function lastWrittenByJob(
  log: HasHistory,
  { ownership, prepared }: Planning,
  job: JobRun,
  urns: readonly string[],
): Promise<readonly string[]> {
  const keys = new Set(urns.map((urn) => ownership.keyOf(urn)));
  const attempts = new Set<unknown>();
  const facts: ProviderFact[] = [];
  const onRow = (row: HistoryRow) => {
    const { item, target } = row.entry;
    if (target !== null && target !== prepared.target) return;
    const note = item.kind === 'nothing' ? (row.json as Json) : null;
    if (jsonEquals(jobThatHas('begun', note), job)) attempts.add(row.executionId);
    if (jsonEquals(jobThatHas('succeeded', note), job)) attempts.clear();
    const fact = item.kind === 'intent' ? item.intent.provider_fact : item.kind === 'fact' && item.fact;
    if (fact) facts.push(fact);
  };
  await log.history(onRow, (urn) => keys.has(ownership.keyOf(urn)));
  // `recover` logs an outcome as the attempt's own, and a rollback as its own run's delete under the attempt's digest.
  const isRollback = (fact: ProviderFact) =>
    fact.verb === 'delete' && fact.digest === job.digest && !attempts.has(fact.execution_id);
  const last = new Map(facts.filter((fact) => !isRollback(fact)).map((fact) => [ownership.keyOf(fact.urn), fact]));
  return urns.filter((urn) => attempts.has(last.get(ownership.keyOf(urn))?.execution_id));
}
