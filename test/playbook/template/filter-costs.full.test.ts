// A template can be refused, but can't hang: each filter and operator pays before it works.
import { describe, expect, it } from 'vitest';
import { Budget } from '../../../src/playbook/template/cost-budget.ts';
import { unlessFailing } from '../../../src/playbook/template/expression.ts';
import { bindArguments } from '../../../src/playbook/template/filter-arguments.ts';
import { FILTERS, filterNamed } from '../../../src/playbook/template/filters.ts';
import type { Known } from '../../../src/playbook/template/known-values.ts';
import { OPERATORS } from '../../../src/playbook/template/operators.ts';
import { similarKey } from '../../../src/playbook/template/path-lookup.ts';
import { error, inputOf, playbook, projectStep } from '../support.ts';

type Operation = (value: Known, argument: Known | undefined, budget: Budget) => Known;

const OPERATIONS: readonly (readonly [string, Operation])[] = [
  ...[...FILTERS].map(([name, { apply, parameters }]): [string, Operation] => [
    name,
    (value, argument, budget) => {
      const given = argument === undefined ? [] : (parameters ?? ['']).slice(0, 2).map(() => argument);
      return apply(value, bindArguments(parameters, given, []), budget);
    },
  ]),
  ...Object.entries(OPERATORS).map(([name, apply]): [string, Operation] => [
    name,
    (value, argument, budget) => apply(value, argument ?? value, budget),
  ]),
];

class Tally extends Budget {
  charged = 0;

  override steps(count: number): void {
    this.charged += 64 * count;
    super.steps(count);
  }

  override output(characters: number): void {
    this.charged += characters;
    super.output(characters);
  }

  override read(characters: number): void {
    this.charged += characters;
    super.read(characters);
  }
}

/** 2^60 leaves in 60 parts. It throws if its leaves are visited one by one. */
function shared(pair: (part: Known) => Known): Known {
  let visits = 0;
  const leaf = {
    get a() {
      visits += 1;
      if (visits > 10_000) throw new Error('The leaves are visited before they are paid for.');
      return 1;
    },
  };
  return Array.from({ length: 60 }).reduce<Known>(pair, leaf);
}

const SIZE = 2000;
const WORDS = Array.from({ length: SIZE }, (_, at) => `w${at}`);
const LARGE: readonly Known[] = ['1'.repeat(SIZE), WORDS, Object.fromEntries(WORDS.map((word) => [word, 1]))];
/** These pick, count or compare types, in a time that does not grow with the operand. */
const CONSTANT = ['first', 'last', 'length', 'int', 'float', '==', '!='];

describe.each(OPERATIONS)('%s', (name, apply) => {
  it('walks no shared structure that it has not paid for', () => {
    const structures = [shared((part) => [part, part]), shared((part) => ({ a: part, b: part }))];
    for (const value of [...structures, ...structures.map((one) => [one, one])])
      for (const argument of [undefined, value, 'string', 1]) {
        const budget = new Budget();
        expect(() => unlessFailing(() => budget.template(() => apply(value, argument, budget)))).not.toThrow();
      }
  });

  it('pays for a large operand', () => {
    for (const value of LARGE)
      for (const argument of [undefined, value]) {
        const budget = new Tally();
        const result = unlessFailing(() => budget.template(() => apply(value, argument, budget)));
        const isFree =
          result === undefined || (CONSTANT.includes(name) && typeof value !== 'string') || name === 'ternary';
        expect(isFree || budget.charged >= SIZE).toBe(true);
      }
  });
});

const doubling = (count: number) =>
  Array.from({ length: count }, (_, at) => `d${at + 1}: "{{ [workload.d${at}, workload.d${at}] }}"`);
const WORKLOAD = `{ ${[
  `kilo: ${'a'.repeat(1000)}`,
  `mega: "{{ workload.kilo | replace('a', workload.kilo) }}"`,
  `half: "{{ workload.kilo[:200] | replace('a', workload.kilo) }}"`,
  `keyed: "{{ {workload.mega: 1} }}"`,
  `keys: "{{ dict(range(20000) | map('string') | zip(range(20000))) }}"`,
  `password: "{{ workload.mega | secret }}"`,
  'd0: 1',
  ...doubling(18),
].join(', ')} }`;
const noteOf = (expression: string) =>
  playbook(projectStep(`{ note: ${JSON.stringify(`{{ ${expression} }}`)} }`), WORKLOAD);
