import { setTimeout as pause } from 'node:timers/promises';
import { Command, CommanderError } from 'commander';
import type { StackSelection } from '../../../core/documents/stack-selection.ts';
import type { Clock, Forge } from '../../../forge/forge.ts';
import type { ExitCode } from '../../../library/exit-codes.ts';
import { type Flags, METHOD_FLAGS } from '../../../library/flags.ts';
import type { System } from '../../../library/system/system.ts';
import type { Invocation, Watch } from '../../command.ts';
import { addFlags, readFlags } from '../../parse-flags.ts';

/** The job's log, and the program that writes to it. */
export interface JobRunner {
  /** Runs a command line of infra, which prints as usual. */
  run(argv: readonly string[], access: Pick<System, 'env' | 'jobTokens'>, watch?: Watch): Promise<ExitCode>;
  /** A line for the person who reads the log. */
  say(line: string): void;
  /** Workflow commands for GitHub's runner. */
  annotate(commands: string): void;
}

export interface JobRequest extends Pick<Invocation, 'host' | 'flags'> {
  readonly runner: JobRunner;
  /** It names the comment and the issue. */
  readonly name: string;
  /** The command's playbooks and flags. */
  readonly words: readonly string[];
}

export interface Job extends JobRequest {
  readonly forge: Forge;
  /** Set under `--changed-from`. The words then name the selected stacks, and lack that flag. */
  readonly selection?: StackSelection;
}

export function hasFlag(words: readonly string[], flag: string): boolean {
  return words.some((word) => word === flag || word.startsWith(`${flag}=`));
}

/** The flags among the job's words that `plan` knows. The command itself reports a wrong one. */
export function flagsOfCommand({ words }: JobRequest): Flags {
  const parser = new Command().exitOverride().configureOutput({ outputError: () => undefined });
  addFlags(parser, METHOD_FLAGS.plan);
  try {
    parser.parseOptions([...words]);
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
  }
  return readFlags(parser);
}

export function clockOf({ host, runner }: JobRequest): Clock {
  return {
    now: () => host.now(),
    wait: (seconds, why) => {
      runner.say(`Waiting ${seconds} s: ${why}.`);
      return host.timing?.sleep(1000 * seconds) ?? pause(1000 * seconds);
    },
  };
}
