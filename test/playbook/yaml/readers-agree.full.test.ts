import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { FullReader } from '../../../src/playbook/yaml/full-reader.ts';
import { readLargeJson } from '../../../src/playbook/yaml/large-json.ts';
import { Origin, type TreeNode } from '../../../src/playbook/yaml/tree.ts';
import { casesOf } from '../../support/soak.ts';

const ROOT = join(import.meta.dirname, '../../..');
const RUNS = { seed: 21, numRuns: casesOf(1000) };

/** Keeps the order of keys, which `toEqual` ignores in a Map. */
function outline(node: TreeNode | null): unknown {
  if (node === null) return null;
  const own = [node.kind, node.offset];
  if (node.kind === 'scalar') return [...own, node.value];
  if (node.kind === 'list') return [...own, node.items.map((item) => outline(item))];
  return [...own, [...node.entries.values()].map(({ key, offset, value }) => [key, offset, outline(value)])];
}

function expectAsFullReader(text: string, tree: TreeNode | null, findings: Findings): void {
  const expected = new Findings();
  const full = new FullReader(new Origin('f', text), expected).read(text, 0);
  expect([findings.list(), outline(tree)]).toEqual([expected.list(), outline(full)]);
}

/** False if the reader leaves the text to the full one. */
function checkJson(text: string): boolean {
  const findings = new Findings();
  const tree = readLargeJson(text, new Origin('f', text), findings);
  if (tree !== undefined) expectAsFullReader(text, tree, findings);
  return tree !== undefined;
}

/** Fails also if the reader took so few of the texts that the check shows nothing. */
async function holdsFor(texts: fc.Arbitrary<string>, check: (text: string) => boolean, leastShare: number) {
  let taken = 0;
  await fc.assert(
    fc.property(texts, (text) => {
      if (check(text)) taken += 1;
    }),
    RUNS,
  );
  expect(taken / RUNS.numRuns).toBeGreaterThan(leastShare);
}

const NUMBERS = ['0', '-0', '7', '1.0', '1.5', '1e3', '1e+21', '1E400', '9007199254740993', '123456789012'];
const WORDS = [
  ...NUMBERS,
  'a',
  'b c',
  '~',
  'null',
  'True',
  'no',
  '007',
  '0x1F',
  '.inf',
  'NaN',
  'é',
  '😀',
  '<<',
  '__proto__',
];
const MARKS = [
  ...' \n\t:-#,[]{}"\'\\|>?&*!%@`+',
  '\r\n',
  '\n\n',
  '\n  ',
  '\n    ',
  ': ',
  '- ',
  ' #',
  '---',
  '...',
  '\u00a0',
  '\u2028',
];
const piece = fc.constantFrom(...WORDS, ...MARKS);
const phrase = fc.array(piece, { maxLength: 5 }).map((pieces) => pieces.join(''));

function withTypos(texts: fc.Arbitrary<string>): fc.Arbitrary<string> {
  const typo = fc.record({ at: fc.nat(), cut: fc.nat(2), put: fc.oneof(piece, fc.constant('')) });
  return fc.tuple(texts, fc.array(typo, { minLength: 1, maxLength: 3 })).map(([text, typos]) =>
    typos.reduce((before, { at, cut, put }) => {
      const index = at % (before.length + 1);
      return before.slice(0, index) + put + before.slice(index + cut);
    }, text),
  );
}

const gap = fc.constantFrom('', '', ' ', '\n', '\r\n  ', '\n\t', '\t');
const padded = (texts: fc.Arbitrary<string>) => fc.tuple(gap, texts, gap).map((parts) => parts.join(''));
const jsonKey = fc.constantFrom(
  '"a"',
  '"\\u0061"',
  '"b"',
  '"2"',
  '"1"',
  '""',
  '"length"',
  '"toString"',
  '"__proto__"',
  '"<<"',
);
const { json } = fc.letrec<{ json: string; value: string }>((tie) => ({
  value: padded(
    fc.oneof(
      { maxDepth: 4 },
      fc.constantFrom(...NUMBERS, 'true', 'null', '"\\/\\ud83d"'),
      phrase.map((text) => JSON.stringify(text)),
      tie('json'),
    ),
  ),
  json: fc.oneof(
    fc.array(tie('value'), { maxLength: 3 }).map((items) => `[${items.join(',')}]`),
    fc
      .array(fc.tuple(padded(jsonKey), tie('value')), { maxLength: 3 })
      .map((members) => `{${members.map((member) => member.join(':')).join(',')}}`),
  ),
}));

function filesOf(ending: RegExp): readonly string[] {
  return ['fixtures', 'src/playbook/modules/shipped']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true }).map((name) => join(ROOT, folder, `${name}`)),
    )
    .filter((path) => ending.test(path))
    .map((path) => readFileSync(path, 'utf8'));
}

describe('the reader of large JSON gives the tree and the errors of the full reader', () => {
  it('for any JSON', () => holdsFor(padded(json), checkJson, 0.8));
  it('for the same with typing errors', () => holdsFor(withTypos(json), checkJson, 0.02));

  it('for the fixtures', () => {
    const texts = filesOf(/\.json$/).filter(({ length }) => length < 20_000);
    expect(texts.filter(checkJson).length / texts.length).toBeGreaterThan(0.9);
  });

  it('at the limit of nesting', () => {
    const nested = (depth: number) => `${'['.repeat(depth)}1${']'.repeat(depth)}`;
    expect([64, 65, 100_000].map((depth) => checkJson(nested(depth)))).toEqual([true, false, false]);
  });
});
