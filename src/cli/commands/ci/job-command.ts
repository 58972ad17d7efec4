// The command that a job runs. Its words are parsed here, once; from then on the job reads and sets typed flags.
import { Command, CommanderError } from 'commander';
import type { ExitCode } from '../../../library/exit-codes.ts';
import { type Flags, flagWords } from '../../../library/flags.ts';
import type { Invocation } from '../../command.ts';
import { type CommandLine, configure, runCommand } from '../../command-line.ts';
import { reportFailure } from '../../output/failure.ts';
import { repeatedFlag } from '../../parse-flags.ts';
import { type UsageError, usageError } from '../../usage-error.ts';

const COMMANDS = {
  plan: () => import('../plan.ts'),
  apply: () => import('../apply.ts'),
  destroy: () => import('../destroy.ts'),
  drift: () => import('../drift.ts'),
  orphans: () => import('../orphans.ts'),
};

export type JobVerb = keyof typeof COMMANDS;

export interface JobCommand extends CommandLine {
  /** The words are wrong, and `flags` may lack some. It is reported when the command runs, so that the job can comment. */
  readonly mistake: UsageError | null;
}

/** Only `infra ci` has these, on either side of `--`. */
const JOB_FLAGS = ['changedFrom', 'latest', 'unapplied'] as const;

/** Parses the `words` after `--`, and adds the flags that `infra ci` has got before it. */
export async function parseJobCommand(verb: JobVerb, words: readonly string[], before: Flags): Promise<JobCommand> {
  const { command } = await COMMANDS[verb]();
  const parser = new Command(verb)
    .helpOption(false)
    .exitOverride()
    .configureOutput({ writeErr: () => {} });
  const read = configure(parser, { ...command, flags: [...command.flags, ...JOB_FLAGS] });
  try {
    parser.parse(words, { from: 'user' });
    return { ...withFlagsBefore(read(), before), mistake: null };
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    const operands = parser.args.filter((word) => !word.startsWith('-'));
    const mistake = usageError(error, { argv: words, verb, program: parser });
    return { ...withFlagsBefore(read(), before), operands, mistake };
  }
}

/** Lists add up. Of two single values, the one before `--` counts. */
function withFlagsBefore({ operands, flags, repeats }: CommandLine, before: Flags): CommandLine {
  const hasTwoStacks = before.stack !== null && flags.stack !== null && before.stack !== flags.stack;
  return {
    operands,
    repeats: hasTwoStacks ? [...repeats, repeatedFlag('stack')] : repeats,
    flags: {
      ...flags,
      stack: before.stack ?? flags.stack,
      all: before.all || flags.all,
      stacks: [...flags.stacks, ...before.stacks],
      environments: [...flags.environments, ...before.environments],
      changedFrom: before.changedFrom ?? flags.changedFrom,
      latest: before.latest ?? flags.latest,
      unapplied: before.unapplied || flags.unapplied,
    },
  };
}

export function withFlags(command: JobCommand, flags: Partial<Flags>): JobCommand {
  return { ...command, flags: { ...command.flags, ...flags } };
}

/** Prints as the command does outside a job, also its failure. Never throws. */
export async function runJobCommand(
  verb: JobVerb,
  line: JobCommand,
  caller: Pick<Invocation, 'host' | 'watch' | 'runOther'>,
): Promise<ExitCode> {
  const style = flagWords(line.flags, 'format', 'color');
  if (line.mistake !== null) return reportFailure(caller.host, style, verb, line.mistake.problem, line.mistake.pointer);
  try {
    return await runCommand(verb, (await COMMANDS[verb]()).command, line, caller);
  } catch (error) {
    return reportFailure(caller.host, style, verb, error);
  }
}
