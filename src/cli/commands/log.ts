import { failure } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/nearest.ts';
import { withoutPassword } from '../../core/text/urls.ts';
import type { ExitCode } from '../../library/exit-codes.ts';
import { LOG_FLAGS, OUTPUT_FLAGS, reworded } from '../../library/flags.ts';
import { showRows } from '../../library/methods/log/show.ts';
import { showOwned, verifyChain } from '../../library/methods/log.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [
    ['<show|verify|owned|copy>', 'print the rows, check the hash chain, list the owned resources, or copy a log'],
    ['[from]', 'copy: the log to verify and copy'],
    ['[to]', 'copy: a log that is empty, or a beginning of the other'],
  ],
  flags: [
    reworded('stack', 'show, owned: only this stack'),
    reworded('targets', 'show: only about this URN, address or step (repeatable)'),
    'steps',
    'limit',
    'head',
    'at',
    reworded('endpoint', 'owned: the resources at this endpoint'),
    reworded('emulator', "the emulator's log"),
    ...LOG_FLAGS,
    'impersonate',
    'config',
    'timeoutMs',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra log show --stack prod --limit 20',
    'infra log verify --head 42:<hash>',
    'infra log owned --at 2026-01-31T12:00:00Z --format json',
    'infra log copy .infra/eventlog.jsonl gs://acme-infra-log/prod',
  ],
  run: runSubcommand,
};

const SUBCOMMANDS = new Map([
  ['show', withOutput('log show', showRows)],
  ['verify', withOutput('log verify', verifyChain)],
  ['owned', withOutput('log owned', showOwned)],
  ['copy', withOutput('log copy', async (call) => (await import('../../library/methods/log/copy.ts')).copyRows(call))],
]);

function runSubcommand(invocation: Invocation): Promise<ExitCode> {
  const [name = ''] = invocation.operands;
  const run = SUBCOMMANDS.get(name);
  if (run !== undefined && name !== 'copy' && invocation.operands.length > 1)
    throw failure('USAGE', `infra log ${name}: too many arguments.`, 'name the log with --eventlog');
  if (run !== undefined) return run(invocation);
  const names = [...SUBCOMMANDS.keys()];
  throw failure(
    'USAGE',
    `infra log ${withoutPassword(name)}: the subcommands are ${names.join(', ')}.`,
    didYouMean(name, names),
  );
}
