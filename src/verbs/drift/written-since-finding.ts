// An apply may undo a finding, and somebody may repeat the change before the next check. Only the log shows that.
import type { PastChange, Written } from '../../core/documents/reports.ts';
import type { ExecutionId } from '../../core/log/facts.ts';
import type { KnownFindings } from '../../core/news/finding-lifecycle.ts';
import type { HasHistory } from '../../eventlog/history.ts';
import { findRuns } from '../history.ts';
import type { CheckRequest } from './request.ts';

/** By URN: the writes to the resources of the known findings since then. Reads nothing unless one has a new fact. */
export async function writtenSince(
  known: KnownFindings,
  logs: readonly HasHistory[],
  { state: { model }, target }: Pick<CheckRequest, 'state' | 'target'>,
): Promise<ReadonlyMap<string, Written>> {
  const lastRuns = new Map<string, ExecutionId>();
  for (const { subject = '', run } of known) {
    const now = model.owned.get(subject)?.lastExecutionId;
    if (run !== undefined && now !== undefined && now !== run) lastRuns.set(subject, run);
  }
  if (lastRuns.size === 0) return new Map();
  const since = [...lastRuns.values()].reduce<number>((first, run) => Math.min(first, startOf(run)), Infinity);
  // The check's own read of the log has given the warnings.
  const request = { stack: null, since, until: null, limit: null, warn: () => {} };
  const runs = await findRuns(logs, { ...request, hide: (desired) => desired });
  const changes = runs
    .filter((run) => (run.target ?? target) === target)
    .flatMap(({ execution_id, changes }) =>
      changes.filter(({ urn, outcome }) => {
        const last = lastRuns.get(urn);
        return last !== undefined && outcome !== 'failed' && startOf(execution_id) > startOf(last);
      }),
    );
  return new Map([...Map.groupBy(changes, ({ urn }) => urn)].map(([urn, own]) => [urn, writtenBy(own)]));
}

/** The run's start in milliseconds. Our ids are that with three more digits; another tool's run counts as oldest. */
function startOf(run: ExecutionId): number {
  return typeof run === 'number' ? run / 1000 : 0;
}

function writtenBy(changes: readonly PastChange[]): Written {
  const writes = changes.filter(({ change }) => change === 'update' || change === 'move');
  return {
    paths: writes.flatMap(({ change, fields }) => (change === 'move' ? 'parent' : fields.map(({ path }) => path))),
    editedPaths: changes.flatMap(({ fields }) =>
      fields.flatMap((one) => ('before' in one || 'after' in one ? one.path : [])),
    ),
    isRemade: changes.some(({ change }) => change === 'create' || change === 'undelete'),
    isAdopted: changes.some(({ change }) => change === 'adopt'),
  };
}
