// Writes the type of a playbook for dist/library.d.ts, from the JSON Schema that `infra schema` prints.
//
// The compiler finds a misspelt key only if one member of a union is left after it has compared `action`, `use` and
// `kind`. So no two members may accept the same action, and no pattern may cover an action that is known.

import type { ProviderSchema } from '../../src/core/values/json-schema.ts';
import { found, literal, type Schema } from './schema.ts';
import type * as Sources from './type-sources.ts';

type Definitions = Record<string, Schema>;
type TypeWriter = ReturnType<typeof typeWriter>;

/** The members of the unions below declare these keys. */
const CHOOSING_KEYS = ['action', 'service', 'input', 'use', 'with', 'tool', 'kind'];

/** The definitions that the types below stand for. */
const NAMES: Readonly<Record<string, string>> = {
  step: 'TypedStep',
  action: 'ActionName',
  defaults: 'Defaults',
  loop: 'Loop',
  loopElement: 'LoopElement',
  template: 'Template',
  templateOrEmpty: 'Open',
  text: 'Scalar',
  texts: 'List<Scalar>',
  numeral: 'Numeral',
  number: 'Numeric',
  integer: 'Numeric',
  boolean: 'Flag',
  duration: 'Seconds',
  time: 'string | null',
  unspecified: 'Unspecified',
};

const inside = (type: string) => `\${${type}}`;
const [STRING, NUMBER] = [inside('string'), inside('number')];

const HEAD = `/** One element of a playbook's \`workflow\`. */
export type TypedStep = (ActionStep & Call) | (ModuleStep & ModuleCall) | ToolStep;

type Template = \`${STRING}{{${STRING}\`;
/** Any value may be a template, or left empty. */
type Open = Template | '' | null;
type Scalar = string | number | boolean | null;
type Numeral = \`${NUMBER}\`;
type Numeric = number | Numeral | Open;
type Flag = boolean | AnyCase<'true' | 'false'> | Open;
type Seconds = \`${NUMBER}s\` | Open;
type Unspecified = \`${STRING}_UNSPECIFIED\`;
type AnyCase<Word extends string> = Word | Uppercase<Word> | Capitalize<Word>;
type Mapping<Value = unknown> = { readonly [key: string]: Value };
type List<Item> = readonly (Item | Template | Built<Item>)[] | Open;

/** A list in which an element has \`in\` or \`iterator\` is a list of nested loops. */
type LoopElement = Scalar | ((Mapping | object) & { in?: never; iterator?: never });

/** An element that \`$loop\` repeats, or that \`$when\` leaves out. */
interface Built<Item> {
  $loop?: Loop;
  $when?: unknown;
  $value: Item | Open;
}

type Letter = ${[...'abcdefghijklmnopqrstuvwxyz'].map(literal).join(' | ')};
/** The first letters of the words that don't start with these two. */
type Unlike<First extends Letter, Second extends Letter> = Exclude<Letter, First> | \`${inside('First')}${inside('Exclude<Letter, Second>')}\`;

type ActionName = NonNullable<Call['action']>;
type WithVerb<Kind extends string> = \`${inside('Kind')}.${inside('Verb')}\`;
type Service<Name extends string> = Name | \`${inside('Name')}.googleapis.com\` | Template;

interface ToolStep extends StepKeys {
  tool: Tool | readonly Tool[];
  action?: never;
  use?: never;
}

type Tool = (ToolKeys & Call) | OtherTool;

/** infra never runs NoETL's other tools, so their keys are not checked. */
interface OtherTool extends Mapping {
  kind: \`${inside("Unlike<'p', 'r'>")}${STRING}\`;
  action?: never;
}

/** \`defaults\` or a template gives the action, so its input is not known. */
interface _UnknownCall {
  action?: Template;
  service?: string;
  input?: Mapping | Open;
}

/** The kinds of a service that rest on general rules. Only a plan checks their input. */
interface GenericCall<Name extends string, Short extends string> {
  action: \`google.${inside('Name')}.${inside('Short')}\` | Short;
  service?: Service<Name>;
  input?: Mapping | Open;
}

interface OtherServiceCall {
  action: \`google.${inside('OtherService')}.${STRING}.${inside('Verb')}\`;
  service?: string;
  input?: Mapping | Open;
}

interface ShortOtherServiceCall {
  action: \`${inside("Exclude<Unlike<'g', 'o'>, 'y'>")}${STRING}\`;
  service: Service<OtherService>;
  input?: Mapping | Open;
}

interface OwnModuleCall {
  use: \`${STRING}.${inside("'yaml' | 'yml' | 'json'")}\`;
  with?: Mapping | Open;
}`;

