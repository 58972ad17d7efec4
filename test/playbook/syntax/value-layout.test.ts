import { expect, test } from 'vitest';
import { tidyLines, tidyStep } from '../../../src/playbook/syntax/value-layout.ts';

test.each<[string, unknown, string]>([
  ['a short list', ['x', 1], 'a: [x, 1]'],
  ['a map of four', { b: 1, c: 2, d: 3, e: 4 }, 'a: { b: 1, c: 2, d: 3, e: 4 }'],
  ['a chain of maps', { b: { c: 1 } }, 'a: { b: { c: 1 } }'],
  ['a variable', ['{{ workload.x }}'], 'a: ["{{ workload.x }}"]'],
  ['a word that YAML 1.1 reads as false', 'no', 'a: "no"'],
  ['one long word', 'x'.repeat(130), `a: ${'x'.repeat(130)}`],
])('%s stays on one line', (_, a, line) => {
  expect(tidyLines({ a })).toEqual([line]);
});

test.each<[string, unknown, string]>([
  ['a map of five', { b: 1, c: 2, d: 3, e: 4, f: 5 }, 'a:'],
  ['a map beside another member', { b: { c: 1 }, d: 2 }, 'a:'],
  ['a list of maps', [{ b: 1 }], 'a:'],
  ['a list that needs quotes', ['x, y'], 'a:'],
  ['a wide list', ['x'.repeat(50), 'y'.repeat(50)], 'a:'],
  ['a text of several lines', 'one\ntwo\n', 'a: |'],
  ['a long sentence', 'word '.repeat(30).trim(), 'a: >-'],
])('%s takes several lines', (_, a, first) => {
  expect(tidyLines({ a })[0]).toBe(first);
});

test.each(['workload', 'defaults', 'input'])('%s has a line for each member', (key) => {
  expect(tidyLines({ [key]: { a: 1 } })).toEqual([`${key}:`, '  a: 1']);
});

test('several members of a grant get a line each, and a lone one does not', () => {
  expect(tidyLines({ members: ['user:ann', 'user:bo'] })).toEqual(['members:', '  - user:ann', '  - user:bo']);
  expect(tidyLines({ members: ['user:ann'] })).toEqual(['members: [user:ann]']);
});

test("a step's keys and its loop's get the order of fmt", () => {
  const step = tidyStep({ input: {}, action: 'a', loop: { iterator: 'x', in: [] }, step: 'one' });
  expect(JSON.stringify(step)).toBe('{"step":"one","loop":{"in":[],"iterator":"x"},"action":"a","input":{}}');
});
