// Google's part of the playbook's JSON Schema. Written kinds give their zod schemas, and generic kinds their tables.

import { advice, finished } from '../../../core/command-hints.ts';
import { failure } from '../../../core/diagnostics.ts';
import { distinctJson } from '../../../core/distinct.ts';
import { upperFirst } from '../../../core/text/characters.ts';
import { didYouMean } from '../../../core/text/did-you-mean.ts';
import {
  type ActionSchema,
  anyOf,
  closedObject,
  described,
  type JsonSchema,
  listOf,
  orTemplate,
  type ProviderSchema,
  ref,
} from '../../../core/values/json-schema.ts';
import { omit } from '../../../core/values/value.ts';
import { propertiesOf } from '../../kit/input-schema.ts';
import { ACTIONS, GENERIC_KINDS, type GoogleAction } from '../actions.ts';
import type { GenericDefinition } from '../generic/definition.ts';
import { SCALARS } from '../generic/input/validate.ts';
import { collectionPaths } from '../generic/model/collections.ts';
import { Field } from '../generic/model/field.ts';
import type { Rules } from '../generic/model/kind-rules.ts';
import { namingOf } from '../generic/model/name-templates.ts';
import { referenceAt } from '../generic/model/references.ts';
import { validatedIn } from '../generic/model/value-limits.ts';
import { kindsOfPath } from '../tables/names.ts';
import { serviceNames } from '../tables/tables.ts';
import { type Describe, describeInput } from './field-descriptions.ts';
import { limitWords } from './limit-words.ts';
import { keysByInput, referenceTrait } from './short-form.ts';

const VERB = '(ensure|delete|describe|list)';

/** Describes the written and the refined kinds, and every kind of `services`. */
export function googleSchema(services: readonly string[], describe?: Describe): ProviderSchema {
  const refined = GENERIC_KINDS.refinements.filter(describesFields).map(({ kind }) => kind);
  const names = new Set([...refined, ...services.flatMap((service) => GENERIC_KINDS.kindsOf(knownService(service)))]);
  const kinds = [...names].sort().flatMap((name) => GENERIC_KINDS.named(name) ?? []);
  const types = new ApiTypes(describe);
  const generic = kinds.flatMap((kind) => genericActions(kind, types)).filter(({ name }) => !ACTIONS.has(name));
  const actions = [...[...ACTIONS.values()].map((action) => handWrittenSchema(action, describe)), ...generic];
  return { actions, otherActions: otherActions(actions), toolKeys: {}, definitions: types.definitions };
}

/** Many kinds have rules for their deletion, lock, dangers or drift alone. Their fields would multiply the schema's size. */
function describesFields(rules: Rules): boolean {
  const { naming, input, changes, compare, lists, choices, health, update, fields = {} } = rules;
  const keys = Object.keys({ ...naming, ...input, ...changes, ...compare, ...lists, ...choices, ...health, ...update });
  return keys.length > 0 || Object.values(fields).some(({ moved, omitsDefault }) => moved?.explains ?? omitsDefault);
}

function knownService(given: string): string {
  const service = given.replace(/^google\.|\.googleapis\.com$/g, '');
  if (serviceNames().includes(service)) return service;
  const hint =
    didYouMean(service, serviceNames()) ?? advice`\`${finished('infra explain google')}\` lists the services`;
  throw failure('USAGE', `Google has no service "${given}".`, hint);
}

/** A misspelt kind is found only in the services that have a described action. Listing all would read every table. */
function otherActions(actions: readonly ActionSchema[]): string[] {
  const inUse = new Set(actions.map(({ name }) => name.split('.')[1]));
  const patternOf = (service: string) => {
    const kinds = [...new Set(collectionPaths(service).flatMap(kindsOfPath))].join('|').replaceAll('.', '\\.');
    return `^google\\.${service}\\.(${kinds})\\.${VERB}$`;
  };
  const others = serviceNames().filter((service) => !inUse.has(service));
  return [
    ...serviceNames()
      .filter((service) => inUse.has(service))
      .map(patternOf),
    `^google\\.(${others.join('|')})\\..+\\.${VERB}$`,
  ];
}

const fromKey = (key: string) => `Default: the key \`${key}\`.`;

/** Adds a sentence to the schema's description. Google's own often begin with our "Required." */
function withSentence(schema: JsonSchema, sentence: string | undefined): JsonSchema {
  if (sentence === undefined) return schema;
  const own = String(schema['description'] ?? '');
  return described(omit(schema, ['description']), sentence.startsWith(own) ? sentence : `${own} ${sentence}`);
}

/** An input that expands into one step per element takes a name, a list of names, or a map of either. */
function handWrittenSchema({ spec, action: { input, expand } }: GoogleAction, describe?: Describe): ActionSchema {
  const names = [ref('text'), listOf(ref('text'))];
  const oneOrMany = {
    description: expand?.description,
    anyOf: [...names, { type: 'object', additionalProperties: { anyOf: names } }],
  };
  const expanded = Object.fromEntries((expand?.keys ?? []).map((key) => [key, oneOrMany]));
  const properties: Record<string, JsonSchema> = { ...propertiesOf(input), ...expanded };
  for (const [name, key] of keysByInput(spec.name)) properties[name] = described(ref('text'), fromKey(key));
  for (const [name, schema] of Object.entries(properties))
    properties[name] = withSentence(schema, describe && describeInput(describe, spec.name, name));
  return { name: spec.name, input: closedObject(properties) };
}

/**
 * All actions but `list` share one input schema, because a delete or a read may repeat the input of its ensure step.
 */
