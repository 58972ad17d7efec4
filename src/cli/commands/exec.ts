import type { ExitCode } from '../../library/exit-codes.ts';
import { ANSWER_FLAGS, PLAYBOOK_FLAGS } from '../../library/flags.ts';
import { runExec } from '../../library/methods/exec.ts';
import { jsonLine } from '../../views/json/render.ts';
import type { CommandSpec } from '../command.ts';
import { type PrintingCall, withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['<playbook>', 'the playbook']],
  flags: [...PLAYBOOK_FLAGS, ...ANSWER_FLAGS, 'out'],
  examples: ['infra exec steps.yaml', 'infra exec steps.yaml --set action=apply'],
  run: withOutput('exec', exec),
};

async function exec(call: PrintingCall): Promise<ExitCode> {
  const { host, output } = call;
  return runExec(call, {
    line: (line) => host.stdout.write(jsonLine(line)),
    async end(lines, diagnostics) {
      await output.writeFiles(() => lines.map((line) => jsonLine(line)).join(''));
      output.log.diagnostics(diagnostics);
    },
  });
}