const many = (value: string) => `range(20000) | map('ternary', 'x', 'x') | map('int', ${value})`;

it.each([
  `${many('workload.d18')} | string`,
  `${many('workload.d18')} | unique`,
  `${many('workload.mega')} | sort`,
  "range(20000) | map('ternary', workload.keyed, workload.keyed)",
  "range(20000) | map('string') | map('trim', workload.mega)",
  'range(20000) | selectattr(workload.mega)',
  `[${Array(20).fill('workload.keys')}] | map('items') | length`,
  `workload.kilo[:100] | replace('a', '{' ~ '{ 1' ~ workload.kilo | replace('a', ' ') ~ '+ 1 }' ~ '}') | render({})`,
  `[${Array(40).fill('workload.d18')}] == []`,
  `[${Array(40).fill('workload.d18')}] | secret`,
  `[${Array(40).fill('workload.d18')}] | tojson`,
  'range(20000) | product([workload.password])',
  'range(20000) | product([workload.keyed])',
  `'a' | regex_search('(${'a'.repeat(900)}){1000}')`,
])('refuses %s', async (expression) => {
  expect(await error(noteOf(expression))).toContain('TEMPLATE_LIMIT');
});

it.each<[string, unknown]>([
  ["(workload.half ~ 'b' ~ workload.half) in workload.mega", false],
  ["range(20000) | map('string') | select('in', workload.keys) | length", 20_000],
  ["range(2000) | map('string') | map('regex_replace', '^(.)', 'x') | length", 2000],
  ["(workload.keys | dict2items)[:5000] | sort(attribute='value') | length", 5000],
  ['workload.mega | hash(4) | length', 4],
])('still gives %s', async (expression, expected) => {
  expect((await inputOf(noteOf(expression)))['note']).toEqual(expected);
});

/** How often a playbook can apply a filter to this value. */
function passesOf(name: string, value: Known, ...given: Known[]): number {
  let spent = 0;
  const budget = new (class extends Budget {
    override work(steps: number): void {
      spent += steps;
    }
  })();
  const { apply, parameters } = filterNamed(name);
  budget.template(() => apply(value, bindArguments(parameters, given, []), budget));
  return 20_000_000 / spent;
}

const MAP = Object.fromEntries(WORDS.map((word) => [word, 1]));

// Each key takes a microsecond or more, so five million of them take seconds.
it.each<[string, Known, ...Known[]]>([
  ['values', MAP],
  ['items', MAP],
  ['dict2items', MAP],
  ['dict', MAP],
  ['map_values', MAP, 'abs'],
  ['combine', MAP, {}],
  ['string', MAP],
  ['tojson', MAP],
  ['toyaml', MAP],
  ['hash', MAP],
  ['unique', [MAP]],
  ['fromjson', JSON.stringify(MAP)],
  ['map', WORDS.map(() => '10.0.0.0/8'), 'cidrhost', 1],
])('a playbook passes at most five million keys or addresses through %s', (name, value, ...given) => {
  expect(passesOf(name, value, ...given) * SIZE).toBeLessThanOrEqual(5_000_000);
});

it.each(['items', 'dict2items', 'tojson'])('each of 10,000 steps can apply %s to a map of 200 keys', (name) => {
  expect(passesOf(name, Object.fromEntries(Object.entries(MAP).slice(0, 200)))).toBeGreaterThan(12_000);
});

it('ends a playbook whose slow work has used up its allowance', () => {
  const budget = new Budget();
  budget.work(20_000_000 - SIZE);
  const items = () => budget.template(() => filterNamed('items').apply(MAP, new Map(), budget));
  expect(items).toThrow("The playbook's templates take more than");
});

it('pays for the search for a similar key, and skips it among too many', () => {
  const budget = new Tally();
  const map = Object.fromEntries(WORDS.map((word) => [`${word}-name`, 1]));
  expect(similarKey('w7-nmae', [map], budget)).toBe('did you mean "w7-name"?');
  expect(budget.charged).toBeGreaterThan(SIZE);
  expect(similarKey('w7-nmae', Array(100).fill(map), budget)).toBeNull();
});
