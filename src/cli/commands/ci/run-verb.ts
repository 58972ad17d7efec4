import { appendFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type JsonObject, objectOf, omit, scalarText, textAt } from '../../../core/values/value.ts';
import type { ShownPlan } from '../../../forge/plan-comment.ts';
import { prepareSignIn } from '../../../forge/sign-in.ts';
import { EXIT, type ExitCode } from '../../../library/exit-codes.ts';
import type { Watch } from '../../command.ts';
import type { JobRequest } from './job-flags.ts';

export interface VerbResult extends ShownPlan {
  readonly code: ExitCode;
  readonly json: JsonObject;
}

/** The command does not get these, so no playbook can see them. */
const JOB_TOKENS = ['GITHUB_TOKEN', 'ACTIONS_ID_TOKEN_REQUEST_TOKEN', 'GITLAB_TOKEN', 'GITLAB_ID_TOKEN'];

/** Runs the command, and shows its result in the job's summary, annotations and outputs. */
export async function runVerb(
  job: JobRequest,
  verb: string,
  words: readonly string[],
  watch?: Watch,
): Promise<VerbResult> {
  const { env } = job.host;
  const { annotations, ...result } = await runUnshown(job, verb, words, watch);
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
  { host, runner }: JobRequest,
  verb: string,
  words: readonly string[],
  watch?: Watch,
): Promise<VerbResult & { readonly annotations: string }> {
  const { env } = host;
  // GitHub empties RUNNER_TEMP even after a job that was killed.
  const folder = await mkdtemp(join(env['RUNNER_TEMP'] || tmpdir(), 'infra-ci-'));
  const read = (format: string) => readFile(join(folder, format), 'utf8').catch(() => '');
  try {
    const signIn = words.includes('--untrusted') ? {} : await prepareSignIn(env, folder);
    const outs = ['markdown', 'json', 'github'].flatMap((format) => ['--out', `${format}=${join(folder, format)}`]);
    const code = await runner.run([verb, ...outs, ...words], { ...omit(env, JOB_TOKENS), ...signIn }, watch);
    const markdown = (await read('markdown')) || `infra ${verb} failed. The job's log says why.\n`;
    const json = objectOf(JSON.parse((await read('json')) || '{}'));
    const digest = textAt(json, 'digest') || null;
    return { code, markdown, json, digest, annotations: await read('github') };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

export function isComplete(code: ExitCode): boolean {
  return code === EXIT.done || code === EXIT.pending;
}
