import { parse } from 'yaml';
import { closedObject, described, type JsonSchema, listOf, orTemplate, ref } from '../../../core/values/json-schema.ts';
import type { InputSpec } from '../../../playbook/modules/inputs.ts';
import { shippedNames, shippedText } from '../../../playbook/modules/shipped-modules.ts';
import { ROOT_KEYS } from '../../../playbook/syntax/keys.ts';

/** The schema of `with` for each module that ships with infra, by its `use`. */
export function shippedInputs(): ReadonlyMap<string, JsonSchema> {
  const inputsOf = (name: string) => ROOT_KEYS.inputs.schema().parse(parse(shippedText(name) ?? '').inputs);
  return new Map(shippedNames().map((name) => [`infra/${name}`, membersSchema(inputsOf(name))]));
}

function membersSchema(members: Readonly<Record<string, InputSpec>>): JsonSchema {
  const entries = Object.entries(members).map(([key, spec]) => [key, described(valueSchema(spec), spec.description)]);
  return orTemplate(closedObject(Object.fromEntries(entries)));
}

function valueSchema({ type, enum: choices, items, properties, minimum, maximum }: InputSpec): JsonSchema {
  if (choices !== undefined) return orTemplate({ enum: choices });
  if (type === 'array') return listOf(items === undefined ? {} : valueSchema(items));
  if (type === 'object') return properties === undefined ? orTemplate({ type }) : membersSchema(properties);
  if (type === 'integer' || type === 'number') return orTemplate({ type, minimum, maximum });
  return ref(type === 'string' ? 'text' : type);
}
