// A successful apply job leaves no comment, so only the event log knows that a refused job is a repeat.
import { DiagnosticError } from '../../../core/diagnostics.ts';
import { hasFailedLast } from '../../../forge/apply-comment.ts';
import { MethodFailure, SILENT_LISTENER } from '../../../library/caller.ts';
import { listenForInterrupts } from '../../host/signals.ts';
import type { Job } from './job-flags.ts';
import { withAccess } from './run-verb.ts';

/** The newest runs of the log that are searched. */
const MOST_RUNS = 1000;

/** Whether the last run of the job's digest made all its writes, and no comment tells of a failure. False in doubt. */
export async function hasSucceededBefore(job: Job): Promise<boolean> {
  const { forge, digest } = job;
  if (digest === undefined || mayReadNewOutputs(job)) return false;
  try {
    const merged = await forge.mergedPullRequest();
    if (merged === null || (await hasFailedLast(forge, merged.number, job.name))) return false;
    const last = (await pastRuns(job)).find((run) => run.digest === digest);
    // An earlier merge may have had the same plan, and been reverted.
    return last?.outcome === 'done' && Date.parse(last.time ?? '') >= merged.mergedAt;
  } catch (error) {
    if (error instanceof DiagnosticError || error instanceof MethodFailure) return false;
    throw error;
  }
}

/** Another merge's job may have applied the same plan, with the outputs from before this merge's earlier jobs. */
function mayReadNewOutputs({ selection }: Job): boolean {
  const stacks = selection?.stacks ?? [];
  const readers = stacks.flatMap(({ isOfJob, reason, neededBy }) => (isOfJob || reason === null ? [] : neededBy));
  return stacks.some(({ name, isOfJob, isCoveredLater }) => isOfJob && !isCoveredLater && readers.includes(name));
}

async function pastRuns(job: Job) {
  const { callMethod } = await import('../../../library/methods.ts');
  const { report } = await withAccess(job, (access) => {
    const host = { ...job.host, ...access };
    return callMethod(
      'history',
      { ...job.command.flags, stack: null, limit: MOST_RUNS },
      { host, listener: SILENT_LISTENER, listenForInterrupts: (awaitsSteps) => listenForInterrupts(host, awaitsSteps) },
    );
  });
  return report.runs;
}
