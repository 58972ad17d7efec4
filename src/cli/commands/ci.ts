import { setTimeout as pause } from 'node:timers/promises';
import { failure } from '../../core/diagnostics.ts';
import { listAt, mapAt, objectOf, textAt } from '../../core/values/value.ts';
import { trackDrift } from '../../forge/drift-issue.ts';
import type { Clock, Forge } from '../../forge/forge.ts';
import { openGithub } from '../../forge/github.ts';
import { openGitlab } from '../../forge/gitlab.ts';
import { publishPlan, requireSameInQueue, reviewedDigest } from '../../forge/plan-comment.ts';
import { HttpClient } from '../../http/client.ts';
import { readProxy } from '../../http/proxy.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import { withGapTexts } from '../../views/model/all-clear.ts';
import { count } from '../../views/text.ts';
import { requireStacksInMatrix } from '../ci/matrix.ts';
import { applyPreview, destroyPreview } from '../ci/previews.ts';
import { runVerb, type VerbResult } from '../ci/run-verb.ts';
import type { CommandSpec, Invocation } from '../command.ts';

export const command: CommandSpec = {
  operands: [
    [
      '<verb>',
      'comment on the pull request, apply its digest, keep a drift issue, or apply or destroy its preview',
      ['plan', 'apply', 'drift', 'preview', 'destroy'],
    ],
    ['[argument...]', "after --, the verb's playbooks and flags"],
  ],
  flags: [
    reworded('stack', 'a stack of infra.yaml, which also names the comment and the issue'),
    'name',
    reworded('confirm', 'apply: this digest, instead of the one on the merged pull request'),
    reworded('color', 'no colour'),
  ],
  examples: [
    'infra ci plan --stack prod -- --prune',
    'infra ci apply --name prod -- prod.yaml --prune',
    'infra ci preview',
  ],
  run: runJob,
};

interface Job extends Invocation {
  readonly forge: Forge;
  readonly name: string;
  /** The verb's playbooks and flags. */
  readonly words: readonly string[];
}

const JOBS: Readonly<Record<string, (job: Job) => Promise<ExitCode>>> = {
  plan,
  apply,
  drift,
  preview: applyPreview,
  destroy: destroyPreview,
};

async function runJob(invocation: Invocation): Promise<ExitCode> {
  const { env } = invocation.host;
  const { stack } = invocation.flags;
  const [verb = '', ...given] = invocation.operands;
  const words = stack === null ? given : [...given, '--stack', stack];
  const name = invocation.flags.name ?? stack ?? 'default';
  if (!/^\w[\w./-]{0,99}$/.test(name))
    throw failure('USAGE', '--name takes letters, digits, dots, slashes and hyphens.');
  if (words.some((word) => /^--confirm(=|$)/.test(word)))
    throw failure('USAGE', '--confirm after -- would replace the reviewed digest.', 'put it before --');
  if (invocation.flags.confirm !== null && verb !== 'apply')
    throw failure('USAGE', `--confirm is for infra ci apply, not for ${verb}.`);
  if (words.includes('--untrusted') && verb !== 'preview' && verb !== 'destroy')
    return exitOfPlanJob(await runVerb(invocation, verb, words));
  if (!env['GITHUB_ACTIONS'] && !env['GITLAB_CI'])
    throw failure('USAGE', 'infra ci runs in a job of GitHub Actions or GitLab CI.', `elsewhere, run infra ${verb}`);

  const http = new HttpClient({}, readProxy(env));
  try {
    const forge = await (env['GITHUB_ACTIONS'] ? openGithub : openGitlab)(env, http, clockOf(invocation.host));
    const job = { ...invocation, forge, name, words };
    const code = await (JOBS[verb] ?? plan)(job);
    if ((verb === 'plan' || verb === 'drift') && isComplete(code)) await requireStacksInMatrix(job);
    return code;
  } finally {
    await http.close();
  }
}

function clockOf(host: Invocation['host']): Clock {
  return {
    now: () => host.now(),
    wait: (seconds, why) => {
      host.stderr.write(`Waiting ${seconds} s: ${why}.\n`);
      return host.timing?.sleep(1000 * seconds) ?? pause(1000 * seconds);
    },
  };
}

/** A failed plan also replaces the comment, so that no older digest stays on show. */
async function plan(job: Job): Promise<ExitCode> {
  // The job's machine is discarded. Without a saved plan, the command in the comment names the playbooks.
  const result = await runVerb(job, 'plan', ['--no-save', ...job.words]);
  const { code, markdown, digest } = result;
  const shown = { markdown, digest: isComplete(code) ? digest : null };
  job.host.stderr.write(`${await publishPlan(job.forge, job.name, shown)}\n`);
  if (isComplete(code) && digest === null && !job.words.includes('--offline'))
    throw failure('AUTH_REQUIRED', "The plan is not live, so it can't be applied.", "check the job's sign-in");
  if (shown.digest !== null) await requireSameInQueue(job.forge, job.name, shown.digest);
  return exitOfPlanJob(result);
}

/** `plan` counts a blocked step as a valid result. A passed job would let a change be merged whose apply fails. */
function exitOfPlanJob({ code, json }: VerbResult): ExitCode {
  const blocked = Number(mapAt(json, 'summary')['blocked']);
  if (!(isComplete(code) && blocked > 0)) return code;
  const detail = `The plan has ${count(blocked, 'blocked step')}, so its apply would fail.`;
  throw failure('BLOCKED', detail, 'fix the problems that the plan lists');
}

async function apply(job: Job): Promise<ExitCode> {
  const digest = job.flags.confirm ?? (await reviewedDigest(job.forge, job.name, clockOf(job.host)));
  return (await runVerb(job, 'apply', ['--confirm', digest, '--actor', job.forge.actor, ...job.words])).code;
}

/** Drift and unrecorded grants go into the issue. The job fails only if the check did, and then the issue stays as it is. */
async function drift(job: Job): Promise<ExitCode> {
  const { code, markdown, json } = await runVerb(
    job,
    'drift',
    job.words.includes('--grants') ? job.words : ['--grants', ...job.words],
  );
  if (!isComplete(code)) return code;
  if (listAt(json, 'resources').length === 0)
    throw failure('USAGE', 'The drift check found no resource to compare.', "give --stack the playbook's own stack");
  const done = await trackDrift(job.forge, job.name, code === EXIT.pending ? markdown : null);
  const gaps = listAt(json, 'not_checked').map((gap) => textAt(objectOf(gap), 'text'));
  job.host.stderr.write(`${withGapTexts(done, gaps)}\n`);
  return EXIT.done;
}

function isComplete(code: ExitCode): boolean {
  return code === EXIT.done || code === EXIT.pending;
}
