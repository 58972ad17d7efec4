import { snakeCase } from '../../../core/text/characters.ts';
import { POLICY_KEYS } from '../../../policy/policy-file.ts';
import { schemaText, tableSchema } from './convert.ts';

/** Each key has two names, and a required one needs either. */
export function policySchemaText(): string {
  const { properties, required = [], ...mapping } = tableSchema(POLICY_KEYS, (_, schema) => schema);
  const inSnakeCase = Object.entries(properties).map(([key, schema]) => [snakeCase(key), schema]);
  const allOf = required.map((key) => ({
    oneOf: [...new Set([key, snakeCase(key)])].map((one) => ({ required: [one] })),
  }));
  return schemaText('infra policy', {
    ...mapping,
    properties: { ...properties, ...Object.fromEntries(inSnakeCase) },
    allOf,
  });
}
