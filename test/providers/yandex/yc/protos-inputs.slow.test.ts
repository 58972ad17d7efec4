// Holds every input against its field in Yandex's SDK, and against that field's validation rules.
import { expect, test } from 'vitest';
import * as z from 'zod/mini';
import { CONVERSION } from '../../../../src/core/values/json-schema.ts';
import type { InputField } from '../../../../src/providers/kit/inputs.ts';
import { ALL_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { inputsOf } from '../../../../src/providers/yandex/define-kind.ts';
import TABLE from '../../../../src/providers/yandex/inputs/postgresql-settings.json' with { type: 'json' };
import type { KindDefinition } from '../../../../src/providers/yandex/kind-types.ts';
import { network } from '../../../../src/providers/yandex/kinds/network.ts';
import { fieldKey, messageNamed, type ProtoType } from './support/messages.ts';
import { DELIBERATE, REQUESTS } from './support/requests.ts';
import { ofChoices, ofNumbers, ofSizes, ofStrings, RULES, type Rules, takes } from './support/validation.ts';

interface ProtoField {
  readonly type: ProtoType;
  readonly rules: Rules;
}

const element = (type: ProtoType) => (type.is === 'list' ? type.of : type);

/** Null if the request has no such field. */
function fieldOf(kind: string, inputPath: string): ProtoField | null {
  const { message = '', paths = {} } = REQUESTS[kind] ?? {};
  const [start] = Object.keys(paths)
    .filter((one) => `${inputPath}.`.startsWith(`${one}.`))
    .sort((a, b) => b.length - a.length);
  const place = start === undefined ? inputPath : paths[start] + inputPath.slice(start.length);
  const [request = '', path = ''] = place.includes(':') ? place.split(':') : [message, place];
  let found: ProtoField = { type: messageNamed(request), rules: {} };
  for (const key of path.split('.').filter(Boolean)) {
    const holder = element(found.type);
    const type = holder.is === 'message' ? holder.fields().get(fieldKey(key)) : undefined;
    if (holder.is !== 'message' || type === undefined) return null;
    found = { type, rules: RULES[`${holder.fullName}.${key}`] ?? {} };
  }
  return found;
}

/** The types of fields that an input of each JSON type can have. */
const TYPES: Readonly<Record<string, readonly ProtoType['is'][]>> = {
  string: ['string', 'enum', 'timestamp', 'duration'],
  integer: ['int64', 'number', 'duration'],
  number: ['int64', 'number'],
  boolean: ['boolean'],
  object: ['message', 'map', 'anything'],
};

function ofValue(input: InputField, { type: whole, rules }: ProtoField): readonly string[] {
  const type = element(whole);
  const schema = z.toJSONSchema(input.schema(), CONVERSION);
  if (!TYPES[String(schema.type)]?.includes(type.is)) return ['type'];
  if (type.is === 'enum') return schema.enum ? ofChoices(schema.enum.map(String), type.values) : ['more-choices'];
  if (type.is === 'map') return ofMap(input, rules);
  if (schema.type === 'integer' || schema.type === 'number') return ofNumbers(input, rules.value);
  if (schema.type !== 'string' || schema.enum) return [];
  return ofStrings(
    (text) => (takes(input, text) ? String(input.read(text, []).value) : null),
    rules.pattern,
    rules.length,
  );
}

function ofMap(input: InputField, rules: Rules): readonly string[] {
  const entries = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, at) => [`k${at}`, 'v']));
  const ofKeys = ofStrings((key) => (takes(input, { [key]: 'v' }) ? key : null), rules.key_pattern, rules.key_length);
  return [
    ...ofKeys.map((sort) => `${sort}-of-keys`),
    ...ofStrings((text) => (takes(input, { k: text }) ? text : null), rules.pattern, rules.length),
    ...ofSizes((count) => takes(input, entries(count)), rules.size),
  ];
}

function differencesOf(definition: KindDefinition, input: InputField, path: string): readonly string[] {
  // Such an input names a step. The input for the id beside it stands for the field.
  if (input.key.endsWith('_dependency')) return [];
  const name = `${definition.kind}.${path}`;
  const field = fieldOf(definition.kind, path);
  if (field === null) return [`${name}:unsent`];
  const one = input.item ?? input;
  const holds = (count: number) => z.safeParse(input.schema(), Array(count).fill('')).success;
  const sorts = [
    ...(input.item ? ofSizes(holds, field.rules.size) : []),
    ...ofValue(withSecretRule(definition, one, path), field),
  ];
  const inner = (one.members ?? []).flatMap((member) => differencesOf(definition, member, `${path}.${member.key}`));
  return [...sorts.map((sort) => `${name}:${sort}`), ...inner];
}

/** The rule of a secret is no part of its input, because a message must not quote the value. */
function withSecretRule({ fields }: KindDefinition, input: InputField, path: string): InputField {
  const secret = fields.find((field) => field.input.key === path.split('.')[0])?.secret;
  if (secret === undefined || !/(data|password)$/.test(path)) return input;
  const refusal = { path: [], code: 'INVALID_VALUE', detail: '', isFormat: false } as const;
  return { ...input, read: (value) => ({ value, problems: secret(String(value)) === null ? [] : [refusal] }) };
}

const ofKind = (kind: KindDefinition) => inputsOf(kind).flatMap((input) => differencesOf(kind, input, input.key));

test('each difference between an input and the protos is a deliberate one, and each listed one exists', () => {
  expect(Object.keys(REQUESTS).sort()).toEqual(ALL_KINDS.map(({ kind }) => kind).sort());
  const found = ALL_KINDS.flatMap(ofKind);
  const listed = Object.values(DELIBERATE).flatMap((names) => names.split(/\s+/));
  const covers = (entry: string, difference: string) =>
    new RegExp(`^${entry.replaceAll('.', '\\.').replaceAll('*', '.*')}$`).test(difference);
  expect({
    unlisted: found.filter((difference) => !listed.some((entry) => covers(entry, difference))),
    outdated: listed.filter((entry) => !found.some((difference) => covers(entry, difference))),
  }).toEqual({ unlisted: [], outdated: [] });
});

test("another service's rules show as differences", () => {
  expect(ofKind({ ...network, kind: 'serverless_function' })).toEqual(
    expect.arrayContaining([
      'serverless_function.name:more-characters',
      'serverless_function.name:more-lengths',
      'serverless_function.description:fewer-lengths',
      'serverless_function.labels:fewer-characters',
    ]),
  );
});

test("the table of PostgreSQL's settings has each setting of the SDK, with its type", () => {
  const config = fieldOf('postgresql_cluster', 'postgresql_config')?.type;
  const names: Readonly<Record<string, string>> = { int64: 'integer', enum: 'choice', list: 'choices' };
  const ofSdk = [...(config?.is === 'message' ? config.fields() : [])].map(([key, { is }]) => [key, names[is] ?? is]);
  const ofTable = Object.entries(TABLE.settings).map(([name, { type }]) => [fieldKey(name), type]);
  expect(ofSdk.length).toBeGreaterThan(100);
  expect(Object.fromEntries(ofTable)).toMatchObject(Object.fromEntries(ofSdk));
});
