import type { ProviderFact } from '../core/log/facts.ts';
import { originOf } from '../core/log/fold.ts';
import type { LogState } from '../eventlog/event-log.ts';
import type { RecentChange } from '../providers/write-records.ts';

/** How long a change may take to reach every part of the cloud. An older change can't explain a refused request. */
const RECENT_MS = 10 * 60_000;

type TimedChange = Omit<RecentChange, 'ageMs'> & {
  readonly at: number;
  /** The stack that made the change. Null for a change of this run, which counts for all the run's stacks. */
  readonly stack: string | null;
};

/**
 * The changes of the last ten minutes that may explain why the cloud refuses a request: the resources that earlier runs
 * created or were creating when they ended, and all writes of this run.
 */
export class RecentChanges {
  readonly #changes: TimedChange[] = [];
  readonly #now: () => number;

  constructor(now: () => number, log?: Pick<LogState, 'model' | 'marks' | 'openIntents'>) {
    this.#now = now;
    const oldest = now() - RECENT_MS;
    for (const owned of log?.model.owned.values() ?? []) {
      const at = log?.marks?.get(owned.urn)?.ownedSince ?? 0;
      if (at > oldest && originOf(owned) === 'created') this.#changes.push({ ...owned, isDeletion: false, at });
    }
    for (const { intent, loggedAt } of log?.openIntents ?? [])
      if (intent.operation === 'create' && loggedAt != null && loggedAt > oldest)
        this.#changes.push({ ...changeOf(intent.provider_fact), at: loggedAt, stack: intent.stack });
    this.#changes.sort((a, b) => a.at - b.at);
  }

  /** Remembers a write that the cloud has just carried out, given the write's fact. */
  add(fact: ProviderFact): void {
    this.#changes.push({ ...changeOf(fact), at: this.#now(), stack: null });
  }

  hasAny(stack: string): boolean {
    const now = this.#now();
    return this.#changes.some((change) => isRecentFor(stack, change, now));
  }

  /**
   * The changes of the last ten minutes, newest first: all writes of this run, in whichever stack, and the resources
   * that earlier runs created in `stack`.
   */
  of(stack: string): readonly RecentChange[] {
    const now = this.#now();
    const newestFirst = this.#changes
      .filter((change) => isRecentFor(stack, change, now))
      .map((change) => ({ ...change, ageMs: Math.max(0, now - change.at) }))
      .reverse();
    return sinceLastDeletions(newestFirst);
  }
}

function changeOf({ urn, resource_type: resourceType, desired, resource_id: resourceId, verb }: ProviderFact) {
  return { urn, resourceType, lastDesired: desired, resourceId: resourceId ?? null, isDeletion: verb === 'delete' };
}

/** Drops a resource's changes from before its last delete. It will never appear, so they explain no refusal. */
function sinceLastDeletions(newestFirst: readonly RecentChange[]): readonly RecentChange[] {
  const deleted = new Set<string>();
  return newestFirst.filter(({ urn, isDeletion }) => {
    if (deleted.has(urn)) return false;
    if (isDeletion) deleted.add(urn);
    return true;
  });
}

function isRecentFor(stack: string, change: TimedChange, now: number): boolean {
  return (change.stack ?? stack) === stack && now - change.at < RECENT_MS;
}
