import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { LOG_FLAGS, reworded } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { whyDocument } from '../../views/json/reports.ts';
import { whyView } from '../../views/model/verbs/why.ts';
import type { CommandSpec } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [['<resource>', "a step's name or address, or the resource's URN, current or former"]],
  flags: [
    reworded('stack', "only this stack's rows"),
    reworded('emulator', "in the emulator's log"),
    ...LOG_FLAGS,
    'impersonate',
    'config',
    'timeoutMs',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: ['infra why db/instance --stack prod', 'infra why google:cloudresourcemanager:project:acme-dns-prod'],
  run: calling('why', ({ operands: [subject = ''] }) => ({ subject }), show),
};

async function show(report: ResultOf<'why'>, { output }: MethodRun): Promise<ExitCode> {
  await output.result(report, {
    view: () => whyView(report),
    json: () => whyDocument(report.subject, report.entries, report.diagnostics),
  });
  return EXIT.done;
}
