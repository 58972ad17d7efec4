import { expect, test } from 'vitest';
import { emulatedFolder } from '../../support/cloud/emulated-life.ts';

const HEADER = 'apiVersion: infra/v1\nmetadata: { name: shop }\n';

/** The errors of a playbook that uses the module twice, each as its detail and hint. */
async function errorsOf(module: string, given = '{}'): Promise<string[]> {
  const folder = emulatedFolder();
  const uses = ['a', 'b'].map((step) => `{ step: ${step}, use: ./module.yaml, with: ${given} }`);
  folder.write(`${HEADER}workflow: [${uses}]`);
  folder.write(HEADER + module, 'module.yaml');
  const { diagnostics } = JSON.parse((await folder.run('plan', '--format', 'json')).stdout);
  return diagnostics.flatMap(({ severity, detail, hint }: Record<string, string>) =>
    severity === 'error' ? `${detail} ${hint}` : [],
  );
}

const declaring = (declaration: string) => `inputs: { x: ${declaration} }\noutputs: { x: "{{ workload.x }}" }`;

test.each([
  [
    '{ type: string, required: true }',
    'a',
    'remove it: a value is required unless it has a `default`',
    '{ type: string }',
  ],
  ['{ type: string, required: false }', 'null', '`default: null`', '{ type: string, default: null }'],
  ['{ type: string, optional: true }', 'null', '`default: null`', '{ type: string, default: null }'],
  ['{ type: string, sensitive: true }', 'a', '"secret"', '{ type: string, secret: true }'],
  ['{ type: bool }', 'true', '`type: boolean`', '{ type: boolean }'],
  ['{ type: strng }', 'a', '`type: string`', '{ type: string }'],
  ['{ tpye: string }', 'a', '"type" in place of "tpye"', '{ type: string }'],
  [
    '{ type: list(string) }',
    '[a]',
    '`type: array` and `items: { type: string }`',
    '{ type: array, items: { type: string } }',
  ],
  ['{ type: array, items: int }', '[1]', '`{ type: integer }`', '{ type: array, items: { type: integer } }'],
  [
    '{ type: object, properties: { a: { type: dict } } }',
    '{ a: {} }',
    '`type: object`',
    '{ type: object, properties: { a: { type: object } } }',
  ],
  ['{ default: [] }', 'null', '`type: array`', '{ type: array, default: [] }'],
  ['{ description: X }', 'a', 'one of string, number', '{ type: string }'],
  ['3', 'null', '`{ type: number, default: <this value> }`', '{ type: number, default: 3 }'],
])('%s gets one error, whose hint mends it', async (written, value, hint, mended) => {
  expect(await errorsOf(declaring(written), `{ x: ${value} }`)).toEqual([expect.stringContaining(hint)]);
  expect(await errorsOf(declaring(mended), `{ x: ${value} }`)).toEqual([]);
});

test('a habit hides no other mistake', async () => {
  const errors = await errorsOf(
    'inputs: { size: { type: int, required: true } }\noutputs: { x: "{{ workload.szie }}" }',
    '{ size: 1 }',
  );
  expect(errors.join('\n')).toMatch(/integer.*required.*szie/s);
});

test.each(['sensitive', 'confidential'])('no error quotes a value that is declared %s', async (key) => {
  const errors = (await errorsOf(declaring(`{ type: integer, ${key}: true }`), '{ x: madeup9f8e }')).join();
  expect(errors).toContain(key);
  expect(errors).not.toContain('madeup9f8e');
});

test.each([
  ['inputs: [x]\noutputs: { x: "{{ workload.x }}" }', '{}', '<name>: { type: string }'],
  ['outputs: [x]\nworkflow: [{ step: start }]', '{}', '<name>: <value>'],
  [declaring('{ type: string, enum: [dev, prod] }'), '{}', '<dev or prod>'],
  [declaring('{ type: object, properties: { a: { type: string } } }'), '{ x: 1 }', 'keys: a'],
  [
    declaring('{ type: object, properties: { a: { type: string, enum: [dev, prod] } } }'),
    '{ x: {} }',
    'a: <dev or prod>',
  ],
])('names the form that is expected: %s with %s', async (module, given, hint) => {
  expect([...new Set(await errorsOf(module, given))]).toEqual([expect.stringContaining(hint)]);
});