export async function playbookTypes(code: typeof Sources): Promise<string[]> {
  const { definitions, ...root }: Schema & { definitions: Definitions } = JSON.parse(await code.playbookSchemaText());
  const providers = await code.providerSchemas([]);
  const writer = typeWriter(definitions);
  const { declare } = writer;
  const defined = (id: string) => found(definitions[id], id);
  const keysOf = ({ properties = {}, required = [] }: Schema, isWanted: (key: string) => boolean) => ({
    required,
    properties: Object.fromEntries(
      Object.entries(properties).filter(([key]) => isWanted(key) && !CHOOSING_KEYS.includes(key)),
    ),
  });
  const stepKeys = (isWanted: (key: string) => boolean) => keysOf(defined('step'), isWanted);
  const isShort = (key: string) => key in code.SHORT_KEYS;
  const tool = found(defined('tool').then, 'keys of a tool');
  const known = knownCalls(providers, definitions, writer, code.PLACE_KEYS);
  const generic = genericCalls(providers);
  const modules = [...code.shippedInputs()].map(([use, inputs]) => {
    const name = typeName(`${use} call`);
    return { name, text: declare(name, { required: ['use'], properties: { use: { const: use }, with: inputs } }) };
  });
  // The compiler checks the input of a misspelt action against the last member, by place or by name.
  const otherCalls = ['OtherServiceCall', 'ShortOtherServiceCall', '_UnknownCall'];
  // Programs read `workflow` without a check. One that only computes writes `workflow: []`.
  const typedRoot = { ...root, required: [...(root.required ?? []), 'workflow'] };
  const sections = [
    '/** A playbook whose keys, actions and inputs the compiler checks. */\n' +
      `export ${declare('TypedPlaybook', typedRoot, [`[key: \`x-${STRING}\`]: unknown;`])}`,
    HEAD,
    `type Loop = ${writer.typeOf(defined('loop'), '')};`,
    declare('Defaults', defined('defaults')),
    declare(
      'StepKeys',
      stepKeys((key) => !isShort(key)),
    ),
    declare('ActionStep extends StepKeys', stepKeys(isShort), ['use?: never;', 'tool?: never;']),
    declare(
      'ModuleStep extends StepKeys',
      stepKeys((key) => isShort(key) && code.USE_KEYS.includes(key)),
      ['action?: never;', 'tool?: never;'],
    ),
    declare('ToolKeys', keysOf(tool, Boolean), ["kind?: 'provider';"]),
    union('Verb', generic.verbs.map(literal)),
    union('OtherService', generic.otherServices.map(literal)),
    union('Call', [...known.map(({ name }) => name), ...generic.calls, ...otherCalls]),
    union('ModuleCall', [...modules.map(({ name }) => name), 'OwnModuleCall']),
    ...[...known, ...modules].map(({ text }) => text),
  ];
  return [...sections, ...writer.definitions()];
}

/** One interface for the actions of a kind that share their input. */
function knownCalls(
  providers: readonly ProviderSchema[],
  definitions: Definitions,
  { declare }: TypeWriter,
  placeKeys: readonly string[],
) {
  const groups = new Map<string, { input: Schema; first: string; names: string[] }>();
  for (const { name, input } of providers.flatMap(({ actions }) => actions)) {
    const key = JSON.stringify([name.replace(/\.\w+$/, ''), input]);
    groups.getOrInsert(key, { input, first: name, names: [] }).names.push(name);
  }
  return [...groups.values()].map(({ input, first, names }) => {
    const [provider, service] = first.split('.');
    const short = provider === 'google' ? names.map((one) => one.slice(`google.${service}.`.length)) : [];
    const name = typeName(`${first} call`);
    // A name of its own keeps the compiler's messages short.
    if (input.$ref === undefined) definitions[`${first} input`] = input;
    const named = input.$ref === undefined ? { $ref: `#/definitions/${first} input` } : input;
    const properties = {
      action: { enum: [...names, ...short] },
      input: { anyOf: [named, { $ref: '#/definitions/templateOrEmpty' }] },
    };
    // The compiler tells members apart by `service` only if one of them has no pattern for it.
    const beside =
      provider === 'google'
        ? [`service?: Service<${literal(service)}>;`]
        : ['service?: undefined;', ...placeKeys.map((key) => `${key}?: never;`)];
    return { name, text: declare(name, { required: ['action'], properties }, beside) };
  });
}

