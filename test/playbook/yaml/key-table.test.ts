import { expect, test } from 'vitest';
import { choice, TEXT } from '../../../src/playbook/syntax/value-types.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import {
  ignored,
  mappingOf,
  optional,
  readLiteral,
  required,
  type ValueType,
} from '../../../src/playbook/yaml/key-table.ts';
import { readYaml } from '../../../src/playbook/yaml/read.ts';
import type { TreeNode } from '../../../src/playbook/yaml/tree.ts';

function read(type: ValueType, text: string) {
  const findings = new Findings();
  return [readLiteral(type, 'mode', readYaml(text, 'p.yaml', findings) as TreeNode, findings), ...findings.list()];
}

test.each([
  [{ name: 'a' }, true],
  [{ name: 'a', note: 'b', args: [1] }, true],
  [{ note: 'b' }, false],
  [{ name: 'a', other: 'b' }, false],
])('a table takes %j: %s', (value, isTaken) => {
  const table = { name: required(TEXT, ''), note: optional(TEXT, ''), ...ignored('args') };
  expect(mappingOf(table).safeParse(value).success).toBe(isTaken);
});

test('a number or boolean is read as its string', () => {
  expect([read(TEXT, '12'), read(TEXT, 'true')]).toEqual([['12'], ['true']]);
});

test('a misspelt choice gets the nearest one', () => {
  expect(read(choice('enforce', 'report'), 'enforse')).toMatchObject([
    null,
    { detail: expect.stringContaining('mode must be enforce or report'), hint: 'did you mean "enforce"?' },
  ]);
});
