// Gives a parser a command's operands and flags, and runs the command with the parsed line.
import { Argument, type Command } from 'commander';
import type { Diagnostic } from '../core/diagnostics.ts';
import type { ExitCode } from '../library/exit-codes.ts';
import { idleFlags, withoutRefused } from '../library/unused-flags.ts';
import type { CommandSpec, Invocation } from './command.ts';
import { addFlags, readFlags, watchRepeats } from './parse-flags.ts';

export interface CommandLine extends Pick<Invocation, 'operands' | 'flags'> {
  /** A warning for each flag whose value a later one has replaced. */
  readonly repeats: readonly Diagnostic[];
}

/** Call it before parsing. Afterwards, the returned function reads the line. */
export function configure(parser: Command, command: Pick<CommandSpec, 'operands' | 'flags'>): () => CommandLine {
  for (const [syntax, help, choices] of command.operands) {
    const operand = new Argument(syntax, help);
    parser.addArgument(choices === undefined ? operand : operand.choices(choices));
  }
  addFlags(parser, command.flags);
  const repeats = watchRepeats(parser);
  return () => ({
    operands: parser.processedArgs.flat().filter((item) => typeof item === 'string'),
    flags: readFlags(parser),
    repeats: repeats(),
  });
}

/** Warns of flags without effect first. Throws what the command throws. */
export async function runCommand(
  name: string,
  command: CommandSpec,
  { operands, flags, repeats }: CommandLine,
  caller: Pick<Invocation, 'host' | 'watch' | 'runOther'>,
): Promise<ExitCode> {
  const { host } = caller;
  const flagWarnings = [...repeats, ...idleFlags(name, { operands, flags: await withoutRefused(host, flags) })];
  if (flagWarnings.length > 0) {
    const { openStderrLog } = await import('./output/stderr-log.ts');
    (await openStderrLog(host, flags)).diagnostics(flagWarnings);
  }
  return command.run({ ...caller, operands, flags, flagWarnings });
}