/** The schema has one pattern for the kinds of each service that it describes, and one for the other services. */
function genericCalls(providers: readonly ProviderSchema[]) {
  const known = new Set(providers.flatMap(({ actions }) => actions.map(({ name }) => name)));
  const generic: Record<'calls' | 'otherServices' | 'verbs', string[]> = { calls: [], otherServices: [], verbs: [] };
  for (const pattern of providers.flatMap(({ otherActions }) => otherActions)) {
    const parts = /^\^google\.(?:(\w+)\.\((.*)\)|\((.*)\)\.\.\+)\.\((.*)\)\$$/.exec(pattern.replaceAll('\\.', '.'));
    if (parts === null) throw new Error(`No type is known for the actions ${pattern}.`);
    const [, service = '', kinds = '', otherServices, verbs = ''] = parts;
    generic.verbs = verbs.split('|');
    if (otherServices !== undefined) generic.otherServices = otherServices.split('|');
    else generic.calls.push(...callsOfService(service, kinds.split('|').filter(Boolean), generic.verbs, known));
  }
  return generic;
}

/** The API tables may add reads to a kind that is written by hand. */
function callsOfService(
  service: string,
  kinds: readonly string[],
  verbs: readonly string[],
  known: ReadonlySet<string>,
): string[] {
  const openVerbs = (kind: string) => verbs.filter((verb) => !known.has(`google.${service}.${kind}.${verb}`));
  const whole = kinds.filter((kind) => openVerbs(kind).length === verbs.length);
  const rest = kinds
    .filter((kind) => !whole.includes(kind))
    .flatMap((kind) => openVerbs(kind).map((verb) => `${kind}.${verb}`));
  const ofWhole = whole.length === 0 ? [] : [`WithVerb<${whole.map(literal).join(' | ')}>`];
  const actions = [...ofWhole, ...rest.map(literal)];
  return actions.length === 0 ? [] : [`GenericCall<${literal(service)}, ${actions.join(' | ')}>`];
}

