// The flat reader may leave any text to the others. Where it answers, it must give the full reader's tree.
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Findings } from '../../../src/playbook/yaml/findings.ts';
import { readFlat } from '../../../src/playbook/yaml/flat.ts';
import { FullReader } from '../../../src/playbook/yaml/full-reader.ts';
import { Origin } from '../../../src/playbook/yaml/tree.ts';
import { casesOf } from '../../support/soak.ts';

const KEY = fc.constantFrom('name', 'condition', 'action_type', 'a', 'b', 'c', 'd', 'e1', 'constructor');
const TEXT = fc.constantFrom('x', 'a b  c', "a.b('c', [1]) && {d}", 'user:x', 'a - b ? c', 'e3', 'NaN', 'no', 'a |');
const LINE = fc.oneof(TEXT, fc.constantFrom('# c', '  deeper', 'a: b', '- a', '"', 'end  ', '...', '---'));
const INDENT = fc.constantFrom(' ', '  ', '    ');
const lines = (start: fc.Arbitrary<string>, line: fc.Arbitrary<string>) =>
  fc
    .tuple(start, fc.array(line, { minLength: 1, maxLength: 3 }))
    .map(([before, all]) => all.map((one) => `\n${before}${one}`).join(''));
const VALUE = fc.oneof(
  TEXT.map((text) => ` ${text}`),
  lines(fc.constantFrom('- ', '  - '), TEXT),
  lines(INDENT, TEXT),
  fc.tuple(fc.constantFrom(' |', ' |-'), lines(INDENT, LINE)).map((parts) => parts.join('')),
);
const ODD = fc.constantFrom(...'\n\n  \t\r:#-|>+?&*!%@`\'"[]{},~1é', '', ': ', ' #', '\n ', '\n- ', 'null', 'True');

function treesOf(text: string) {
  const origin = new Origin('policy.yaml', `---${text}`);
  const flat = readFlat(text, { origin, offset: 3 });
  return { flat, full: flat && new FullReader(origin, new Findings()).read(text, 3) };
}

it('agrees with the full reader on valid and on damaged texts', () => {
  let answered = 0;
  const entries = fc.array(fc.tuple(KEY, VALUE), { minLength: 1, maxLength: 3 });
  const damage = fc.array(fc.tuple(fc.nat(), fc.nat(1), ODD), { maxLength: 2 });
  const numRuns = casesOf(2000);
  fc.assert(
    fc.property(fc.constantFrom('', '\n', '# a: b\n\n'), entries, damage, (head, pairs, changes) => {
      const characters = [...(head + pairs.map(([key, value]) => `${key}:${value}\n`).join(''))];
      for (const [at, removed, odd] of changes) characters.splice(at % characters.length, removed, odd);
      const text = characters.join('');
      const { flat, full } = treesOf(text);
      if (flat !== null) answered += 1;
      expect(flat, JSON.stringify(text)).toEqual(full);
    }),
    { seed: 27, numRuns },
  );
  expect(answered).toBeGreaterThan(numRuns / 5);
});

it.each(['a: true\n', 'a:\n- Null\n', 'a:\n  FALSE\n', 'null: a\n', 'a: b\na: c\n', '# a\n'])(
  'leaves %j to the others',
  (text) => {
    expect(treesOf(text).flat).toBeNull();
  },
);
