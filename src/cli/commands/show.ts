import { isUrn } from '../../core/steps/address.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { METHOD_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { showDocument } from '../../views/json/reports.ts';
import { showView } from '../../views/model/verbs/show.ts';
import type { CommandSpec } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [
    ['[step]', "a step's name or address, or a URN (default: list the owned resources)"],
    ['[playbook...]', 'sign in as these playbooks do (default: those of infra.yaml, else the last applied)'],
  ],
  flags: [...METHOD_FLAGS.show, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra show',
    'infra show web --stack prod',
    'infra show google:cloudresourcemanager:project:acme-shop --format json',
  ],
  run: calling('show', ({ operands }) => splitOperands(operands), show),
};

/** Other commands take their playbooks first, so the step may stand anywhere. */
function splitOperands(operands: readonly string[]) {
  const subject = operands.find((word) => isUrn(word) || !/\.(ya?ml|json)$/i.test(word));
  return { subject, playbooks: operands.filter((word) => word !== subject) };
}

async function show({ report }: ResultOf<'show'>, { output }: MethodRun): Promise<ExitCode> {
  await output.result(report, { view: (detail) => showView(report, detail), json: () => showDocument(report) });
  return EXIT.done;
}
