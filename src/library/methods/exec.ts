import type { Diagnostic } from '../../core/diagnostics.ts';
import type { ExecLine } from '../../verbs/exec/output-lines.ts';
import { type ExecReport, execPlaybook } from '../../verbs/exec.ts';
import { completeCommands, completeHints } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import type { Call } from '../run/call.ts';
import { runPlaybook } from '../run/playbook-run.ts';

interface ExecOptions {
  /** Gets each step's JSON line as the step ends. */
  readonly onLine: (line: object) => void;
}

interface ExecResult {
  readonly report: ExecReport;
  /** The report's lines, as `onLine` got them. */
  readonly lines: readonly object[];
  /** The warnings from loading the playbook, and the report's diagnostics. */
  readonly diagnostics: readonly Diagnostic[];
}

export async function exec(call: Call, { onLine }: ExecOptions): Promise<ExecResult> {
  return runPlaybook(call, await openPlaybook(call), async (run) => {
    const completed = ({ error, ...line }: ExecLine) => ({
      ...line,
      error: error && { ...error, message: completeCommands(run, error.message) },
    });
    const report = await execPlaybook(run.ports, run.request, (line) => onLine(completed(line)));
    const diagnostics = [...run.loaded.notices, ...completeHints(run, report.diagnostics)];
    return { report, lines: report.lines.map(completed), diagnostics };
  });
}
