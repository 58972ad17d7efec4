// The parts from which the providers and `infra schema` build the JSON Schema of a playbook.
import { inAnyCase } from '../text/characters.ts';
import { jsonEquals } from './value.ts';

export type JsonSchema = Readonly<Record<string, unknown>>;

/** The options of zod's `toJSONSchema`. Draft 7 is the newest that all editors read. */
export const CONVERSION = { target: 'draft-7', io: 'input', unrepresentable: 'any' } as const;

export interface ActionSchema {
  /** The action's full name, such as `google.pubsub.topics.ensure`. */
  readonly name: string;
  readonly input: JsonSchema;
}

/** A provider's part of the playbook's schema. */
export interface ProviderSchema {
  readonly actions: readonly ActionSchema[];
  /** Regular expressions for the names of further valid actions, whose input the schema does not describe. */
  readonly otherActions: readonly string[];
  /** The schemas of the keys under a step's `tool` whose values this provider defines. */
  readonly toolKeys: Readonly<Record<string, JsonSchema>>;
  readonly definitions: Readonly<Record<string, JsonSchema>>;
}

export function ref(name: string): JsonSchema {
  return { $ref: `#/definitions/${name}` };
}

/**
 * An `anyOf` in which nested `anyOf`s are flattened, because editors look only one level deep to complete list
 * elements.
 */
export function anyOf(...options: readonly JsonSchema[]): { anyOf: JsonSchema[] } {
  return { anyOf: options.flatMap((option) => (Array.isArray(option['anyOf']) ? option['anyOf'] : option)) };
}

/** Adds a description to a schema. A `$ref` is wrapped in `anyOf`, because draft 7 ignores the keys beside a `$ref`. */
export function described(schema: JsonSchema, description: string | undefined): JsonSchema {
  return { description, ...('$ref' in schema ? anyOf(schema) : schema) };
}

export function orTemplate(...options: readonly JsonSchema[]): JsonSchema {
  return anyOf(...options, ref('templateOrEmpty'));
}

export function closedObject(properties: Readonly<Record<string, JsonSchema>>): JsonSchema {
  return { type: 'object', properties, additionalProperties: false };
}

/** The schema of a list in a playbook. An element may also be repeated by `$loop` or left out by `$when`. */
export function listOf(item: JsonSchema): JsonSchema {
  const built = { ...closedObject({ $loop: ref('loop'), $when: {}, $value: item }), required: ['$value'] };
  // The schema must not allow an empty element. If it did, editors would suggest no keys after a bare `-`.
  const options = anyOf(item, built).anyOf.map((one) =>
    jsonEquals(one, ref('templateOrEmpty')) ? ref('template') : one,
  );
  return orTemplate({ type: 'array', items: anyOf(...options) });
}

/**
 * The schemas of scalar inputs. A number or boolean may be written as a string, and a string as a number or boolean.
 * Any of them may also be a template, or empty.
 */
export const SCALAR_DEFINITIONS: Readonly<Record<string, JsonSchema>> = {
  templateOrEmpty: { type: ['string', 'null'], pattern: '\\{\\{|^$' },
  template: { type: 'string', pattern: '\\{\\{' },
  text: { type: ['string', 'number', 'boolean', 'null'] },
  numeral: { type: 'string', pattern: '^-?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?$' },
  number: orTemplate({ type: 'number' }, ref('numeral')),
  integer: orTemplate({ type: 'integer' }, { type: 'string', pattern: '^-?\\d+$' }),
  boolean: orTemplate({ type: 'boolean' }, { type: 'string', pattern: `^${inAnyCase(['true', 'false'])}$` }),
};
