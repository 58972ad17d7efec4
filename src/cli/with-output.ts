import { EXIT, type ExitCode } from '../library/exit-codes.ts';
import { type Call, type CallRequest, runCall, type VerbName } from '../library/run/call.ts';
import type { CommandSpec, Invocation } from './command.ts';
import type { Host } from './host/host.ts';
import { listenForInterrupts } from './host/signals.ts';
import { type Output, openOutput } from './output/output.ts';

/** The call of a command that prints more than its result. */
export type PrintingCall = Call & Invocation & { readonly output: Output };

/** Makes a command's `run`, which calls `body` with the terminal as its output. */
export function withOutput(command: VerbName, body: (call: PrintingCall) => Promise<ExitCode>): CommandSpec['run'] {
  return async (invocation: Invocation): Promise<ExitCode> => {
    const output = await openOutput(invocation, command);
    const { host } = output.progress;
    const request = { ...invocation, ...personAt(host), host, command, output };
    const code = await runCall(request, body).finally(output.progress.stop);
    // An unwritten `--out` file changes the exit code only of a successful run.
    return code === EXIT.done && output.hasUnwrittenFile ? EXIT.provider : code;
  };
}

function personAt(host: Host): Pick<CallRequest, 'listenForInterrupts' | 'canAsk' | 'agrees'> {
  return {
    listenForInterrupts: (awaitsSteps, waitingFor) => listenForInterrupts(host, awaitsSteps, waitingFor),
    canAsk: () => host.stdinIsTTY && host.stderr.isTTY,
    agrees: async (question, signal) => {
      const answer = await host.ask(`${question} Only "yes" is accepted: `, signal);
      if (answer === null) host.stderr.write('\n');
      return answer?.trim() === 'yes';
    },
  };
}