function genericActions({ api, actions }: GenericDefinition, types: ApiTypes): ActionSchema[] {
  const resources = api.collections().map((collection) => new Field(collection));
  const keys = new Set([
    ...actions.flatMap(({ input }) => input.map(({ key }) => key)),
    ...namingOf(api).inputs,
    ...(api.rules.input.extraKeys ?? []),
    ...resources.flatMap(({ writableKeys }) => writableKeys),
  ]);
  // The resource's name chooses the collection, so a key accepts the values of every collection.
  const schemaOf = (key: string): JsonSchema => {
    const owners = resources.filter(({ writableKeys }) => writableKeys.includes(key));
    const schemas = owners.map((resource) => types.member(resource.at(key)));
    const distinct = distinctJson(schemas);
    const schema = distinct.length > 1 ? anyOf(...distinct) : (distinct[0] ?? ref('text'));
    return owners[0] === undefined ? schema : types.explained(schema, owners[0], key);
  };
  const given = keysByInput(`google.${(actions.find(({ kind }) => kind === 'ensure') ?? actions[0])?.name}`);
  const memberOf = (key: string): [string, JsonSchema] => {
    const [schema, commonKey, referred] = [
      schemaOf(key),
      given.get(key),
      referenceTrait(referenceAt(api.rules.references, key)),
    ];
    if (commonKey !== undefined) return [key, described(ref('text'), fromKey(commonKey))];
    if (referred === null) return [key, schema];
    return [key, withSentence(schema, `${upperFirst(referred)}.`)];
  };
  const input = types.define(`google.${api.name}`, () => closedObject(Object.fromEntries([...keys].map(memberOf))));
  const ofList = ['parent', ...namingOf(api).inputs, ...Object.keys(api.rules.naming.context ?? {})];
  const listInput = closedObject(Object.fromEntries(ofList.map((key) => [key, ref('text')])));
  return actions.map(({ name }) => ({ name: `google.${name}`, input: name.endsWith('.list') ? listInput : input }));
}

/** Defines each type of the API tables once. Types may contain themselves. */
class ApiTypes {
  readonly definitions: Record<string, JsonSchema> = {};
  readonly #describe: Describe | undefined;
  /** By type: the limits inside each of its definitions. */
  readonly #variants = new Map<string, string[]>();

  constructor(describe: Describe | undefined) {
    this.#describe = describe;
  }

  define(name: string, build: () => JsonSchema): JsonSchema {
    if (!Object.hasOwn(this.definitions, name)) {
      this.definitions[name] = {};
      this.definitions[name] = build();
    }
    return ref(name);
  }

  member(field: Field): JsonSchema {
    const schema = this.#value(field);
    return field.isRequired ? described(schema, 'Required.') : schema;
  }

  /** The limits are only words. A plan merely warns of them, so the schema must reject nothing by them. */
  explained(schema: JsonSchema, holder: Field, key: string): JsonSchema {
    const words = limitWords(holder, key);
    const limits = words.length === 0 ? undefined : `Limits: ${words.join('; ')}.`;
    return withSentence(withSentence(schema, this.#describe?.(holder, key)), limits);
  }

  /** A type whose limits depend on where it is used has a definition for each set of them. */
  #nameOf({ typeName, collection, names }: Field): string {
    const start = `${names.shape}.`;
    const inside = [...validatedIn(collection)].filter(([path]) => path.startsWith(start));
    const variant = JSON.stringify(inside.map(([path, limits]) => [path.slice(start.length), limits]));
    const variants = this.#variants.get(typeName) ?? [];
    if (!variants.includes(variant)) this.#variants.set(typeName, [...variants, variant]);
    const number = this.#variants.get(typeName)?.indexOf(variant) ?? 0;
    return number === 0 ? typeName : `${typeName}.${number + 1}`;
  }

  #value(field: Field): JsonSchema {
    const { type } = field;
    switch (type) {
      case 'any':
        return {};
      case 'list':
        return field.item.type === 'text'
          ? this.define('texts', () => listOf(ref('text')))
          : listOf(this.#value(field.item));
      case 'map':
        return orTemplate({ type: 'object', additionalProperties: this.#value(field.at('*')) });
      case 'object':
        return orTemplate(this.define(this.#nameOf(field), () => this.#object(field)));
      case 'enum':
        return this.#choice(field);
      case 'int64':
        return ref('integer');
      case 'bytes':
        return ref('text');
      case 'duration':
      case 'time':
        return this.define(type, () =>
          orTemplate({ type: 'string', pattern: SCALARS[type]?.form.source, description: SCALARS[type]?.expected }),
        );
      default:
        return ref(type);
    }
  }

  #object(field: Field): JsonSchema {
    const schemaOf = (key: string) => this.explained(this.member(field.at(key)), field, key);
    return closedObject(Object.fromEntries(field.writableKeys.map((key) => [key, schemaOf(key)])));
  }

  #choice({ values }: Field): JsonSchema {
    const named = [...new Set(values)].filter((value) => value !== '');
    const unspecified = this.define('unspecified', () => ({ type: 'string', pattern: '^\\w+_UNSPECIFIED$' }));
    // `validate` judges whether another number, as in POSTGRES_29, is a later version.
    const numbered = named.filter((value) => /^\w*\d\w*$/.test(value));
    const forms = new Set(numbered.map((value) => value.replace(/\d+/g, ({ length }) => `\\d{1,${length}}`)));
    const versions = forms.size > 0 ? [{ type: 'string', pattern: `^(${[...forms].join('|')})$` }] : [];
    return orTemplate(
      ...(named.length > 0 ? [{ enum: named }] : []),
      ...versions,
      ...(values.includes('') ? [unspecified] : []),
    );
  }
}
