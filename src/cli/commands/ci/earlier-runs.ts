// A successful apply job leaves no comment, so only the event log knows that a refused job is a repeat.
import { DiagnosticError } from '../../../core/diagnostics.ts';
import type { JobRun } from '../../../core/log/job-notes.ts';
import { jsonEquals } from '../../../core/values/value.ts';
import { hasFailedLast } from '../../../forge/apply-comment.ts';
import { MethodFailure, SILENT_LISTENER } from '../../../library/caller.ts';
import { listenForInterrupts } from '../../host/signals.ts';
import type { Job } from './job-flags.ts';
import { withAccess } from './run-verb.ts';

/** The newest runs of the log that are searched. */
const MOST_RUNS = 1000;

/** How the log's notes name this job. Another merge may have the same digest, so it has the commit. */
export function runOfJob({ name, forge: { commit }, digest }: Job): JobRun | null {
  return commit === null || digest === undefined ? null : { job: name, commit, digest };
}

/** Whether the log has the job's success, and no comment tells of a later failure. False in doubt. */
export async function hasSucceededBefore(job: Job): Promise<boolean> {
  const { forge } = job;
  const own = runOfJob(job);
  if (own === null) return false;
  try {
    const merged = await forge.mergedPullRequest();
    if (merged === null || (await hasFailedLast(forge, merged.number, job.name))) return false;
    return (await loggedSuccesses(job)).some((one) => jsonEquals(one, own));
  } catch (error) {
    if (error instanceof DiagnosticError || error instanceof MethodFailure) return false;
    throw error;
  }
}

async function loggedSuccesses(job: Job): Promise<readonly JobRun[]> {
  const { callMethod } = await import('../../../library/methods.ts');
  const found: JobRun[] = [];
  await withAccess(job, (access) => {
    const host = { ...job.host, ...access };
    return callMethod(
      'history',
      { ...job.command.flags, stack: null, limit: MOST_RUNS },
      {
        host,
        listener: SILENT_LISTENER,
        onSuccess: (success) => found.push(success),
        listenForInterrupts: (awaitsSteps) => listenForInterrupts(host, awaitsSteps),
      },
    );
  });
  return found;
}
