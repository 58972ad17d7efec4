// A condition can be refused, but can't hang.
import { celEnv } from '@bufbuild/cel';
import { expect, it } from 'vitest';
import { shapeOf } from '../../../src/core/policies/catalogue.ts';
import { Budget, OverBudget } from '../../../src/policy/condition/budget.ts';
import { Compiler } from '../../../src/policy/condition/compile.ts';
import { COSTS, lengthOf } from '../../../src/policy/condition/costs.ts';
import { Functions } from '../../../src/policy/condition/functions.ts';
import { parseExpression } from '../../../src/policy/condition/parse.ts';
import { stringFunctions } from '../../../src/policy/condition/strings.ts';
import { Failure, Fields, type Value } from '../../../src/policy/condition/values.ts';
import { googlePolicies } from '../../../src/providers/google/policies/catalogue.ts';
import { PLAIN_READING } from '../support/conditions.ts';

const LIBRARY = [...celEnv({ funcs: stringFunctions() }).funcs];
const RUN = 'a'.repeat(100_000);
const RESOURCE = {
  text: RUN.repeat(10),
  almost: `${RUN}b${RUN}`,
  digits: '9'.repeat(200_000),
  script: 'echo "a line of a startup script"\n'.repeat(3000),
  words: Array.from({ length: 20_000 }, (_, at) => `w${at}`),
  labels: {},
};
const SHAPE = shapeOf({ text: 'text', almost: 'text', digits: 'text', script: 'text', words: ['text'], labels: 'map' });

function evaluate(condition: string): Value {
  const budget = new Budget();
  const functions = new Functions(budget, googlePolicies.functions ?? {});
  const reading = { ...PLAIN_READING, convert: functions.convert };
  const resource = new Fields(RESOURCE, SHAPE, reading);
  return new Compiler(budget, functions).compile(parseExpression(condition))(() => resource);
}

it("has a cost for each of the library's functions, and for no other", () => {
  expect([...COSTS.keys()].sort()).toEqual([...new Set(LIBRARY.map(({ name }) => name))].sort());
});

it('foretells the length of each text that is longer than the arguments', () => {
  const samples: Value[] = ['', 'a', 'aé😀"'.repeat(20), 2n, -1n, ['a'.repeat(40), 'b'.repeat(40), 'c']];
  const tuples = (length: number): Value[][] =>
    length === 0 ? [[]] : tuples(length - 1).flatMap((start) => samples.map((last) => [...start, last]));
  const grown = new Set<string>();
  for (const { name, target, arguments: types } of LIBRARY.filter(({ result }) => /string|bytes/.test(result.name)))
    for (const args of tuples(types.length + (target ? 1 : 0))) {
      const made = lengthOf(new Functions(new Budget(), {}).named(name, target !== undefined)(args));
      // A number has a few digits.
      if (made <= Math.max(2, ...args.map(lengthOf))) continue;
      grown.add(name);
      expect(COSTS.get(name)?.length(args), `${name} of ${args}`).toBeGreaterThanOrEqual(made);
    }
  expect([...grown].sort()).toEqual(['_+_', 'bytes', 'join', 'replace', 'strings.quote']);
});

const UNSIGNED = `{${Array.from({ length: 900 }, (_, at) => `${at}u: 1`).join(', ')}}`;

it.each([
  ['a chain of replace', `'aaaaaaaaaa'${".replace('a', 'aaaaaaaaaa')".repeat(12)} == ''`],
  ['a text in each gap of itself', "resource.text.replace('', resource.text) == ''"],
  ['a long separator', "resource.words.join(resource.text) == ''"],
  ['a doubling text', `['a']${'.map(x, x + x)'.repeat(40)} == []`],
  ['a split into characters', "size(resource.text.split('')) > 0"],
  ['a search from the end', 'resource.text.lastIndexOf(resource.almost) > 0'],
  ['a number of many digits', 'int(resource.digits) > 0'],
  ['a long key', 'resource.words.exists(x, resource.text in resource.labels)'],
  ['a long index', "resource.words.exists(x, resource.labels[resource.text] == '')"],
  ['a lookup among unsigned keys', `[${UNSIGNED}].all(m, resource.words.exists(x, m[999] == 1))`],
  ['a long member and many endings', "MemberSubjectEndsWith(resource.text + '@', resource.words)"],
  ['a pattern that repeats a long group', `'a'.matches('(${'a'.repeat(900)}){1000}')`],
  ['a pattern that folds wide ranges', `'a'.matches('(?i)${'[B-\u{1e942}]'.repeat(100)}')`],
])('refuses %s', (_, condition) => {
  expect(() => evaluate(condition)).toThrow(OverBudget);
});

it.each([
  '!resource.text.contains(resource.almost) && !resource.text.matches(resource.almost)',
  "size(resource.text.split(resource.almost)) == 1 && resource.text.replace(resource.almost, '') == resource.text",
  "'a'.replace('', 'b', 9223372036854775807) == 'bab'",
  "resource.script.replace('\\n', '\\r\\n').split('\\r\\n').all(line, !line.lowerAscii().contains('curl'))",
  "!MemberSubjectEndsWith('user:eve@acme.example', resource.words)",
  "'Ёж'.matches('(?i)^[а-яё]{1,63}$') && 'a.b'.matches('^[a-z]{1,63}(\\\\.[a-z]{1,63}){1,10}$')",
])('still answers %s', (condition) => {
  expect(evaluate(condition)).toBe(true);
});

it('quotes only the start of a long key', () => {
  const failure = evaluate("resource.labels[resource.text] == ''");
  expect(failure instanceof Failure && failure.why.length).toBeLessThan(300);
});

it("keeps a long gap from the library's parser", () => {
  expect(() => parseExpression(`1u${' '.repeat(9000)}`)).toThrow('more than 500 spaces');
});
