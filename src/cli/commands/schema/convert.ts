import * as z from 'zod/mini';
import { CONVERSION, described, type JsonSchema, listOf, orTemplate } from '../../../core/values/json-schema.ts';
import { isJsonObject, omit } from '../../../core/values/value.ts';
import { type KeyTable, mappingOf } from '../../../playbook/yaml/key-table.ts';

type Converted = z.core.JSONSchema.BaseSchema;
/** Takes the schema that zod gives for a key's value, and returns the one to print. */
type Refine = (key: string, schema: Converted) => JsonSchema;

export function convert(schema: z.ZodMiniType): Converted {
  return omit(z.toJSONSchema(schema, CONVERSION), ['$schema']);
}

/** The schema of a mapping, with each key's description. */
export function tableSchema(table: KeyTable, refine: Refine) {
  const { properties = {}, ...mapping } = convert(mappingOf(table));
  const entries = Object.entries(properties).map(([key, property]): [string, JsonSchema] => {
    const { description, ...schema } = typeof property === 'object' ? property : {};
    const refined = table[key] === null ? schema : refine(key, schema);
    return [key, described(refined, description)];
  });
  return { ...mapping, properties: Object.fromEntries(entries) };
}

/** Allows a template in place of the value, and of each of its members. */
export function withTemplates(schema: Converted): JsonSchema {
  const inMembers = (option: Converted): JsonSchema => {
    if (isJsonObject(option.items)) return listOf(option.items);
    if (option.properties === undefined) return option;
    const members = Object.entries(option.properties).map(([key, one]) => [
      key,
      typeof one === 'object' ? withTemplates(one) : one,
    ]);
    return { ...option, properties: Object.fromEntries(members) };
  };
  return orTemplate(...(schema.anyOf ?? [schema]).map(inMembers));
}

/** One definition a line keeps a file of thousands small, and its diffs readable. */
export function schemaText(title: string, { definitions, ...schema }: JsonSchema): string {
  const head = JSON.stringify({ $schema: 'http://json-schema.org/draft-07/schema#', title, ...schema }, null, 2);
  const lines = Object.entries(definitions ?? {}).map(
    ([name, one]) => `    ${JSON.stringify(name)}: ${JSON.stringify(one)}`,
  );
  if (lines.length === 0) return `${head}\n`;
  return `${head.slice(0, -'\n}'.length)},\n  "definitions": {\n${lines.join(',\n')}\n  }\n}\n`;
}
