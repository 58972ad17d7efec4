import { execPlaybook } from '../../verbs/exec.ts';
import type { ExecLine } from '../../verbs/exec-lines.ts';
import { jsonLine } from '../../views/json/render.ts';
import type { CommandSpec } from '../command.ts';
import { type ExitCode, exitOfExec } from '../exit-codes.ts';
import { ANSWER_FLAGS, PLAYBOOK_FLAGS } from '../flags.ts';
import { completeCommands, completeHints } from '../output/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { withOutput } from '../run/call.ts';
import { type PlaybookRun, runPlaybook } from '../run/playbook-run.ts';

export const command: CommandSpec = {
  operands: [['<playbook>', 'the playbook']],
  flags: [...PLAYBOOK_FLAGS, ...ANSWER_FLAGS, 'out'],
  examples: ['infra exec steps.yaml', 'infra exec steps.yaml --set action=apply'],
  run: withOutput('exec', async (call) => runPlaybook(call, await openPlaybook(call), exec)),
};

async function exec(run: PlaybookRun): Promise<ExitCode> {
  const render = ({ error, ...line }: ExecLine) =>
    jsonLine({ ...line, error: error && { ...error, message: completeCommands(run, error.message) } });
  const report = await execPlaybook(run.ports, run.request, (line) => run.host.stdout.write(render(line)));
  await run.output.writeFiles(() => report.lines.map(render).join(''));
  run.output.log.diagnostics([...run.loaded.notices, ...completeHints(run, report.diagnostics)]);
  return exitOfExec(report, run.interruptedBy());
}
