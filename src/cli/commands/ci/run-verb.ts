import { appendFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hintText } from '../../../core/command-hints.ts';
import type { JobAccess } from '../../../core/job-sign-in.ts';
import { type JsonObject, listAt, objectOf, omit, scalarText, textAt } from '../../../core/values/value.ts';
import { jobIdentity } from '../../../forge/job-identity.ts';
import type { ShownPlan } from '../../../forge/plan-comment.ts';
import { HttpClient } from '../../../http/client.ts';
import { readProxy } from '../../../http/proxy.ts';
import { EXIT, type ExitCode } from '../../../library/exit-codes.ts';
import { signInJob } from '../../../library/wiring/job-sign-in.ts';
import type { Watch } from '../../command.ts';
import { clockOf, type JobRequest } from './job-flags.ts';

export interface VerbResult extends ShownPlan {
  readonly code: ExitCode;
  readonly json: JsonObject;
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
  verb: string,
  words: readonly string[],
  watch?: Watch,
): Promise<VerbResult> {
  const { annotations, ...result } = await runUnshown(job, verb, words, watch);
  return showResult(job, result, annotations);
}

export async function showResult(job: JobRequest, result: VerbResult, annotations = ''): Promise<VerbResult> {
  const { env } = job.host;
  const record = recordOf(result.json);
  if (record !== null) job.runner.say(record);
  if (env['GITHUB_ACTIONS']) job.runner.annotate(annotations);
  if (env['GITHUB_STEP_SUMMARY'])
    await appendFile(env['GITHUB_STEP_SUMMARY'], record === null ? result.markdown : `${result.markdown}\n${record}\n`);
  if (env['GITHUB_OUTPUT'] && result.digest !== null)
    await appendFile(env['GITHUB_OUTPUT'], `digest=${result.digest}\n`);
  return result;
}

/** A job's log is a witness outside the event log: `log verify --head` takes the row. */
function recordOf({ execution_id: run, head }: JsonObject): string | null {
  if (run == null) return null;
  return `This was run ${scalarText(run)}.${typeof head === 'string' ? ` Last log row: ${head}` : ''}`;
}

/** Signs in unless the playbook is untrusted, and runs the command. Only the job's log gets its result. */
export async function runUnshown(
  job: JobRequest,
  verb: string,
  words: readonly string[],
  watch?: Watch,
): Promise<VerbResult & { readonly annotations: string }> {
  const { env } = job.host;
  // GitHub empties RUNNER_TEMP even after a job that was killed.
  const folder = await mkdtemp(join(env['RUNNER_TEMP'] || tmpdir(), 'infra-ci-'));
  const read = (format: string) => readFile(join(folder, format), 'utf8').catch(() => '');
  try {
    const access = words.includes('--untrusted') ? NO_SIGN_IN : await signIn(job, folder);
    const outs = ['markdown', 'json', 'github'].flatMap((format) => ['--out', `${format}=${join(folder, format)}`]);
    const given = { env: { ...omit(env, JOB_TOKENS), ...access.env }, jobTokens: access.tokens };
    const code = await job.runner.run([verb, ...outs, ...words], given, watch);
    if (!isComplete(code) && access.afterFailure !== undefined) job.runner.say(hintText(access.afterFailure));
    const markdown = (await read('markdown')) || failedText(verb);
    const json = objectOf(JSON.parse((await read('json')) || '{}'));
    const digest = textAt(json, 'digest') || null;
    return { code, markdown, json, digest, annotations: await read('github') };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function signIn(job: JobRequest, folder: string): Promise<JobAccess> {
  const { env } = job.host;
  const [http, clock] = [new HttpClient({}, readProxy(env)), clockOf(job)];
  try {
    const identity = jobIdentity(env, http, clock);
    return identity === null ? NO_SIGN_IN : await signInJob({ identity, env, folder, http, wait: clock.wait });
  } finally {
    await http.close();
  }
}

/** The report's own diagnostics, and then those of its steps. */
export function diagnosticsIn(report: JsonObject): readonly JsonObject[] {
  return [report, ...listAt(report, 'steps')].flatMap((part) => listAt(objectOf(part), 'diagnostics').map(objectOf));
}

/** Stands for the report of a command that has none. */
export function failedText(verb: string): string {
  return `infra ${verb} failed. The job's log says why.\n`;
}

export function isComplete(code: ExitCode): boolean {
  return code === EXIT.done || code === EXIT.pending;
}
