import type { ExitCode } from '../../library/exit-codes.ts';
import { PLAYBOOK_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { jsonLine } from '../../views/json/render.ts';
import type { CommandSpec } from '../command.ts';
import { exitOfExec } from '../exit-codes.ts';
import { ANSWER_FLAGS } from '../formats.ts';
import { calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [['<playbook>', 'the playbook']],
  flags: [...PLAYBOOK_FLAGS, ...ANSWER_FLAGS, 'out'],
  examples: ['infra exec steps.yaml', 'infra exec steps.yaml --set action=apply'],
  run: calling('exec', operandsOf, show),
};

function operandsOf({ operands, host }: MethodRun) {
  return { playbooks: operands, onLine: (line: object) => host.stdout.write(jsonLine(line)) };
}

async function show({ report, lines, diagnostics }: ResultOf<'exec'>, run: MethodRun): Promise<ExitCode> {
  await run.output.writeFiles(() => lines.map((line) => jsonLine(line)).join(''));
  run.output.log.diagnostics(diagnostics);
  return exitOfExec(report, run.interruptedBy());
}
