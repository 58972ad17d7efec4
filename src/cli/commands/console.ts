import { createInterface } from 'node:readline';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { jsonLine } from '../../views/json/render.ts';
import type { CommandSpec } from '../command.ts';
import { calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [
    ['<playbook>', 'the playbook'],
    ['[expression...]', 'default: one for each line of stdin'],
  ],
  flags: ['sets', 'workloads', 'allowPaths', 'config', reworded('color', 'no colour')],
  examples: ["infra console org.yaml 'workload.teams | length'", 'infra console org.yaml --set env=prod'],
  run: calling('console', ({ operands }) => ({ playbooks: operands.slice(0, 1) }), evaluateAll),
};

async function evaluateAll(
  { evaluate }: ResultOf<'console'>,
  { host, output, operands }: MethodRun,
): Promise<ExitCode> {
  const given = operands.slice(1);
  const isFromStdin = given.length === 0;
  if (isFromStdin && host.stdinIsTTY) host.stderr.write('Type one expression on each line. Ctrl-D ends.\n');
  let hasFailed = false;
  for await (const line of isFromStdin ? createInterface({ input: host.openStdin() }) : given) {
    if (isFromStdin && line.trim() === '') continue;
    const { value, warnings, errors } = evaluate(line.trim());
    if (warnings.length > 0) output.log.diagnostics(warnings);
    if (value === undefined) await output.failure(errors);
    else host.stdout.write(jsonLine(value));
    hasFailed ||= value === undefined;
  }
  return hasFailed ? EXIT.usage : EXIT.done;
}
