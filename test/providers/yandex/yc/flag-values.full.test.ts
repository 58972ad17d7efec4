// The encoders against the fake's parser, which shares no code with them.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseFlags, parseProperties } from '../../../../src/emulator/yc/cli/flags.ts';
import {
  listArgument,
  mapArgument,
  pairRule,
  pairsArgument,
  properties,
  propertyRule,
  quotableRule,
} from '../../../../src/providers/yandex/yc/flag-values.ts';
import { casesOf } from '../../../support/soak.ts';

const PIECES = [...',="\'[]{} \\\n\r\t#$-aЖ😀\0', '\ud83d', '""', ',B=2', '--other', '--'];
const anyText = fc.string({ unit: fc.constantFrom(...PIECES), maxLength: 6 });
const obeying = (rule: (text: string) => string | null) => anyText.filter((text) => rule(text) === null);
const mapOf = (value: fc.Arbitrary<string>) =>
  fc.dictionary(fc.constantFrom('A', 'B', 'C'), value, { minKeys: 1, noNullPrototype: true });
const RUNS = { seed: 64, numRuns: casesOf(20_000) };

/** The argument as the process gets it. It fails if any of it has become another flag or an operand. */
function parsed(type: Parameters<typeof parseFlags>[1][string], argument: string) {
  expect(argument).not.toContain('\0');
  const { flags, operands } = parseFlags(['--given', Buffer.from(argument).toString()], { given: type, other: 'bool' });
  expect([flags.has('other'), operands]).toEqual([false, []]);
  return flags;
}

test('a list comes back whole', async () => {
  const comesBack = (items: string[]) => {
    expect(parsed('list', listArgument(items)).list('given')).toEqual(items);
  };
  await fc.assert(fc.property(fc.array(obeying(quotableRule), { maxLength: 3 }), comesBack), RUNS);
});

test('a stringToString comes back whole, and with no further key', async () => {
  const comesBack = (map: Record<string, string>) => {
    expect(parsed('stringToString', mapArgument(Object.entries(map))).stringToString('given')).toEqual(map);
  };
  await fc.assert(fc.property(mapOf(obeying(quotableRule)), comesBack), RUNS);
});

test('pairs come back whole, whether or not yc reads them as CSV', async () => {
  const comesBack = (map: Record<string, string>) => {
    const argument = pairsArgument(Object.entries(map));
    expect(parsed('map', argument).map('given')).toEqual(map);
    expect(parsed('stringToString', argument).stringToString('given')).toEqual(map);
  };
  await fc.assert(fc.property(mapOf(obeying(pairRule)), comesBack), RUNS);
});

test('properties come back whole, and with no further property', async () => {
  const value = obeying(propertyRule).filter((text) => text !== '');
  const comesBack = (one: string, many: string[]) => {
    const argument = parsed('string', properties({ one, many, unset: undefined })).text('given') ?? '';
    const found = parseProperties('given', argument, ['one', 'many']);
    expect([found.texts('one'), found.texts('many')]).toEqual([[one], many]);
  };
  await fc.assert(fc.property(value, fc.array(value, { maxLength: 2 }), comesBack), RUNS);
});

test("a value without signs of yc's syntax is not quoted", () => {
  expect(listArgument(['--port', '', "it's [1]"])).toBe("--port,,it's [1]");
  expect(mapArgument(Object.entries({ A: 'x=y', A1: '{a b}' }))).toBe('A1={a b},A=x=y');
});

test.each([
  ['A=x,y', { A: 'x,y' }],
  ['A="x"', { A: '"x' }],
  ['"A=x""y"', { A: 'x""y' }],
  ['"A=x,""y""",B=1', { A: 'x,"y"', B: '1' }],
  ['A=1,B=2\nC=3', { A: '1', B: '2' }],
  ['"A=1\r\n2",B=', { A: '1\n2', B: '' }],
])('the fake reads the stringToString %j as pflag does', (argument, map) => {
  expect(parsed('stringToString', argument).stringToString('given')).toEqual(map);
});

test.each(['', 'A', 'A=x,y,B=1', 'A={"a":1},B=1', '"A=1,B=2', '"A=1"x,B=2', 'A=1,,B=2'])(
  'the fake refuses the stringToString %j as pflag does',
  (argument) => expect(() => parsed('stringToString', argument)).toThrow('invalid argument'),
);
