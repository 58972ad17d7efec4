import { appendFile, mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hintText } from '../../../core/command-hints.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { ApplyReport } from '../../../core/documents/plan.ts';
import type { JobAccess } from '../../../core/job-sign-in.ts';
import { omit } from '../../../core/values/value.ts';
import { jobIdentity } from '../../../forge/job-identity.ts';
import { HttpClient } from '../../../http/client.ts';
import { readProxy } from '../../../http/proxy.ts';
import { EXIT, type ExitCode } from '../../../library/exit-codes.ts';
import type { System } from '../../../library/system/system.ts';
import { signInJob } from '../../../library/wiring/job-sign-in.ts';
import type { CommandResult, NightWatch } from '../../command.ts';
import type { JobCommand, JobVerb } from './job-command.ts';
import { clockOf, type JobRequest } from './job-flags.ts';

export interface VerbResult extends CommandResult {
  readonly code: ExitCode;
  /** Null if the plan failed or was not live. */
  readonly digest: string | null;
}

/** The command does not get these, so no playbook can see them. */
const JOB_TOKENS = [
  'GITHUB_TOKEN',
  'ACTIONS_ID_TOKEN_REQUEST_TOKEN',
  'GITLAB_TOKEN',
  'GITLAB_ID_TOKEN',
  'YC_IAM_TOKEN',
];

const NO_SIGN_IN: JobAccess = { env: {} };

/** Runs the command, and shows its result in the job's summary, annotations and outputs. */
export async function runVerb(
  job: JobRequest,
  verb: JobVerb,
  command: JobCommand,
  night?: NightWatch,
): Promise<VerbResult> {
  return showResult(job, await runUnshown(job, verb, command, night));
}

export async function showResult(job: JobRequest, result: VerbResult): Promise<VerbResult> {
  const { env } = job.host;
  const record = recordOf(appliedIn(result));
  if (record !== null) job.runner.say(record);
  if (env['GITHUB_ACTIONS']) job.runner.annotate(result.annotations);
  if (env['GITHUB_STEP_SUMMARY'])
    await appendFile(env['GITHUB_STEP_SUMMARY'], record === null ? result.markdown : `${result.markdown}\n${record}\n`);
  if (env['GITHUB_OUTPUT'] && result.digest !== null)
    await appendFile(env['GITHUB_OUTPUT'], `digest=${result.digest}\n`);
  return result;
}

/** A job's log is a witness outside the event log: `log verify --head` takes the row. */
function recordOf(report: ApplyReport | null): string | null {
  if (report === null) return null;
  return `This was run ${report.execution_id}.${report.head === null ? '' : ` Last log row: ${report.head}`}`;
}

/** Runs the command. Only the job's log gets its result. */
export function runUnshown(
  job: JobRequest,
  verb: JobVerb,
  command: JobCommand,
  night?: NightWatch,
): Promise<VerbResult> {
  return withAccess(job, async (access, afterFailure) => {
    const { selection, onWork, successOf, plannedBy, approval } = job;
    const results: CommandResult[] = [];
    const code = await job.runner.run(verb, command, access, {
      take: (one) => results.push(one),
      night,
      job: { selection, onWork, successOf, plannedBy, approval },
    });
    if (!isComplete(code) && afterFailure !== undefined) job.runner.say(hintText(afterFailure));
    const result = results.at(-1) ?? textOnly(failedText(verb));
    return { ...result, code, digest: result.report?.digest ?? null };
  });
}

/** Signs in unless the playbook is untrusted. `use` gets the cloud's tokens, and none of the job's own. */
export async function withAccess<Result>(
  job: JobRequest,
  use: (access: Pick<System, 'env' | 'jobTokens'>, afterFailure: JobAccess['afterFailure']) => Promise<Result>,
): Promise<Result> {
  const { env } = job.host;
  // GitHub empties RUNNER_TEMP even after a job that was killed.
  await using folder = await mkdtempDisposable(join(env['RUNNER_TEMP'] || tmpdir(), 'infra-ci-'));
  const access = job.command.flags.untrusted ? NO_SIGN_IN : await signIn(job, folder.path);
  return await use({ env: { ...omit(env, JOB_TOKENS), ...access.env }, jobTokens: access.tokens }, access.afterFailure);
}

async function signIn(job: JobRequest, folder: string): Promise<JobAccess> {
  const { env } = job.host;
  await using http = new HttpClient({}, readProxy(env));
  const clock = clockOf(job);
  const identity = jobIdentity(env, http, clock);
  return identity === null ? NO_SIGN_IN : await signInJob({ identity, env, folder, http, wait: clock.wait });
}

/** Null if the command has ended before it could write. */
export function appliedIn({ report }: Pick<CommandResult, 'report'>): ApplyReport | null {
  return report !== null && 'execution_id' in report ? report : null;
}

/** The command's own diagnostics, and then those of its steps. */
export function diagnosticsIn({ diagnostics, report }: CommandResult): readonly Diagnostic[] {
  return [...diagnostics, ...(report?.steps.flatMap((step) => step.diagnostics) ?? [])];
}

export function textOnly(markdown: string): CommandResult {
  return { diagnostics: [], report: null, markdown, annotations: '', unconfirmed: async () => markdown };
}

/** Stands for the report of a command that has none. */
export function failedText(verb: string): string {
  return `infra ${verb} failed. The job's log says why.\n`;
}

export function isComplete(code: ExitCode): boolean {
  return code === EXIT.done || code === EXIT.pending;
}
