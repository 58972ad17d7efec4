import { randomUUID } from 'node:crypto';
import { advice, finished } from '../../core/command-hints.ts';
import { failure } from '../../core/diagnostics.ts';
import { sha256Hex } from '../../core/values/value.ts';
import { openGithub } from '../../forge/github.ts';
import { openGitlab } from '../../forge/gitlab.ts';
import { HttpClient } from '../../http/client.ts';
import { readProxy } from '../../http/proxy.ts';
import type { ExitCode } from '../../library/exit-codes.ts';
import { type Flags, hasSeveralStacks, reworded } from '../../library/flags.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import type { Host } from '../host/host.ts';
import { checkingEnvironments } from './ci/guarded-environments.ts';
import { type JobVerb, parseJobCommand, runJobCommand } from './ci/job-command.ts';
import { clockOf, type Job, type JobRequest, type JobRunner } from './ci/job-flags.ts';
import { requireStacksInMatrix } from './ci/matrix.ts';
import { drift, orphans } from './ci/nightly.ts';
import { apply, exitOfPlanJob, plan } from './ci/plan-and-apply-jobs.ts';
import { applyPreview, destroyPreview } from './ci/previews.ts';
import { isComplete, runVerb } from './ci/run-verb.ts';

export const command: CommandSpec = {
  operands: [
    [
      '<command>',
      "what the job does: post a pull request's plan, apply it after the merge, report drift or unowned resources in an issue, or create or destroy a preview",
      ['plan', 'apply', 'drift', 'orphans', 'preview', 'destroy'],
    ],
    ['[argument...]', "after --, the command's playbooks and flags"],
  ],
  flags: [
    reworded('stack', "the stack to work on; its name goes into the pull request's comment and the drift issue"),
    reworded('all', 'every stack of infra.yaml except previews (ephemeral stacks), in one plan'),
    reworded('stacks', 'these stacks of infra.yaml, in one plan'),
    reworded('environments', "this environment's stacks, in one plan"),
    'name',
    'changedFrom',
    'latest',
    reworded('confirm', 'with ci apply: apply this digest, instead of the one posted on the merged pull request'),
    'unapplied',
    reworded('color', 'no colour'),
  ],
  examples: [
    'infra ci plan --stack prod',
    'infra ci plan --stacks org,prod',
    'infra ci plan --env staging',
    'infra ci plan --env prod -- --changed-from .infra-base',
    'infra ci apply --env prod -- --latest .infra-latest',
    'infra ci apply --name prod -- prod.yaml',
    'infra ci orphans --all -- --unmanaged --who',
    'infra ci preview',
  ],
  run: ci,
};

async function ci(invocation: Invocation): Promise<ExitCode> {
  const { host, flags } = invocation;
  const [verb = '', ...words] = invocation.operands;
  const name = flags.name ?? defaultName(flags);
  if (!/^\w[\w./-]{0,99}$/.test(name))
    throw failure('USAGE', '--name takes letters, digits, dots, slashes and hyphens.');
  if (words.some((word) => /^--confirm(=|$)/.test(word)))
    throw failure('USAGE', '--confirm after -- would replace the reviewed digest.', 'put it before --');
  if (flags.confirm !== null && verb !== 'apply')
    throw failure('USAGE', `--confirm is for infra ci apply, not for ${verb}.`);
  const { parsedAs, run } = JOBS[verb] ?? PLAN_JOB;
  const command = await parseJobCommand(parsedAs, words, flags);
  const { unapplied, latest, changedFrom, untrusted } = command.flags;
  if (unapplied && verb !== 'drift') throw failure('USAGE', `--unapplied is for infra ci drift, not for ${verb}.`);
  if (latest !== null && verb !== 'plan' && verb !== 'apply')
    throw failure('USAGE', `--latest is for infra ci plan and infra ci apply, not for ${verb}.`);
  if (changedFrom !== null && verb !== 'plan' && verb !== 'apply')
    throw failure('USAGE', `--changed-from is for infra ci plan and infra ci apply, not for ${verb}.`);
  if ((changedFrom ?? latest) !== null && untrusted) {
    const detail = `${changedFrom === null ? '--latest' : '--changed-from'} can't be used with --untrusted.`;
    throw failure('USAGE', detail, 'leave it out of the job for forks');
  }
  if (hasSeveralStacks(flags) && (verb === 'preview' || verb === 'destroy'))
    throw failure(
      'USAGE',
      `infra ci ${verb} is for the one stack of a pull request.`,
      'leave --all, --stacks and --env out',
    );
  const request = { host, flags, name, command, runner: runnerOf(invocation) };
  // A fork's job has no token, so it can't comment.
  if (untrusted && verb === 'plan') return exitOfPlanJob(await runVerb(request, 'plan', command));
  if (verb === 'plan' && latest !== null && changedFrom === null)
    request.runner.say('Without --changed-from, only infra ci apply looks at --latest.');
  if (name === 'default' && flags.name === null && (verb === 'plan' || verb === 'drift'))
    warnOfSharedName(request, verb);
  return runOnForge(request, verb, run);
}

