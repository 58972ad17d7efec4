import { ExposedEnv } from '../../../src/playbook/render/environment-variables.ts';
import { KeyLevel } from '../../../src/playbook/render/inherited-keys.ts';
import { Renderer } from '../../../src/playbook/render/render.ts';
import { Variables } from '../../../src/playbook/render/variables.ts';
import { TemplateCompiler } from '../../../src/playbook/template/compiler.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { readYaml } from '../../../src/playbook/yaml/read.ts';
import { Origin, scalarNode } from '../../../src/playbook/yaml/tree.ts';
import { type Draw, drawFrom, expressionFrom, pick, WORKLOAD } from './expressions.ts';

const SECRET = 'canary-7f3a9c';
/** Processor time, so that a busy machine does not count. */
const MAX_MICROSECONDS = 3_000_000;
const SNIPPETS = [
  ...'()[]{}\'"\\|,:.~%*-=<\n\0\ud800😀',
  ...['{{', '}}', '{%', '{#', '-}}', '**', ' not ', ' if ', ' is ', 'omit', '__proto__', '.constructor', '1e999'],
  ...['9007199254740993', '99999', 'range(99999)', ' | product(range(999))', ' | render', ' | toyaml', ' | hash'],
  ...[' | secret', ' ~ env.PASSWORD', ', env.PASSWORD', '.1', '{1000}', '(?', '%99999999d', ' | cidrhost(1)'],
];
const OPERAND = /workload\.\w+|'[^']*'/g;

const WORKLOAD_TREE = readYaml(WORKLOAD, 'workload.json', new Findings());
const compiler = new TemplateCompiler();
await compiler.loadParser();

/** Renders a text as `infra console` does. The value is undefined after an error. */
export function renderTemplate(text: string) {
  const findings = new Findings();
  const origin = new Origin('template', text);
  const workload = WORKLOAD_TREE ?? scalarNode(null, { origin, offset: 0 });
  const environment = new ExposedEnv({ PASSWORD: SECRET }, true);
  const variables = new Variables({ origin, workload, data: null, environment }, compiler);
  const noStep = () => {
    throw new Error('there are no steps');
  };
  const results = {
    has: () => false,
    names: () => [],
    ofLoop: () => null,
    isOutput: () => false,
    resolve: noStep,
    output: noStep,
  };
  const level = new KeyLevel({ node: null, outer: null, renderer: () => renderer });
  const renderer: Renderer = new Renderer({ variables, results, findings, executionId: null, keys: () => level });
  return { value: renderer.shown(scalarNode(text, { origin, offset: 0 })), diagnostics: findings.list() };
}

function templateFrom(draw: Draw): string {
  const expression = expressionFrom(draw).replace(OPERAND, (operand) => (draw(12) === 0 ? 'env.PASSWORD' : operand));
  let text = draw(4) === 0 ? `a {{ ${expression} }} b` : `{{ ${expression} }}`;
  for (let edits = draw(4); edits > 0; edits -= 1) {
    const at = draw(3) === 0 ? text.lastIndexOf(' }}') : draw(text.length + 1);
    const insert = pick(draw, SNIPPETS).repeat(draw(20) === 0 ? draw(300) : 1);
    text = text.slice(0, at) + insert + text.slice(at + (draw(3) === 0 ? draw(6) : 0));
  }
  return text;
}

/** Throws unless the seed's template quickly gives a value or a diagnostic, and neither shows the secret. */
export function tryTemplate(seed: number): void {
  const text = templateFrom(drawFrom(seed));
  const before = process.cpuUsage();
  try {
    const { value, diagnostics } = renderTemplate(text);
    if (process.cpuUsage(before).user > MAX_MICROSECONDS) throw new Error('It takes too long.');
    if ((value === undefined) !== diagnostics.some(({ severity }) => severity === 'error'))
      throw new Error('It must give either a value or an error.');
    if (JSON.stringify([value, diagnostics], refuseNonJson).toLowerCase().includes(SECRET.slice(-6)))
      throw new Error('It shows the secret.');
  } catch (cause) {
    throw new Error(`The template of seed ${seed}, ${JSON.stringify(text)}: ${cause}`, { cause });
  }
}

function refuseNonJson(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const isOdd = this[key] !== value || (typeof value === 'number' && !Number.isFinite(value));
  if (isOdd) throw new Error(`It gives ${this[key]}, which is not JSON.`);
  return value;
}
