// Teaches commander the table of flags, and reads their values back.
import { type Command, InvalidArgumentError, Option } from 'commander';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { InvalidFlagValue } from '../library/flag-values.ts';
import { FLAGS, type FlagList, type Flags, flagsFrom, longName } from '../library/flags.ts';
import { inGroups } from './flag-groups.ts';

export function addFlags(command: Command, flags: FlagList): void {
  for (const { flag, heading } of inGroups(flags)) {
    const { syntax, help, unset, choices, parse, isRefused } = flag;
    const option = new Option(syntax, help).helpGroup(`${heading}:`);
    if (isRefused) option.hideHelp();
    if (choices !== undefined) option.choices(choices);
    if (parse !== undefined) option.argParser(forCommander(parse));
    if (typeof unset === 'string') option.default(unset);
    command.addOption(option);
  }
}

/** Commander names the flag only in an error of its own class. */
function forCommander(parse: (text: string, previous: unknown) => unknown): typeof parse {
  return (text, previous) => {
    try {
      return parse(text, previous);
    } catch (error) {
      throw error instanceof InvalidFlagValue ? new InvalidArgumentError(error.message) : error;
    }
  };
}

export function readFlags(command: Command): Flags {
  const given = new Map(command.options.map((option) => [option.long, command.getOptionValue(option.attributeName())]));
  return flagsFrom((name) => given.get(longName(FLAGS[name])));
}

/** Call it before parsing. Afterwards, the returned function warns of each flag whose value a later one replaced. */
export function watchRepeats(parser: Command): () => readonly Diagnostic[] {
  const values = new Map<string, unknown>();
  const replaced = new Set<string>();
  for (const option of parser.options) {
    parser.on(`option:${option.name()}`, () => {
      const key = option.attributeName();
      const value = parser.getOptionValue(key);
      if (!Array.isArray(value) && values.has(key) && values.get(key) !== value) replaced.add(option.name());
      values.set(key, value);
    });
  }
  return () => [...replaced].map(repeatedFlag);
}

export function repeatedFlag(name: string): Diagnostic {
  return diagnostic('FLAG_UNUSED', `Only the last --${name} counts: the earlier value has no effect.`);
}
