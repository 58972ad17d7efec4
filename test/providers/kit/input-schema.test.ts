import { expect, test } from 'vitest';
import { listOf, orTemplate, ref } from '../../../src/core/values/json-schema.ts';
import { propertiesOf } from '../../../src/providers/kit/input-schema.ts';
import {
  booleanField,
  choiceField,
  listField,
  numberField,
  objectField,
  textField,
} from '../../../src/providers/kit/inputs.ts';

test('a required key and an alias say so in their descriptions', () => {
  expect(propertiesOf([textField('name', { required: true, aliases: ['title'] })])).toMatchObject({
    name: { description: 'Required.' },
    title: { description: 'The same as name.' },
  });
});

test('each sort of field also takes the strings that it reads', () => {
  const fields = [
    booleanField('on'),
    listField(textField('ids'), { min: 1, max: 2 }),
    numberField('size', { min: 1, max: 9 }),
  ];
  expect(propertiesOf(fields)).toEqual({
    on: ref('boolean'),
    ids: listOf(ref('text')),
    size: orTemplate({ type: 'integer', minimum: 1, maximum: 9 }, ref('numeral')),
  });
});

test('an object takes no other members', () => {
  const schema = JSON.stringify(propertiesOf([objectField('disk', [textField('id')])]));
  expect(schema).toContain('"additionalProperties":false');
});

test('a choice takes other cases only if its field does', () => {
  const schemaOf = (options = {}) => JSON.stringify(propertiesOf([choiceField('a', ['tcp'], options)]));
  expect(schemaOf({ normalize: (text: string) => text.toLowerCase() })).toMatch(/\[(tT|Tt)\]/);
  expect(schemaOf()).not.toMatch(/\[(tT|Tt)\]/);
});
