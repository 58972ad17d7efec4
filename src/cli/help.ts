import { join } from 'node:path';
import type { Command } from 'commander';
import { packageRoot } from '../library/system/package-root.ts';
import { commandLines, fitted } from '../views/human/wrap-lines.ts';
import { hanging, pad, wrap } from '../views/text.ts';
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
