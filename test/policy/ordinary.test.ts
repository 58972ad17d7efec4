// The quick parser may leave any text to the library's. Where it answers, it must give the library's tree.
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Findings } from '../../src/playbook/yaml/findings.ts';
import baseline from '../../src/policy/baseline.yaml?raw';
import { parseOrdinary } from '../../src/policy/condition/ordinary.ts';
import { parseByLibrary, parseExpression } from '../../src/policy/condition/parse.ts';
import { readPolicyFile } from '../../src/policy/policy-file.ts';
import { casesOf } from '../support/soak.ts';

const words = (text: string) => fc.constantFrom(...text.split(' '));
const NAME = words('a b resource has exists all size r u e1 _x index inner truth iffy');
const ATOM = words(String.raw`0 7 999999999999999999 true false null '' "" 'a' "it's" 'a\\.b' '\'' "\"" 'é😀' '//' []`);
const SIGN = words('|| && == != < <= > >= in + - * / %');
const ODD = fc.oneof(
  words(
    String.raw`( ) [ ] { } , . : ? ! - = & | ' " \ ${'`'} // 01 0x1 1u 1.5 .5 1e3 9999999999999999999 '\n' ''' r'a' b'a'`,
  ),
  words('in if as null true map filter exists_one é @result'),
  fc.constantFrom('', '\f', '\v', '\u00a0', '\ud800', "'\n'", "'\r'", "'\t'", "'\0'"),
  NAME,
  ATOM,
  SIGN,
);

const flat = (...parts: (fc.Arbitrary<string | string[]> | string)[]) =>
  fc.tuple(...parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part))).map((all) => all.flat());

const { tokens: TOKENS } = fc.letrec<{ tokens: string[] }>((tie) => {
  const inner = tie('tokens');
  return {
    tokens: fc.oneof(
      { maxDepth: 5, depthSize: 'medium' },
      flat(fc.oneof(NAME, ATOM)),
      flat(NAME, '.', NAME),
      flat(inner, SIGN, inner),
      flat(inner, words('&& ||'), inner, words('&& ||'), inner),
      flat('!', inner),
      flat('(', inner, ')'),
      flat(inner, '?', inner, ':', inner),
      flat('[', inner, ',', inner, ']'),
      flat('[', inner, ',', ']'),
      flat(inner, '[', inner, ']'),
      flat(inner, '.', NAME),
      flat(fc.oneof(NAME, words('has')), '(', inner, ')'),
      flat(inner, '.', NAME, '(', ')'),
      flat(inner, '.', fc.oneof(NAME, words('exists all')), '(', NAME, ',', inner, ')'),
    ),
  };
});

it('agrees with the library on valid and on damaged conditions', () => {
  let answered = 0;
  const damage = fc.array(fc.tuple(fc.nat(), fc.nat(1), ODD), { maxLength: 2 });
  const gaps = fc.array(fc.constantFrom('', ' ', ' ', '\n', '\r\n\t'), { minLength: 1, maxLength: 5 });
  const numRuns = casesOf(5000);
  fc.assert(
    fc.property(TOKENS, damage, gaps, (valid, changes, spaces) => {
      const tokens = [...valid];
      for (const [at, removed, odd] of changes) tokens.splice(at % tokens.length, removed, odd);
      const spaced = tokens.map((token, at) => token + spaces[at % spaces.length]).join('');
      // CEL allows a space between empty brackets, and the library does not.
      const text = spaced.replace(/\(\s+\)/g, '()');
      const tree = parseOrdinary(text);
      // Nor does the library read a name that starts like a constant.
      if (tree === null || /\b(true|false|null)\w/.test(text)) return;
      answered += 1;
      expect(tree, text).toEqual(parseByLibrary(text));
    }),
    { seed: 27, numRuns },
  );
  expect(answered).toBeGreaterThan(numRuns / 5);
});

it('takes every condition of infra/baseline', () => {
  const conditions = readPolicyFile(baseline, 'baseline', new Findings()).map(({ condition }) => condition);
  expect(conditions.map(parseOrdinary)).toEqual(conditions.map(parseByLibrary));
});

it('has the same limit on depth', () => {
  expect(parseOrdinary(`1${' + 1'.repeat(250)}`)).toEqual(parseByLibrary(`1${' + 1'.repeat(250)}`));
  expect(() => parseExpression(`1${' + 1'.repeat(251)}`)).toThrow('it nests too deep');
});
