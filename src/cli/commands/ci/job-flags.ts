import { setTimeout as pause } from 'node:timers/promises';
import type { Clock, Forge } from '../../../forge/forge.ts';
import type { JobContext } from '../../../library/caller.ts';
import type { ExitCode } from '../../../library/exit-codes.ts';
import type { Flags } from '../../../library/flags.ts';
import type { System } from '../../../library/system/system.ts';
import type { Invocation, Watch } from '../../command.ts';
import type { JobCommand, JobVerb } from './job-command.ts';

/** The job's log, and the program that writes to it. */
export interface JobRunner {
  /** Runs a command of infra, which prints as usual. */
  run(verb: JobVerb, command: JobCommand, access: Pick<System, 'env' | 'jobTokens'>, watch: Watch): Promise<ExitCode>;
  /** A line for the person who reads the log. */
  say(line: string): void;
  /** Workflow commands for GitHub's runner. */
  annotate(commands: string): void;
}

/** `flags` has only those before `--`. */
export interface JobRequest extends Pick<Invocation, 'host' | 'flags'>, JobContext {
  readonly runner: JobRunner;
  /** It names the comment and the issue. */
  readonly name: string;
  readonly command: JobCommand;
}

export interface Job extends JobRequest {
  readonly forge: Forge;
  /** The reviewed digest, once an apply job has read it. */
  readonly digest?: string;
}

/** The flags that make the job's command carry a plan out. */
export function confirming({ command, forge }: Job, digest: string): Partial<Flags> {
  return { confirm: digest, actor: command.flags.actor ?? forge.actor };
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
