// How a command calls a method of the library: the terminal is the method's caller, and then shows its result.
import { type Caller, FailureAfterResult, type Interrupts, MethodFailure, type Prompter } from '../library/caller.ts';
import {
  EXIT,
  type ExitCode,
  interruptedBy as exitOfSignal,
  type SignalName,
  strongest,
} from '../library/exit-codes.ts';
import { callMethod, type MethodName, type OperandsOf, type OptionsOf, type ResultOf } from '../library/methods.ts';
import { planView } from '../views/model/verbs/plan.ts';
import type { CommandSpec, Invocation } from './command.ts';
import type { Host } from './host/host.ts';
import { listenForInterrupts } from './host/signals.ts';
import { type Output, openOutput } from './output/output.ts';

/** A command line whose method runs, or has run. */
export interface MethodRun extends Invocation {
  readonly output: Output;
  /** The signal that interrupted the method, if one did. */
  interruptedBy(): SignalName | null;
  /** Asks the person. After a yes, it runs the command again with `--confirm <digest>`. */
  askAndConfirm(question: string, digest: string): Promise<ExitCode>;
}

/** Prints a result, and returns its exit code. */
type Show<Name extends MethodName> = (result: ResultOf<Name>, run: MethodRun) => Promise<ExitCode>;

export function asPlaybooks({ operands }: Invocation) {
  return { playbooks: operands };
}

/** Makes a command's `run`. The method's options are the flags, and what `operandsOf` makes of the operands. */
export function calling<Name extends MethodName>(
  name: Name,
  operandsOf: (run: MethodRun) => OperandsOf<Name>,
  show: Show<Name>,
): CommandSpec['run'] {
  return async (invocation) => {
    const output = await openOutput(invocation, name);
    const { host } = output.progress;
    const listening: Interrupts[] = [];
    const interruptedBy = () => listening.at(-1)?.received() ?? null;
    const prompter = prompterAt(host, output);
    const caller: Caller = {
      host,
      listener: output,
      prompter,
      isJob: invocation.watch !== undefined,
      known: invocation.watch?.night?.known,
      ...invocation.watch?.job,
      findsUnapplied: invocation.flags.unapplied,
      listenForInterrupts: (awaitsSteps, waitingFor) => {
        const interrupts = listenForInterrupts(host, awaitsSteps, waitingFor);
        listening.push(interrupts);
        return interrupts;
      },
    };

    function callWith(flags: Invocation['flags']): Promise<ExitCode> {
      const run = { ...invocation, flags, host, output, interruptedBy, askAndConfirm };
      const options = { ...flags, ...operandsOf(run) } as OptionsOf<Name>;
      return callMethod(name, options, caller).then(
        (result) => show(result, run),
        (error: unknown) => showFailure(error, run, show),
      );
    }

    async function askAndConfirm(question: string, confirm: string): Promise<ExitCode> {
      const ofPlan = listening.at(-1) ?? caller.listenForInterrupts(false);
      if (!(await prompter.agrees(question, ofPlan.stop))) return declined({ output, interruptedBy });
      // The plan's listener quits at the first signal, while a run that writes must wait for its steps.
      ofPlan.dispose();
      return callWith({ ...invocation.flags, confirm });
    }

    try {
      const code = await callWith(invocation.flags);
      // An unwritten `--out` file changes the exit code only of a successful run.
      return code === EXIT.done && output.hasUnwrittenFile ? EXIT.provider : code;
    } finally {
      for (const interrupts of listening) interrupts.dispose();
      output.progress.stop();
    }
  };
}

/** Ends a command whose question the person has not answered with yes. */
export function declined(run: Pick<MethodRun, 'output' | 'interruptedBy'>): ExitCode {
  run.output.note('Nothing was changed.');
  return strongest([EXIT.declined, exitOfSignal(run.interruptedBy())]);
}

/** Rethrows a bug. */
async function showFailure<Name extends MethodName>(
  error: unknown,
  run: MethodRun,
  show: Show<Name>,
): Promise<ExitCode> {
  if (error instanceof FailureAfterResult) {
    await show(error.result as ResultOf<Name>, run);
    return showFailure(error.cause, run, show);
  }
  if (!(error instanceof MethodFailure)) throw error;
  await run.output.failure(error.diagnostics, error.differences);
  return error.exitCode;
}

function prompterAt(host: Host, output: Output): Prompter {
  return {
    canAsk: () => host.stdinIsTTY && host.stderr.isTTY,
    showPlan: (plan, applyCommand) => output.preview((options) => planView(plan, { ...options, applyCommand })),
    agrees: async (question, signal) => {
      const answer = await host.ask(`${question} Only "yes" is accepted: `, signal);
      if (answer === null) host.stderr.write('\n');
      return answer?.trim() === 'yes';
    },
  };
}
