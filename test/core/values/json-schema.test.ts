import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { anyOf, described, listOf, orTemplate, ref, SCALAR_DEFINITIONS } from '../../../src/core/values/json-schema.ts';

const [TEXT, NUMBER] = [{ type: 'string' }, { type: 'number' }];

test('nested choices are flattened, because editors look only one level deep', () => {
  expect(anyOf(anyOf(TEXT, NUMBER), ref('a'))).toEqual({ anyOf: [TEXT, NUMBER, { $ref: '#/definitions/a' }] });
});

test('a description never stands beside a reference, where draft 7 ignores it', () => {
  expect(described(TEXT, 'A name.')).toEqual({ ...TEXT, description: 'A name.' });
  expect(described(ref('a'), 'A name.')).toEqual({ anyOf: [ref('a')], description: 'A name.' });
});

test('a list may be a template or empty, and its element a template or a $value, but never empty', () => {
  const definitions = { ...SCALAR_DEFINITIONS, loop: { type: 'object' } };
  const accepts = new Ajv({ strict: false }).compile({ ...listOf(orTemplate(NUMBER)), definitions });
  const lists = [
    '{{ a }}',
    '',
    null,
    [],
    [1, '{{ a }}'],
    [{ $value: 1 }],
    [{ $loop: {}, $when: true, $value: '{{ a }}' }],
  ];
  const others = [
    1,
    'a',
    ['a'],
    [''],
    [null],
    [{ $when: true }],
    [{ $value: 'a' }],
    [{ $value: 1, other: 1 }],
    [{ $loop: 1, $value: 1 }],
  ];
  expect([...lists, ...others].filter((value) => accepts(value))).toEqual(lists);
});

test.each([
  ['numeral', ['7', '-0.5', '.5', '1e3'], ['', '1,5', '7s']],
  ['template', ['a{{ b }}'], ['', 'a']],
  ['templateOrEmpty', ['a{{ b }}', ''], ['a']],
])('the strings of a %s are %j, and not %j', (name, valid, invalid) => {
  const pattern = new RegExp(String(SCALAR_DEFINITIONS[name]?.['pattern']));
  expect([...valid, ...invalid].filter((text) => pattern.test(text))).toEqual(valid);
});
