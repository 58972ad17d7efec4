import { createInterface } from 'node:readline';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import { type Evaluation, openConsole } from '../../library/methods/console.ts';
import { jsonLine } from '../../views/json/render.ts';
import type { CommandSpec } from '../command.ts';
import { type PrintingCall, withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [
    ['<playbook>', 'the playbook'],
    ['[expression...]', 'default: one for each line of stdin'],
  ],
  flags: ['sets', 'workloads', 'allowPaths', 'config', reworded('color', 'no colour')],
  examples: ["infra console org.yaml 'workload.teams | length'", 'infra console org.yaml --set env=prod'],
  run: withOutput('console', evaluateAll),
};

async function evaluateAll(call: PrintingCall): Promise<ExitCode> {
  const { host } = call;
  const [path = '', ...given] = call.operands;
  const evaluate = await openConsole(call, path);
  const isFromStdin = given.length === 0;
  if (isFromStdin && host.stdinIsTTY) host.stderr.write('Type one expression on each line. Ctrl-D ends.\n');
  let hasFailed = false;
  for await (const line of isFromStdin ? createInterface({ input: host.openStdin() }) : given) {
    if (isFromStdin && line.trim() === '') continue;
    const evaluation = evaluate(line.trim());
    await print(call, evaluation);
    hasFailed ||= evaluation.value === undefined;
  }
  return hasFailed ? EXIT.usage : EXIT.done;
}

async function print({ host, output }: PrintingCall, { value, warnings, errors }: Evaluation): Promise<void> {
  if (warnings.length > 0) output.log.diagnostics(warnings);
  if (value === undefined) await output.failure(errors);
  else host.stdout.write(jsonLine(value));
}
