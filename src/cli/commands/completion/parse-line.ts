import { Option } from 'commander';
import { append } from '../../../core/graph.ts';
import { FLAGS, type Flag } from '../../../library/flags.ts';
import type { CommandSpec } from '../../command.ts';

export interface NamedFlag extends Flag {
  /** `--stack`. */
  readonly name: string;
  readonly takesValue: boolean;
}

/** An unfinished command line, which commander would refuse. */
export interface Line {
  readonly operands: readonly string[];
  /** The values by flag. A switch has an empty one. */
  readonly given: ReadonlyMap<string, readonly string[]>;
  /** The flag whose value is being typed. Null: an operand is. */
  readonly flag: NamedFlag | null;
  readonly typed: string;
  /** `--stack=`, if the value is typed in one word with its flag. */
  readonly lead: string;
}

export function flagsOf({ flags }: CommandSpec): readonly NamedFlag[] {
  return flags.map((entry) => {
    const flag: Flag = typeof entry === 'string' ? FLAGS[entry] : entry;
    const { long = '', required } = new Option(flag.syntax);
    return { ...flag, name: long, takesValue: required };
  });
}

/** `words` follow the command, and end with the one under the cursor. */
export function readLine(command: CommandSpec, words: readonly string[]): Line {
  const flags = flagsOf(command);
  const parts = words.flatMap((word) => /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word).map(unquoted);
  // bash makes a word of each `=`.
  const typed = (parts.pop() ?? '').replace(/^=$/, '');
  const operands: string[] = [];
  const given = new Map<string, string[]>();
  let flag: NamedFlag | null = null;
  for (const part of parts.filter((one) => one !== '=')) {
    if (flag !== null) {
      append(given, flag.name, part);
      flag = null;
    } else if (part.startsWith('-')) {
      flag = flags.find(({ name, takesValue }) => name === part && takesValue) ?? null;
      if (flag === null) given.set(part, []);
    } else operands.push(part);
  }
  return { operands, given, flag, typed, lead: /^--[\w-]+=/.exec(words.at(-1) ?? '')?.[0] ?? '' };
}

function unquoted(word: string): string {
  return word.replace(/^["']|["']$|\\/g, '');
}