/** Only the flags before `--` name a job. Another default name would orphan the comments of waiting pull requests. */
function warnOfSharedName({ command, runner }: JobRequest, verb: 'plan' | 'drift'): void {
  if (defaultName(command.flags) === 'default') return;
  const [post, jobs] = verb === 'plan' ? ['comment', 'each plan job and its apply job'] : ['issue', 'each job'];
  runner.say(
    `warning: This job is named default, whichever stacks follow --, so it shares its ${post} with any other such job. Give ${jobs} a --name.`,
  );
}

interface JobKind {
  /** The command whose flags may follow `--`. */
  readonly parsedAs: JobVerb;
  run(job: Job): Promise<ExitCode>;
}

const PLAN_JOB: JobKind = { parsedAs: 'plan', run: checkingEnvironments(plan) };
const JOBS: Readonly<Record<string, JobKind>> = {
  plan: PLAN_JOB,
  apply: { parsedAs: 'apply', run: apply },
  drift: { parsedAs: 'drift', run: checkingEnvironments(drift) },
  orphans: { parsedAs: 'orphans', run: checkingEnvironments(orphans) },
  preview: { parsedAs: 'plan', run: applyPreview },
  destroy: { parsedAs: 'destroy', run: destroyPreview },
};

async function runOnForge(request: JobRequest, verb: string, run: JobKind['run']): Promise<ExitCode> {
  const { env } = request.host;
  if (!env['GITHUB_ACTIONS'] && !env['GITLAB_CI'])
    throw failure(
      'USAGE',
      'infra ci runs in a job of GitHub Actions or GitLab CI.',
      advice`elsewhere, run ${finished(`infra ${verb}`)}`,
    );

  await using http = new HttpClient({}, readProxy(env));
  const forge = await (env['GITHUB_ACTIONS'] ? openGithub : openGitlab)(env, http, clockOf(request));
  const job = { ...request, forge };
  const code = await run(job);
  if ((verb === 'plan' || verb === 'drift') && isComplete(code)) await requireStacksInMatrix(job);
  return code;
}

/** The plan job and the apply job must get the same name, in whatever order they list their stacks. */
function defaultName({ stack, all, stacks, environments }: Flags): string {
  if (stacks.length + environments.length === 0) return stack ?? (all ? 'all' : 'default');
  const name = [...environments.toSorted(), ...stacks.toSorted()].join('/');
  return name.length <= 100 ? name : `${name.slice(0, 80)}/${sha256Hex(name).slice(0, 12)}`;
}

function runnerOf({ host, runOther }: Invocation): JobRunner {
  return {
    run: (verb, line, access, watch) =>
      withoutWorkflowCommands({ ...host, ...access }, (quoted) =>
        runJobCommand(verb, line, { host: quoted, watch, runOther }),
      ),
    say: (line) => host.stderr.write(`${line}\n`),
    annotate: (commands) => host.stdout.write(commands),
  };
}

/** GitHub's runner obeys lines such as `::add-mask::`, and the command prints the playbook's text. */
async function withoutWorkflowCommands(host: Host, run: (host: Host) => Promise<ExitCode>): Promise<ExitCode> {
  if (!host.env['GITHUB_ACTIONS']) return run(host);
  const resume = randomUUID();
  host.stdout.write(`::stop-commands::${resume}\n`);
  // Only lines of one stream are sure to stay between the two marks.
  const code = await run({ ...host, stderr: host.stdout });
  host.stdout.write(`::${resume}::\n`);
  return code;
}
