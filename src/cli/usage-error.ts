// Words the errors of the command line's parser.

import type { Command, CommanderError } from 'commander';
import { advice, finished, type Hint } from '../core/command-hints.ts';
import { type DiagnosticError, failure } from '../core/diagnostics.ts';
import { pointerFor } from '../core/terraform-habit-hints.ts';
import { upperFirst } from '../core/text/characters.ts';
import { withoutPassword } from '../core/text/urls.ts';
import { isCommonFlag } from '../library/flags.ts';

interface CommandLine {
  readonly argv: readonly string[];
  readonly verb: string | undefined;
  readonly program: Command;
}

export interface UsageError {
  readonly problem: DiagnosticError;
  /** For a word that other tools have: the way to do the same with infra. */
  readonly pointer?: Hint | undefined;
}

const SEVERAL_STACKS = ['--all', '--stacks', '--env'];
const QUOTED_URL = /[a-z][a-z0-9]+:\/\/.*(?=')/gi;

/** Commander's message becomes the detail, and its suggestion the hint. */
export function usageError({ code, message }: CommanderError, line: CommandLine): UsageError {
  if (code === 'commander.help')
    return { problem: failure('USAGE', `A command is missing. \`${helpOf(line)}\` lists them.`) };
  const [text = '', suggestion = ''] = message
    .replace(/^error: /, '')
    .replace(QUOTED_URL, withoutPassword)
    .split('\n');
  const word = /'([^'=]+)/.exec(text)?.[1] ?? '';
  const hint = guessIn(suggestion) ?? seeHelp(line);
  if (code === 'commander.unknownOption') return unknownFlag(typedFlag(word, line.argv), line, hint);
  const problem = failure('USAGE', `${upperFirst(text).replace(/\.$/, '')}.`, hint);
  if (code === 'commander.excessArguments') return { problem, pointer: pointerFor('operands', line.verb ?? '') };
  return code === 'commander.unknownCommand' ? { problem, pointer: commandPointer(word, line.argv) } : { problem };
}

/** The flag's value is not repeated, because it may be secret. */
function unknownFlag(word: string, line: CommandLine, hint: Hint): UsageError {
  const { verb, program } = line;
  const options = [program, ...program.commands].flatMap((command) => command.options);
  const known = [...options.flatMap(({ long }) => long ?? []), '--help'];
  // Commander takes `--prune=1` for an unknown flag.
  if (known.includes(word)) {
    const opposite = `--no-${word.slice('--'.length)}`;
    const remedy = `write ${word} alone, or ${known.includes(opposite) ? opposite : 'leave it out'}`;
    return { problem: failure('USAGE', `${word} takes no value.`, remedy) };
  }
  if (verb !== undefined && isCommonFlag(word)) {
    const takesOneStack = SEVERAL_STACKS.includes(word) && known.includes('--stack');
    const remedy = takesOneStack ? 'name one stack with --stack' : seeHelp(line);
    return { problem: failure('USAGE', `${word} has no meaning for infra ${verb}.`, remedy) };
  }
  return { problem: failure('USAGE', `Unknown option '${word}'.`, hint), pointer: flagPointer(word, known) };
}

/** People run a suggestion without reading it, so a guess never destroys anything. */
function guessIn(suggestion: string): string | null {
  const guesses = /\(Did you mean (?:one of )?(.+)\?\)/.exec(suggestion)?.[1]?.split(', ') ?? [];
  const harmless = guesses.filter((guess) => !guess.includes('destroy'));
  return harmless.length === 0 ? null : `did you mean ${harmless.join(', ')}?`;
}

function helpOf({ verb }: CommandLine): string {
  return verb === undefined ? 'infra --help' : `infra ${verb} --help`;
}

function seeHelp(line: CommandLine): Hint {
  return advice`see ${finished(helpOf(line))}`;
}

/** For the unknown command `word`. Its subcommand may have a pointer of its own, as `state rm` does. */
function commandPointer(word: string, argv: readonly string[]): Hint | undefined {
  const subcommand = argv[argv.indexOf(word) + 1];
  return pointerFor('command', `${word} ${subcommand}`) ?? pointerFor('command', word);
}

/** For the unknown flag `word`. `known` has the command's long flags, which Terraform writes with one dash. */
function flagPointer(word: string, known: readonly string[]): Hint | undefined {
  const name = word.replace(/^--?/, '');
  if (name === 'json' && !known.includes('--format')) return undefined;
  return pointerFor('flag', name) ?? (known.includes(`--${name}`) ? `write --${name}, with two dashes` : undefined);
}

/** Commander reads `-var` as the flag `-v` and an unknown `-ar`. This finds the word as it was typed. */
function typedFlag(word: string, argv: readonly string[]): string {
  const typed = argv.map((one) => one.replace(/=.*/s, ''));
  if (typed.includes(word)) return word;
  return typed.find((one) => /^-\w/.test(one) && one.endsWith(word.slice(1))) ?? word;
}
