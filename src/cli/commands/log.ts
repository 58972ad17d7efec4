import { failure } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { withoutPassword } from '../../core/text/urls.ts';
import { EXIT, type ExitCode, exitOfDiagnostics } from '../../library/exit-codes.ts';
import { LOG_FLAGS, reworded } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { copiedDocument, ownedDocument, rowsDocument, verifyDocument } from '../../views/json/reports.ts';
import { copiedView, historyView, ownedView, verificationView } from '../../views/model/verbs/log.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [
    ['<show|verify|owned|copy>', 'print the rows, check the hash chain, list the owned resources, or copy a log'],
    ['[from]', 'with log copy: the log to verify and copy'],
    ['[to]', 'with log copy: the destination, which must be empty or an earlier copy of the same log'],
  ],
  flags: [
    reworded('stack', 'with log show or log owned: only this stack'),
    reworded('targets', 'with log show: only the rows about this step or URN (repeatable)'),
    'steps',
    'limit',
    'head',
    'at',
    reworded('endpoint', 'with log owned: the resources that you applied to this custom API endpoint'),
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
  ['show', calling('log show', () => ({}), showRows)],
  ['verify', calling('log verify', () => ({}), showVerdict)],
  ['owned', calling('log owned', () => ({}), showOwned)],
  ['copy', calling('log copy', ({ operands: [, fromUrl, toUrl] }) => ({ fromUrl, toUrl }), showCopy)],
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

async function showRows({ entries, diagnostics }: ResultOf<'log show'>, { output }: MethodRun): Promise<ExitCode> {
  const title = entries.length === 0 ? 'There is no such row.' : null;
  await output.result(
    { diagnostics },
    {
      view: ({ names }) => historyView(title, entries, diagnostics, { names }),
      json: () => rowsDocument(entries, diagnostics),
    },
  );
  return EXIT.done;
}

async function showVerdict(report: ResultOf<'log verify'>, { output }: MethodRun): Promise<ExitCode> {
  await output.result(report, { view: () => verificationView(report), json: () => verifyDocument(report) });
  return report.ok ? EXIT.done : exitOfDiagnostics(report.diagnostics);
}

async function showOwned(report: ResultOf<'log owned'>, { output }: MethodRun): Promise<ExitCode> {
  await output.result(report, { view: (detail) => ownedView(report, detail), json: () => ownedDocument(report) });
  return exitOfDiagnostics(report.diagnostics);
}

async function showCopy(report: ResultOf<'log copy'>, { output }: MethodRun): Promise<ExitCode> {
  await output.result(report, { view: () => copiedView(report), json: () => copiedDocument(report) });
  return EXIT.done;
}
