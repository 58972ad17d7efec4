import { type ExitCode, exitOfExec } from '../../library/exit-codes.ts';
import { ANSWER_FLAGS, PLAYBOOK_FLAGS } from '../../library/flags.ts';
import { completeCommands, completeHints } from '../../library/hints/next-command.ts';
import { openPlaybook } from '../../library/playbooks/open.ts';
import { type PlaybookRun, runPlaybook } from '../../library/run/playbook-run.ts';
import { execPlaybook } from '../../verbs/exec.ts';
import type { ExecLine } from '../../verbs/exec-lines.ts';
import { jsonLine } from '../../views/json/render.ts';
import type { CommandSpec } from '../command.ts';
import { type PrintingCall, withOutput } from '../run/with-output.ts';

export const command: CommandSpec = {
  operands: [['<playbook>', 'the playbook']],
  flags: [...PLAYBOOK_FLAGS, ...ANSWER_FLAGS, 'out'],
  examples: ['infra exec steps.yaml', 'infra exec steps.yaml --set action=apply'],
  run: withOutput('exec', async (call) => runPlaybook(call, await openPlaybook(call), (run) => exec(run, call))),
};

async function exec(run: PlaybookRun, { host, output }: PrintingCall): Promise<ExitCode> {
  const render = ({ error, ...line }: ExecLine) =>
    jsonLine({ ...line, error: error && { ...error, message: completeCommands(run, error.message) } });
  const report = await execPlaybook(run.ports, run.request, (line) => host.stdout.write(render(line)));
  await output.writeFiles(() => report.lines.map(render).join(''));
  output.log.diagnostics([...run.loaded.notices, ...completeHints(run, report.diagnostics)]);
  return exitOfExec(report, run.interruptedBy());
}
