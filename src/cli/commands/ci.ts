import { randomUUID } from 'node:crypto';
import { failure } from '../../core/diagnostics.ts';
import type { ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import type { Host } from '../host/host.ts';
import type { JobRunner } from './ci/job.ts';
import { runJob } from './ci/jobs.ts';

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
  run: ci,
};

async function ci(invocation: Invocation): Promise<ExitCode> {
  const { host, flags } = invocation;
  const { stack } = flags;
  const [verb = '', ...given] = invocation.operands;
  const words = stack === null ? given : [...given, '--stack', stack];
  const name = flags.name ?? stack ?? 'default';
  if (!/^\w[\w./-]{0,99}$/.test(name))
    throw failure('USAGE', '--name takes letters, digits, dots, slashes and hyphens.');
  if (words.some((word) => /^--confirm(=|$)/.test(word)))
    throw failure('USAGE', '--confirm after -- would replace the reviewed digest.', 'put it before --');
  if (flags.confirm !== null && verb !== 'apply')
    throw failure('USAGE', `--confirm is for infra ci apply, not for ${verb}.`);
  return runJob({ host, flags, name, words, runner: runnerOf(invocation) }, verb);
}

function runnerOf({ host, runOther }: Invocation): JobRunner {
  return {
    run: (argv, env) => withoutWorkflowCommands({ ...host, env }, (quoted) => runOther(argv, quoted)),
    say: (line) => host.stderr.write(`${line}\n`),
    annotate: (commands) => host.stdout.write(commands),
  };
}

/** GitHub's runner obeys lines such as `::add-mask::`, and the verb prints the playbook's text. */
async function withoutWorkflowCommands(host: Host, run: (host: Host) => Promise<ExitCode>): Promise<ExitCode> {
  if (!host.env['GITHUB_ACTIONS']) return run(host);
  const resume = randomUUID();
  host.stdout.write(`::stop-commands::${resume}\n`);
  // Only lines of one stream are sure to stay between the two marks.
  const code = await run({ ...host, stderr: host.stdout });
  host.stdout.write(`::${resume}::\n`);
  return code;
}
