// Turns the definitions of inputs into JSON Schema. Only `infra schema` and `infra init` load this file.
import * as z from 'zod/mini';
import { inAnyCase } from '../../core/text/characters.ts';
import {
  CONVERSION,
  closedObject,
  described,
  type JsonSchema,
  listOf,
  orTemplate,
  ref,
} from '../../core/values/json-schema.ts';
import { omit } from '../../core/values/value.ts';
import type { InputField } from './inputs.ts';

/** No key is required here, because `defaults` may give it. */
export function propertiesOf(fields: readonly InputField[]): Record<string, JsonSchema> {
  const entries = fields.flatMap((field) => {
    const schema = valueSchema(field);
    return [
      [field.key, field.required ? described(schema, 'Required.') : schema],
      ...field.aliases.map((alias) => [alias, described(schema, `The same as ${field.key}.`)]),
    ];
  });
  return Object.fromEntries(entries);
}

function valueSchema(field: InputField): JsonSchema {
  if (field.members !== undefined) return orTemplate(closedObject(propertiesOf(field.members)));
  if (field.item !== undefined) return listOf(valueSchema(field.item));
  const converted = z.toJSONSchema(field.schema(), CONVERSION);
  const schema = omit(converted, ['$schema']);
  if (converted.enum !== undefined) return orTemplate(schema, ...otherCases(field, converted.enum.map(String)));
  if (converted.type === 'string') return ref('text');
  if (converted.type === 'boolean') return ref('boolean');
  return converted.minimum === undefined ? orTemplate(schema) : orTemplate(schema, ref('numeral'));
}

function otherCases(field: InputField, choices: readonly string[]): JsonSchema[] {
  const takesUpperCase = (word: string) =>
    word !== word.toUpperCase() && field.read(word.toUpperCase(), []).value === word;
  return choices.every(takesUpperCase) ? [{ type: 'string', pattern: `^${inAnyCase(choices)}$` }] : [];
}
