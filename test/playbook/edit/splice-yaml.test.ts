import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import type { Json, JsonObject } from '../../../src/core/values/value.ts';
import { edited, inputEdits } from '../../../src/playbook/edit/input-edits.ts';
import { spliced, splicedBytes, YamlText } from '../../../src/playbook/edit/splice-yaml.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { readYaml } from '../../../src/playbook/yaml/read.ts';
import { nodeAt } from '../../../src/playbook/yaml/tree.ts';
import { casesOf } from '../../support/soak.ts';

function splicesFor(text: string, path: string, actual: Json, desired: Json = '') {
  const tree = readYaml(text, 'a.yaml', new Findings());
  const edits = inputEdits(parse(text), { path, desired, actual });
  if (tree === null || edits === null) throw new Error(`${path} is not in ${text}`);
  return new YamlText(text).splicesFor(
    edits.map((edit) =>
      edit.kind === 'replace'
        ? { ...edit, node: nodeAt(tree, edit.keys) }
        : { ...edit, node: nodeAt(tree, edit.keys.slice(0, -1)), key: edit.keys.at(-1) ?? '' },
    ),
  );
}

it.each<[string, string, Json, string]>([
  ['a:   old  # why\n', 'a', 'new', 'a:   new  # why\n'],
  ["a: 'old'\n", 'a', "it's", "a: 'it''s'\n"],
  ['a: "old"', 'a', 'new', 'a: "new"'],
  ['a: old\n', 'a', 'on', 'a: "on"\n'],
  ['a: old\n', 'a', '007', 'a: "007"\n'],
  ['a: { b: old }\n', 'a.b', 'x, y', 'a: { b: "x, y" }\n'],
  ['a: &size 25\n', 'a', '100', 'a: &size 100\n'],
  ['a: true\n', 'a', null, 'a: false\n'],
  ['a: | # script\n  one\n\nb: 1\n', 'a', 'one\ntwo\n', 'a: | # script\n  one\n  two\n\nb: 1\n'],
  ['a: [x, y]\n', 'a', ['x', 'w', 'y', 'z'], 'a: [x, w, y, z]\n'],
  ['a: [ x, y, z ]\n', 'a', ['x', 'z'], 'a: [ x, z ]\n'],
  ['a:\r\n- x # first\r\n- y # last\r\n', 'a', ['x', 'w', 'y'], 'a:\r\n- x # first\r\n- w\r\n- y # last\r\n'],
  ['a: # none\n  - x\nb: 1\n', 'a', [], 'a: [] # none\nb: 1\n'],
  ['labels:\n  a.b: x\n  c: y # stays\n', 'labels.a.b', null, 'labels:\n  c: y # stays\n'],
  ['env:\n  - value: x\n    name: A\n', 'env[A].value', null, 'env:\n  - name: A\n'],
  ['env:\n  - name: A\n    value: x\n  - name: B\n', 'env[A]', null, 'env:\n  - name: B\n'],
  ['{ "a": ["x"] }', 'a', ['x', 'y'], '{ "a": ["x", "y"] }'],
  ['{ "a": [] }', 'a', [{ b: 'y' }], '{ "a": [{ "b": "y" }] }'],
  ['{ "a": 1 }', 'a', 'many', '{ "a": "many" }'],
  ['displayName: old\n', 'display_name', 'New name', 'displayName: New name\n'],
])('edits %j at %s to %j', (text, path, actual, expected) => {
  expect(spliced(text, splicesFor(text, path, actual))).toBe(expected);
});

it('appends an element that only the live list has', () => {
  const text = 'rules:\n  - { name: a }';
  const splices = splicesFor(text, 'rules[b]', { name: 'b', ports: ['22'] }, null);
  expect(spliced(text, splices)).toBe('rules:\n  - { name: a }\n  - { name: b, ports: ["22"] }');
});

it('leaves a list alone that the provider reports in another form', () => {
  const desired = [{ from_port: 80, to_port: 80 }];
  const actual = [...desired, { from_port: 22, to_port: 22 }];
  expect(inputEdits({ rules: [{ port: 80 }] }, { path: 'rules', desired, actual })).toBeNull();
});

it('makes any list of texts read as any other, in every style', async () => {
  const list = fc.array(fc.oneof(fc.constantFrom('a', 'b', 'no', '1.0'), fc.string()), { maxLength: 5 });
  const style = fc.record({ collectionStyle: fc.constantFrom('any', 'flow'), indentSeq: fc.boolean() });
  await fc.assert(
    fc.property(list, list, style, fc.constantFrom('\n', '\r\n'), (declared, live, options, lineEnd) => {
      const input: JsonObject = { first: 1, list: declared, last: 2 };
      const text = stringify(input, options).replaceAll('\n', lineEnd);
      expect(parse(spliced(text, splicesFor(text, 'list', live)))).toEqual({ ...input, list: live });
      const edits = inputEdits(input, { path: 'list', desired: declared, actual: live }) ?? [];
      expect(edited(input, edits)).toEqual({ ...input, list: live });
    }),
    { seed: 26, numRuns: casesOf(300) },
  );
});

it('edits a list that starts its file', async () => {
  const list = fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(list, list, fc.constantFrom('\n', '\r\n'), (declared, live, lineEnd) => {
      const textOf = (items: readonly string[]) => items.map((item) => `- ${item}${lineEnd}`).join('');
      const tree = readYaml(textOf(declared), 'a.yaml', new Findings());
      const edits = inputEdits({ list: declared }, { path: 'list', desired: declared, actual: live }) ?? [];
      const nodeEdits = edits.flatMap(({ keys: [, key = 0], ...edit }) =>
        tree === null ? [] : { ...edit, key, node: edit.kind === 'replace' ? nodeAt(tree, [key]) : tree },
      );
      expect(spliced(textOf(declared), new YamlText(textOf(declared)).splicesFor(nodeEdits))).toBe(textOf(live));
    }),
    { seed: 28, numRuns: casesOf(300) },
  );
});

it('keeps any JSON file JSON', async () => {
  const list = fc.array(fc.oneof(fc.constantFrom('a', 'no'), fc.string({ unit: 'binary' })), { maxLength: 5 });
  await fc.assert(
    fc.property(list, list, fc.constantFrom('', '  ', '\t'), (declared, live, indent) => {
      const others = { first: [[declared], { '"[': '\\' }], last: 2 };
      const text = JSON.stringify({ first: others.first, list: declared, last: 2 }, null, indent);
      expect(JSON.parse(spliced(text, splicesFor(text, 'list', live)))).toEqual({ ...others, list: live });
    }),
    { seed: 27, numRuns: casesOf(300) },
  );
});

it.each([
  ['UTF-8 with a mark', (text: string) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16, big-endian', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ['lines that end in a carriage return', (text: string) => Buffer.from(text.replaceAll('\n', '\r'))],
])('keeps %s', (_, encode) => {
  const text = '# größe\na:\n- old\n';
  expect(splicedBytes(encode(text), text, splicesFor(text, 'a', ['old', 'new']))).toEqual(encode(`${text}- new\n`));
  expect(splicedBytes(encode(`${text}b: 1\n`), text, [])).toBeNull();
});
