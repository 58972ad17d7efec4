import { createInterface } from 'node:readline';
import type { Diagnostic } from '../../core/diagnostics.ts';
import { display } from '../../core/values/value.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import { openPlaybook } from '../../library/playbooks/open.ts';
import { type RenderContext, Renderer } from '../../playbook/render/render.ts';
import { Findings } from '../../playbook/yaml/findings.ts';
import { Origin, scalarNode } from '../../playbook/yaml/tree.ts';
import { jsonLine } from '../../views/json/render.ts';
import type { CommandSpec } from '../command.ts';
import { type PrintingCall, withOutput } from '../run/with-output.ts';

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
  const { scope } = await openPlaybook(call, [path]);
  await scope.variables.compiler.loadParser();
  const isFromStdin = given.length === 0;
  if (isFromStdin && host.stdinIsTTY) host.stderr.write('Type one expression on each line. Ctrl-D ends.\n');
  let hasFailed = false;
  for await (const line of isFromStdin ? createInterface({ input: host.openStdin() }) : given) {
    if (isFromStdin && line.trim() === '') continue;
    if (!(await answer(line.trim(), scope, call))) hasFailed = true;
  }
  return hasFailed ? EXIT.usage : EXIT.done;
}

/** Prints an expression's value or its error. False: it was an error. */
async function answer(expression: string, scope: RenderContext, { host, output }: PrintingCall): Promise<boolean> {
  const text = /^[^'"]*\{\{/.test(expression) ? expression : `{{ ${expression} }}`;
  const findings = new Findings();
  const value = new Renderer({ ...scope, findings }).shown(
    scalarNode(text, { origin: new Origin('console', text), offset: 0 }),
  );
  const { hideTokens, attributes } = scope.variables;
  const worded = (item: Diagnostic) => ({
    ...item,
    ...hideTokens({ detail: `${expression}: ${item.detail}`, hint: item.hint }),
  });
  const warnings = attributes.takeWarnings();
  if (warnings.length > 0) output.log.diagnostics(warnings.map(worded));
  if (value !== undefined) host.stdout.write(jsonLine(hideTokens(display(value))));
  else await output.failure(findings.list().map(worded));
  return value !== undefined;
}
