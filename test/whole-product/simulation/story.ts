import type { ApplyReport } from '@stateless-infra/infra';
import { type Command, diagnosticsOf, stepsOf } from './oracle/seen.ts';

/** What happened in a simulated run, a line for each edit, act, trouble and command. */
export class Story {
  /** Of the lines that tell what happens while a command waits. */
  indent = '';
  readonly #lines: string[] = [];
  readonly #isVerbose: boolean;

  /** A verbose story also has each write and diagnostic, and the commands that the oracle asked. */
  constructor(isVerbose: boolean) {
    this.#isVerbose = isVerbose;
  }

  tell(line: string): void {
    this.#lines.push(this.indent + line);
  }

  tellCommand(
    { argv, exitCode, document, exchanges }: Pick<Command, 'argv' | 'exitCode' | 'document' | 'exchanges'>,
    isAsked: boolean,
  ): void {
    if (isAsked && !this.#isVerbose) return;
    const report = document as ApplyReport | null;
    const typed = argv
      .join(' ')
      .replace(/ --yc \S+/, '')
      .replace(/(--confirm \w{6})\w+/, '$1…');
    const steps = stepsOf(report)
      .filter(({ change, record }) => change !== 'none' || record !== null)
      .map(
        ({ address, outcome, change, record, held }) =>
          `${address} ${outcome ?? (change === 'none' ? record : change)}${held && !outcome ? ' (held)' : ''}`,
      );
    this.tell(`$ infra ${typed}: ${[exitCode === null ? 'killed' : `exit ${exitCode}`, ...steps].join(', ')}`);
    if (!this.#isVerbose) return;
    for (const { by, isWrite, fate, request, answer } of exchanges)
      if (isWrite && by !== 'neighbour')
        this.tell(
          `    ${by}, ${fate}: ${request.slice(0, 300)}${fate === 'failed' ? ` → ${answer.replace(/\s+/g, ' ').slice(0, 200)}` : ''}`,
        );
    for (const { severity, code, address, detail, hint } of diagnosticsOf(report))
      this.tell(`    ${severity} ${code} ${address ?? ''}: ${detail}${hint ? ` Hint: ${hint}` : ''}`);
  }

  text(): string {
    return this.#lines.map((line) => `  ${line}\n`).join('');
  }
}
