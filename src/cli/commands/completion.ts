import { advice, finished } from '../../core/command-hints.ts';
import { failure } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import type { CommandSpec, Invocation, Verb } from '../command.ts';
import { flagsOf, readLine } from './completion/parse-line.ts';
import { SCRIPTS, type VerbWords } from './completion/scripts.ts';
import { valuesFor } from './completion/values.ts';

const SHELLS = [...SCRIPTS.keys()];
const HELP_FLAG = { name: '--help', help: 'show the help' };

/** The commands are handed in, because this command is one of them. */
export function completing(verbs: readonly Verb[]): { command: CommandSpec } {
  const command: CommandSpec = {
    operands: [
      [`<${SHELLS.join('|')}>`, 'the shell to print a script for'],
      ['[word...]', 'the command line to complete; your shell passes it when you press Tab'],
    ],
    flags: [reworded('color', 'no colour')],
    examples: [
      'infra completion bash > ~/.local/share/bash-completion/completions/infra',
      'infra completion zsh > "$fpath[1]/_infra"',
      'infra completion fish > ~/.config/fish/completions/infra.fish',
    ],
    run: (call) => complete(call, verbs),
  };
  return { command };
}

async function complete(call: Invocation, verbs: readonly Verb[]): Promise<ExitCode> {
  const [shell = '', verb, ...words] = call.operands;
  const script = SCRIPTS.get(shell);
  if (script === undefined)
    throw failure(
      'USAGE',
      `infra completion ${shell}: the shells are ${SHELLS.join(', ')}.`,
      didYouMean(shell, SHELLS),
    );
  if (verb === undefined) {
    call.host.stdout.write(script(await Promise.all(verbs.map(verbCompletions))));
    return EXIT.done;
  }
  const [, , load] = verbs.find(([name]) => name === verb) ?? [];
  if (load === undefined)
    throw failure(
      'USAGE',
      `There is no command "${verb}" to complete.`,
      advice`run ${finished(`infra completion ${shell}`)}`,
    );
  const { command } = await load();
  const line = readLine(command, words);
  const values = await valuesFor(call, command, line);
  call.host.stdout.write(values.map((value) => `${line.lead}${value}\n`).join(''));
  return EXIT.done;
}

async function verbCompletions([name, help, load]: Verb): Promise<VerbWords> {
  const flags = flagsOf((await load()).command).filter(({ isRefused }) => !isRefused);
  return { name, help, flags: [...flags, HELP_FLAG] };
}
