import { join } from 'node:path';
import type { Command } from 'commander';
import { packageRoot } from '../library/system/package-root.ts';
import { commandLines, fitted } from '../views/human/wrap-lines.ts';
import { hanging, pad, wrap } from '../views/text.ts';
import { SHORT_HELP_FLAGS } from './flag-groups.ts';
import { type Host, styleOf } from './host/host.ts';

/** Where less room is left beside the terms, each description goes below its term. */
const NARROWEST_DESCRIPTION = 36;

export function manualText(): string {
  return `Manual:\n  ${join(packageRoot(), 'docs', 'README.md')}`;
}

/** Makes the help of the program, and of the commands added after this call, fit the window. */
export function fitHelp(program: Command, host: Host): void {
  const style = styleOf(host.stdout, host.env, { color: false });
  program
    .configureHelp({ formatItem: (term, column, text) => itemLines(term, column, text, style.width).join('\n') })
    .configureOutput({
      getOutHelpWidth: () => style.width,
      writeOut: (text) => host.stdout.write(fitted(text, style)),
    });
}

const SHORT_HELP_EXAMPLES = 3;

/**
 * Cuts a command's help down for `-h`: its first examples, their flags and the common ones, each with the first clause
 * of its text. Returns those examples.
 */
export function shortenHelp(parser: Command, all: readonly string[]): readonly string[] {
  const examples = all.slice(0, SHORT_HELP_EXAMPLES);
  const used = new Set(examples.flatMap((example) => example.split(' ')));
  for (const option of parser.options) {
    const name = option.long ?? '';
    if (SHORT_HELP_FLAGS.has(name) || used.has(name)) option.helpGroup('Options:');
    else option.hideHelp();
  }
  parser.configureHelp({
    ...parser.configureHelp(),
    optionDescription: ({ description }) => description.replace(/(; |\. | \(repeatable).*/, ''),
  });
  parser.helpOption('-h, --help', '-h shows this summary, and --help every flag');
  return examples;
}

/** An example stays a command that can be pasted. */
export function foldExample(line: string, host: Host): string {
  return commandLines(line, styleOf(host.stdout, host.env, { color: false })).join('\n');
}

function itemLines(term: string, column: number, description: string, width: number): readonly string[] {
  const indent = ' '.repeat(column + 4);
  if (width - indent.length < NARROWEST_DESCRIPTION) return [`  ${term}`, ...hanging(description, '      ', width)];
  const [first, ...rest] = wrap(description, width - indent.length);
  return [`  ${pad(term, column)}  ${first}`, ...rest.map((line) => indent + line)];
}
