import type { Diagnostic } from '../../core/diagnostics.ts';
import type { ExecLine } from '../../verbs/exec/lines.ts';
import { execPlaybook } from '../../verbs/exec.ts';
import { type ExitCode, exitOfExec } from '../exit-codes.ts';
import { completeCommands, completeHints } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import type { Call } from '../run/call.ts';
import { runPlaybook } from '../run/playbook-run.ts';

/** `exec` has no result document: it tells of each step as it ends. */
interface ExecListener {
  line(line: object): void;
  end(lines: readonly object[], diagnostics: readonly Diagnostic[]): Promise<void>;
}

export async function runExec(call: Call, listener: ExecListener): Promise<ExitCode> {
  return runPlaybook(call, await openPlaybook(call), async (run) => {
    const completed = ({ error, ...line }: ExecLine) => ({
      ...line,
      error: error && { ...error, message: completeCommands(run, error.message) },
    });
    const report = await execPlaybook(run.ports, run.request, (line) => listener.line(completed(line)));
    await listener.end(report.lines.map(completed), [...run.loaded.notices, ...completeHints(run, report.diagnostics)]);
    return exitOfExec(report, run.interruptedBy());
  });
}
