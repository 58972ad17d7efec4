import { expect, test } from 'vitest';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { literalValue } from '../../../src/playbook/yaml/parse-with-schema.ts';
import { readDataFile, readDocuments } from '../../../src/playbook/yaml/read.ts';
import { positionOf } from '../../../src/playbook/yaml/tree.ts';

test('a file of several documents gives those that can be read, at their lines', () => {
  const findings = new Findings();
  const documents = readDocuments('a: 1\n---\n# empty\n---\nb: [\n---\nc: --- x\n', 'p.yaml', findings);
  expect(documents.map((one) => [literalValue(one), positionOf(one).line])).toEqual([
    [{ a: 1 }, 1],
    [{ c: '--- x' }, 7],
  ]);
  expect(findings.failed).toBe(true);
});

test.each([1, 300_000])('a data file in JSON with a text of %i characters keeps its values', (length) => {
  const data = { text: 'x'.repeat(length), list: [1, null, true] };
  const tree = readDataFile(JSON.stringify(data), 'data.json', new Findings());
  expect(tree && literalValue(tree)).toEqual(data);
});