/** Writes types, and remembers the definitions that they refer to. */
function typeWriter(definitions: Definitions) {
  const wanted = new Map<string, string>();

  function nameOf(reference: string): string {
    const id = reference.replace('#/definitions/', '');
    if (NAMES[id] !== undefined) return NAMES[id];
    // zod makes up the id of the one recursive schema.
    const name = id === '__schema0' ? 'InputDeclaration' : typeName(id);
    if ((wanted.get(name) ?? id) !== id) throw new Error(`${id} and ${wanted.get(name)} would both be ${name}.`);
    wanted.set(name, id);
    return name;
  }

  function typeOf(schema: Schema, indent: string): string {
    return [...new Set(optionsOf(schema, indent))].join(' | ');
  }

  function optionsOf(schema: Schema, indent: string): string[] {
    if (schema.$ref !== undefined) return [nameOf(schema.$ref)];
    if ('const' in schema || schema.enum) return (schema.enum ?? [schema.const]).map(literal);
    const choices = schema.anyOf ?? schema.oneOf;
    if (choices) return shortest(choices.flatMap((choice) => optionsOf(choice, indent)));
    if (typeof schema.type === 'object') return schema.type.flatMap((type) => optionsOf({ ...schema, type }, indent));
    if (schema.type === 'array') return [listType(schema.items ?? {}, indent)];
    if (schema.properties) return [objectType(schema, indent)];
    if (schema.type === 'object') return [`Mapping<${typeOf(schema.additionalProperties || {}, indent)}>`];
    if (schema.type === 'string') return [textType(schema.pattern)];
    return [schema.type === 'integer' ? 'number' : (schema.type ?? 'unknown')];
  }

  function listType(items: Schema, indent: string): string {
    const built = items.anyOf?.find(({ properties }) => properties?.['$value'])?.properties?.['$value'];
    if (built === undefined) return `ReadonlyArray<${typeOf(items, indent)}>`;
    return `List<${[...new Set(optionsOf(built, indent))].filter((one) => one !== 'Open').join(' | ')}>`;
  }

  function objectType(
    { properties = {}, required = [], additionalProperties: others = false }: Schema,
    indent: string,
    more: readonly string[] = [],
  ): string {
    const deeper = `${indent}  `;
    const members = Object.entries(properties).flatMap(([key, schema]) => {
      const { description } = schema;
      const comment = description === undefined ? [] : [`/** ${description.replaceAll('*/', '*\\/')} */`];
      const name = /^[a-z_$][\w$]*$/i.test(key) ? key : literal(key);
      const type = typeOf(schema, deeper);
      return [...comment, required.includes(key) ? `${name}: ${type};` : `${name}?: ${type};`];
    });
    const lines = [...members, ...more, ...(others === false ? [] : ['[key: string]: unknown;'])];
    // Without a member, the compiler would accept any key.
    if (lines.length === 0) lines.push('[key: string]: never;');
    return `{\n${lines.map((line) => `${deeper}${line}\n`).join('')}${indent}}`;
  }

  const declare = (head: string, schema: Schema, more?: readonly string[]) =>
    `interface ${head} ${objectType(schema, '', more)}`;

  /** A definition may refer to further ones, which join the map while it is read. */
  function* written() {
    for (const [name, id] of wanted) {
      const schema = found(definitions[id], id);
      yield schema.properties ? declare(name, schema) : `type ${name} = ${typeOf(schema, '')};`;
    }
  }

  return { declare, typeOf, definitions: written };
}

/** Leaves out the options that another one covers. */
function shortest(options: readonly string[]): string[] {
  if (options.includes('unknown')) return ['unknown'];
  const scalars = ['string', 'number', 'boolean', 'Open'];
  if (scalars.every((one) => options.includes(one)))
    return ['Scalar', ...options.filter((one) => !scalars.includes(one))];
  const coversOpen = options.some((one) => /^(List<|Scalar$|Numeric$|Flag$)/.test(one));
  return options.filter((one) => !(coversOpen && one === 'Open'));
}

/** A type can't hold a pattern, so only a choice of words in any case stays narrow. */
function textType(pattern = ''): string {
  const words = /^\^\(?(?:\?:)?((?:\[\w\w\]|[\w|-])+)\)?\$$/.exec(pattern)?.[1];
  if (words === undefined) return 'string';
  const choices = words
    .replace(/\[(\w)\w\]/g, '$1')
    .toLowerCase()
    .split('|');
  return `AnyCase<${choices.map(literal).join(' | ')}>`;
}

function union(name: string, members: readonly string[]): string {
  return `type ${name} =\n${members.map((member) => `  | ${member}`).join('\n')};`;
}

/** `pubsub.v1.Topic` gives `PubsubV1Topic`. */
function typeName(id: string): string {
  return id.replace(/(?:^|[^a-zA-Z0-9]+)(\w)/g, (_, first: string) => first.toUpperCase());
}
