import { expect, test } from 'vitest';
import { unknownOf, type Value, type ValueObject } from '../../../src/core/values/value.ts';
import {
  archiveField,
  asStatic,
  booleanField,
  choiceField,
  type InputField,
  listField,
  numberField,
  objectField,
  readInput,
  rejected,
  textField,
} from '../../../src/providers/kit/inputs.ts';

const LATE = unknownOf([{ address: 'one', path: 'resource.id' }]);
const FIELDS = {
  text: textField('a', { normalize: (text) => text.trim(), rule: (text) => (text === 'bad' ? 'Bad.' : null) }),
  choice: choiceField('a', ['tcp', 'udp']),
  number: numberField('a', { min: 1, max: 10 }),
  half: numberField('a', { min: 1, max: 10, step: 0.5 }),
  boolean: booleanField('a'),
  list: listField(textField('a'), { min: 1, max: 2 }),
};

function problemsOf(field: InputField, input: ValueObject): readonly string[] {
  return readInput([field], input).problems.map(({ code, path }) => `${code} ${path.join('.')}`.trim());
}

test.each<[keyof typeof FIELDS, Value, Value]>([
  ['text', ' x ', 'x'],
  ['text', 12, '12'],
  ['text', LATE, LATE],
  ['choice', 'tcp', 'tcp'],
  ['number', '10', 10],
  ['number', 1, 1],
  ['half', '1.5', 1.5],
  ['boolean', 'false', false],
  ['list', [1, LATE], ['1', LATE]],
])('a %s field reads %j', (type, a, read) => {
  expect(readInput([FIELDS[type]], { a })).toMatchObject({ values: { a: read }, problems: [] });
});

test.each<[keyof typeof FIELDS, Value[]]>([
  ['text', ['bad', ['x']]],
  ['choice', ['icmp']],
  ['number', [0, 11, 1.5, 'ten']],
  ['half', [1.25]],
  ['boolean', ['yes', 1]],
  ['list', [[], ['x', 'y', 'z'], 'x']],
])('a %s field refuses each of %j, and has no value then', (type, values) => {
  for (const a of values) {
    const reading = readInput([FIELDS[type]], { a });
    expect(reading.problems).toMatchObject([{ code: 'INVALID_VALUE', path: ['a'] }]);
    expect(reading.values).toEqual({});
  }
});

test('null and an empty string count as left out, unless the field may be empty', () => {
  const field = textField('a', { required: true });
  for (const a of [null, '']) expect(problemsOf(field, { a })).toEqual(['MISSING_KEY']);
  expect(readInput([{ ...field, mayBeEmpty: true }], { a: '' }).values).toEqual({ a: '' });
});

test('an alias gives the value of its key, and must agree with it', () => {
  const field = textField('name', { aliases: ['title'] });
  expect(readInput([field], { title: 'x' }).values).toEqual({ name: 'x' });
  expect(problemsOf(field, { name: '1', title: 1 })).toEqual([]);
  expect(problemsOf(field, { name: 'x', title: 'y' })).toEqual(['INPUT_CONFLICT title']);
});

test('an unknown key gets the nearest one, or else all', () => {
  const { problems } = readInput([textField('labels')], { lables: 'x', zone: 'y' });
  expect(problems.map(({ hint }) => hint)).toEqual(['Did you mean "labels"?', 'Known inputs: labels.']);
});

test.each([false, true])('a wrong format keeps the value unless it is certain: %s', (certain) => {
  const { values, problems } = readInput([textField('a', { format: () => ({ detail: '', certain }) })], { a: 'x' });
  expect([values, problems.map(({ isFormat }) => isFormat)]).toEqual([certain ? {} : { a: 'x' }, [!certain]]);
});

test("a static input can't wait for a result", () => {
  for (const field of [textField('a', { isStatic: true }), asStatic(booleanField('a'))])
    expect(problemsOf(field, { a: LATE })).toEqual(['STATIC_REQUIRED a']);
  expect(problemsOf(archiveField(), { archive: { 'a.js': LATE } })).toEqual(['STATIC_REQUIRED archive']);
});

test('the check across members waits for an invalid member or an unknown boolean, but not for a string', () => {
  const rule = objectField('rules', [booleanField('on'), textField('id')], (_, path) => rejected(path, '', 'CONFLICT'));
  const rules = listField(rule, { min: 1, max: 2 });
  expect(problemsOf(rules, { rules: [{ id: LATE }, { on: 1 }] })).toEqual([
    'CONFLICT rules.0',
    'INVALID_VALUE rules.1.on',
  ]);
  expect(readInput([rules], { rules: [{ on: LATE }] })).toMatchObject({ problems: [], isPartial: true });
});

test.each([
  ['PRODUCTION', 'Write production.'],
  ['AES_256', 'Write aes-256.'],
  ['rsa-2048', 'Write RSA_2048.'],
  ['aes-257', undefined],
])('the choice %s is refused, with the hint %s', (a, hint) => {
  const { problems } = readInput([choiceField('a', ['production', 'aes-256', 'RSA_2048'])], { a });
  expect(problems.map((found) => [found.code, found.hint])).toEqual([['INVALID_VALUE', hint]]);
});
