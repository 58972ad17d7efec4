import { EXIT, type ExitCode, exitOfDiagnostics } from '../../library/exit-codes.ts';
import { METHOD_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { whyDocument } from '../../views/json/reports.ts';
import { whyView } from '../../views/model/verbs/why.ts';
import { accessView } from '../../views/model/verbs/why-member.ts';
import type { Detail } from '../../views/model/view.ts';
import type { CommandSpec } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [
    [
      '<subject>',
      "a step's name or address, a resource's current or former URN, or a member such as user:ann@acme.example",
    ],
    ['[playbook...]', 'with --grants: sign in as these playbooks do (default: those of infra.yaml)'],
  ],
  flags: [...METHOD_FLAGS.why, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra why db/instance --stack prod',
    'infra why google:cloudresourcemanager:project:acme-dns-prod',
    'infra why user:ann@acme.example --grants',
  ],
  run: calling('why', ({ operands: [subject = '', ...playbooks] }) => ({ subject, playbooks }), show),
};

async function show({ report }: ResultOf<'why'>, { output }: MethodRun): Promise<ExitCode> {
  const view = (detail: Detail) => ('member' in report ? accessView(report, detail) : whyView(report, detail));
  await output.result(report, { view, json: () => whyDocument(report) });
  return 'member' in report ? exitOfDiagnostics(report.diagnostics) : EXIT.done;
}
