import type { CommandSpec, Invocation } from '../../command.ts';
import { isOfferable, knownValues } from './known-values.ts';
import type { Line } from './parse-line.ts';

/** Without a value, the shell offers files. */
export async function valuesFor(call: Invocation, command: CommandSpec, line: Line): Promise<readonly string[]> {
  const [operand = '', , operandChoices] = command.operands[line.operands.length] ?? [];
  const { syntax, choices, help } = line.flag ?? { syntax: operand, choices: operandChoices, help: '' };
  const placeholder = syntax.split(' ').at(-1) ?? '';
  const values = choices ?? listedIn(placeholder, help) ?? (await knownValues(placeholder, requestOf(call, line)));
  return [...new Set(values)].filter((value) => value.startsWith(line.typed) && isOfferable(value));
}

/** The choices that `--help` shows, where the command checks them itself. */
function listedIn(placeholder: string, help: string): readonly string[] | undefined {
  if (['<format>', '<system>'].includes(placeholder)) return help.split(': ')[1]?.split(/, | or /);
  return placeholder.includes('|') ? placeholder.slice(1, -1).split('|') : undefined;
}

function requestOf({ host, flags }: Invocation, { operands, given, typed }: Line) {
  const last = (flag: string) => given.get(flag)?.at(-1) ?? null;
  const names = (flag: string) => (given.get(flag) ?? []).flatMap((list) => list.split(','));
  const onLine = {
    config: last('--config'),
    eventlog: last('--eventlog'),
    emulator: given.has('--emulator'),
    all: given.has('--all'),
    stacks: names('--stacks'),
    environments: names('--env'),
  };
  return { host, operands, typed, flags: { ...flags, ...onLine } };
}
