// A pipeline names the GitHub environments that only its protected branch may use. The jobs that read check them.
import {
  type Diagnostic,
  DiagnosticError,
  diagnosticsOf,
  failure,
  isError,
  throwErrors,
} from '../../../core/diagnostics.ts';
import { requireVariable } from '../../../forge/forge.ts';
import type { ExitCode } from '../../../library/exit-codes.ts';
import { diagnosticCommand } from '../../../views/pipeline/github.ts';
import type { Job } from './job-flags.ts';

/** The job still does its work, and fails afterwards. `run` gets the paragraphs for a comment. */
export function checkingEnvironments(run: (job: Job, notices: readonly string[]) => Promise<ExitCode>) {
  return async (job: Job): Promise<ExitCode> => {
    const found = await check(job);
    for (const one of found) job.runner.annotate(diagnosticCommand(one));
    const open = found.filter(isError);
    const code = await run(job, [...new Set(found.map(noticeOf))]).catch((error: unknown) => {
      throw open.length === 0 ? error : new DiagnosticError([...open, ...diagnosticsOf(error)]);
    });
    throwErrors(open);
    return code;
  };
}

async function check({ host: { env }, forge }: Job): Promise<readonly Diagnostic[]> {
  const names = [...new Set(env['INFRA_GUARDED_ENVIRONMENTS']?.match(/[^\s,]+/g))];
  if (names.length === 0) return [];
  if (forge.checkEnvironments === null)
    throw failure('USAGE', 'INFRA_GUARDED_ENVIRONMENTS is only for GitHub.', 'remove the variable');
  return forge.checkEnvironments(
    names,
    requireVariable(env, 'INFRA_GUARDED_BRANCH', 'set it to your protected branch'),
  );
}

function noticeOf(found: Diagnostic): string {
  return isError(found)
    ? "**Don't merge yet: another branch could sign in as this pipeline.** The job's log names the GitHub environments to restrict."
    : "**Not checked:** whether another branch could sign in as this pipeline. The job's log says why.";
}
