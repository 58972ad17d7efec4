// The parts from which the providers and `infra schema` build the JSON Schema of a playbook.
import { inAnyCase } from '../text/characters.ts';
import { jsonEquals } from './value.ts';

export type JsonSchema = Readonly<Record<string, unknown>>;

/** The options of zod's `toJSONSchema`. Draft 7 is the newest that all editors read. */
export const CONVERSION = { target: 'draft-7', io: 'input', unrepresentable: 'any' } as const;

export interface ActionSchema {
  /** In full: `google.pubsub.topics.ensure`. */
  readonly name: string;
  readonly input: JsonSchema;
}

/** A provider's part of the playbook's schema. */
export interface ProviderSchema {
  readonly actions: readonly ActionSchema[];
  /** Patterns for the names of further actions, whose input is not described. */
  readonly otherActions: readonly string[];
  /** The tool keys whose values the provider defines. */
  readonly toolKeys: Readonly<Record<string, JsonSchema>>;
  readonly definitions: Readonly<Record<string, JsonSchema>>;
}

export function ref(name: string): JsonSchema {
  return { $ref: `#/definitions/${name}` };
}

/** Flat, because editors look only one `anyOf` deep for the keys of a list's element. */
export function anyOf(...options: readonly JsonSchema[]): { anyOf: JsonSchema[] } {
  return { anyOf: options.flatMap((option) => (Array.isArray(option['anyOf']) ? option['anyOf'] : option)) };
}

/** Draft 7 ignores the neighbours of a `$ref`. */
export function described(schema: JsonSchema, description: string | undefined): JsonSchema {
  return { description, ...('$ref' in schema ? anyOf(schema) : schema) };
}

export function orTemplate(...options: readonly JsonSchema[]): JsonSchema {
  return anyOf(...options, ref('templateOrEmpty'));
}

export function closedObject(properties: Readonly<Record<string, JsonSchema>>): JsonSchema {
  return { type: 'object', properties, additionalProperties: false };
}

/** A list whose elements may be repeated by `$loop`, or left out by `$when`. */
export function listOf(item: JsonSchema): JsonSchema {
  const built = { ...closedObject({ $loop: ref('loop'), $when: {}, $value: item }), required: ['$value'] };
  // An element can't be empty. If it could, editors would offer no keys after a bare dash.
  const options = anyOf(item, built).anyOf.map((one) =>
    jsonEquals(one, ref('templateOrEmpty')) ? ref('template') : one,
  );
  return orTemplate({ type: 'array', items: anyOf(...options) });
}

/** An input takes a number or boolean as text, and the other way round. A value may also be left empty. */
export const SCALAR_DEFINITIONS: Readonly<Record<string, JsonSchema>> = {
  templateOrEmpty: { type: ['string', 'null'], pattern: '\\{\\{|^$' },
  template: { type: 'string', pattern: '\\{\\{' },
  text: { type: ['string', 'number', 'boolean', 'null'] },
  numeral: { type: 'string', pattern: '^-?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?$' },
  number: orTemplate({ type: 'number' }, ref('numeral')),
  integer: orTemplate({ type: 'integer' }, { type: 'string', pattern: '^-?\\d+$' }),
  boolean: orTemplate({ type: 'boolean' }, { type: 'string', pattern: `^${inAnyCase(['true', 'false'])}$` }),
};
