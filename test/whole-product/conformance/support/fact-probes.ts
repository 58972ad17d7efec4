import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import { type Json, type JsonObject, objectOf } from '../../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { parseStep } from '../../../../src/providers/google/generic/input/parse.ts';
import { isGuard } from '../../../../src/providers/google/generic/merge/scalars.ts';
import type { Collection } from '../../../../src/providers/google/generic/model/collections.ts';
import { Field } from '../../../../src/providers/google/generic/model/field.ts';
import { majorVersion } from '../../../../src/providers/google/tables/provider-facts.ts';

export const FACTS = ['immutable', 'updatable', 'notReturned', 'sensitive', 'input', 'method'] as const;
export type Fact = (typeof FACTS)[number];

/** One resource on the mock, and the step that edits one of its fields. */
export interface Probe {
  readonly fact: Fact;
  readonly kind: string;
  readonly collection: Collection;
  /** As the table has it. */
  readonly path: string;
  /** The fields on the way to the edited one, which is the path's own or lies inside it. */
  readonly fields: readonly Field[];
  readonly name: string;
  /** The keys beside `input`. */
  readonly modifiers: JsonObject;
  readonly live: JsonObject;
  /** The fields that are applied first, where a plan can only compare with the last applied value. */
  readonly applied: JsonObject | null;
  /** Null: no step can declare the field alone. */
  readonly declared: JsonObject | null;
  /** The live and the declared text of a secret. No other probe has them. */
  readonly secrets: readonly string[];
}

const FROM_ENVIRONMENT = '{{ env.PROBE_SECRET }}';

/** A probe for each path of each fact of a service. */
export function probesOf(service: string): Probe[] {
  const targets = collectionsWithFacts(service).flatMap((versions) =>
    FACTS.flatMap((fact) =>
      pathsOf(fact, versions).map((path) => {
        const found = versions.map((collection) => ({ collection, fields: fieldsTo(new Field(collection), path) }));
        const first = found.find(({ fields }) => fields.length > 0);
        if (first === undefined) throw new Error(`No API table has ${path} of ${service}.${versions[0]?.kind}.`);
        return { fact, path, ...first };
      }),
    ),
  );
  return targets.map((target, index) => probeOf(target, index));
}

/** Each collection that has facts, in all of its versions. */
function collectionsWithFacts(service: string): (readonly Collection[])[] {
  const byKey = new Map<string, Collection[]>();
  for (const kind of GENERIC_KINDS.kindsOf(service)) {
    const api = GENERIC_KINDS.named(kind)?.api;
    for (const collection of api?.versions.flatMap((version) => api.collections(version)) ?? []) {
      const key = `${majorVersion(collection.version)} ${collection.pattern}`;
      if (
        collection.facts.from !== undefined &&
        collection.type !== undefined &&
        `${service}.${collection.kind}` === kind
      )
        byKey.set(key, [...(byKey.get(key) ?? []), collection]);
    }
  }
  return [...byKey.values()];
}

function pathsOf(fact: Fact, [collection]: readonly Collection[]): readonly string[] {
  if (collection === undefined) return [];
  const { facts } = collection;
  if (fact === 'method') return Object.keys(facts.methods ?? {});
  if (fact !== 'sensitive') return facts[fact] ?? [];
  // A type may be used in hundreds of places, so each secret is tried where it comes first.
  const types = new Set<string>();
  const secretsIn = (holder: Field): string[] => {
    const object = innermost(holder);
    if (object.type !== 'object' || types.has(object.typeName)) return [];
    types.add(object.typeName);
    return object.keys.flatMap((key) => {
      const { member, shape } = object.at(key).names;
      const own = [...facts.sensitive].filter((secret) => `${secret}.`.startsWith(`${member}.`));
      return [...own.map((secret) => shape + secret.slice(member.length)), ...secretsIn(object.at(key))];
    });
  };
  return facts.sensitive.size === 0 ? [] : secretsIn(new Field(collection));
}

function innermost(field: Field): Field {
  if (field.type === 'list') return innermost(field.item);
  return field.type === 'map' ? innermost(field.at('key')) : field;
}

/** The fields along a path, with list elements. Empty if this version lacks the path. */
function fieldsTo(holder: Field, path: string): readonly Field[] {
  const fields = [holder];
  for (const word of path.split('.')) {
    while (fields.at(-1)?.type === 'list') fields.push((fields.at(-1) ?? holder).item);
    const object = fields.at(-1) ?? holder;
    if (!object.has(word)) return [];
    fields.push(object.at(word === '*' ? 'key' : word));
  }
  return fields.slice(1);
}

/** The way on to one value that can be edited. A key would make another element of its list, so it comes last. */
export function wayInto(field: Field, depth = 0): readonly Field[] {
  if (field.type === 'list') return [field.item, ...wayInto(field.item, depth)];
  if (field.type === 'map') return [field.at('key'), ...wayInto(field.at('key'), depth)];
  const rank = (member: Field) =>
    Number(member.isSecret || member.isFixed) * 4 +
    Number(innermost(member).type === 'object') * 2 +
    Number(/\.(name|key|kind|group|priority|displayName)$/.test(member.path));
  const members = field.writableKeys.map((key) => field.at(key)).filter((member) => !isGuard(member));
  const [first] = members.sort((a, b) => rank(a) - rank(b));
  return first === undefined || depth > 12 ? [] : [first, ...wayInto(first, depth + 1)];
}

/** The fields that change only between certain values. */
const EDITS: Readonly<Record<string, readonly [Json, Json]>> = {
  ipCidrRange: ['10.0.0.0/24', '10.0.0.0/23'],
  loadBalancingScheme: ['EXTERNAL', 'EXTERNAL_MANAGED'],
  redisVersion: ['REDIS_6_X', 'REDIS_7_0'],
};

/** A value and its edit. */
export function valuesOf({ path, type, values, zero }: Field): readonly [Json | undefined, Json] {
  const named = type === 'enum' ? values.filter((value) => value !== '' && value !== zero) : [];
  const pairs: Partial<Record<Field['type'], readonly [Json | undefined, Json]>> = {
    boolean: [false, true],
    integer: [1, 2],
    int64: ['1', '2'],
    number: [1.5, 2.5],
    duration: ['600s', '1200s'],
    time: ['2200-01-01T00:00:00Z', '2300-01-01T00:00:00Z'],
    bytes: ['b25l', 'dHdv'],
    enum: [named.at(-2), named.at(-1) ?? ''],
    object: [undefined, {}],
  };
  return EDITS[path] ?? pairs[type] ?? ['one', 'two'];
}

/** A resource with one value. Without a value it has only the objects around the last field. */
export function holding(fields: readonly Field[], value: Json | undefined): JsonObject {
  if (value === undefined) return holding(fields.slice(0, -1), fields.at(-2)?.type === 'list' ? [] : {});
  const wrap = (inner: Json, field: Field, at: number) =>
    fields[at - 1]?.type === 'list' ? [inner] : { [field.path.replace(/.*\./, '')]: inner };
  return objectOf(fields.reduceRight(wrap, value));
}

function probeOf(target: Pick<Probe, 'fact' | 'path' | 'collection' | 'fields'>, index: number): Probe {
  const { fact, collection } = target;
  const kind = `${collection.service}.${collection.kind}`;
  const fields = [...target.fields, ...target.fields.slice(-1).flatMap((field) => wayInto(field))];
  const leaf = fields.at(-1) ?? new Field(collection);
  // Each probe has parents of its own, so that a singleton can have many, and no plan reads a parent's list.
  const name = collection.pattern
    .replace(/^\*\/\*/, 'projects/*')
    .replace(
      /(\w*)\/\*/g,
      (_, word) => `${word}/${/^(folders|organizations)$/.test(word) ? 1000 + index : `probe${index}`}`,
    )
    .replaceAll('*', 'A')
    .replace(/(?<=serviceAccounts\/)\w+/, '$&@$&.iam.gserviceaccount.com');
  const isSecret = fields.some((field) => field.isSecret);
  const secrets = ['Live', 'Sent'].map((word) => `${word}Probe${String(index).padStart(7, '0')}`);
  const [liveSecret, literal = ''] = secrets;
  const declaredSecret = fields.some((field) => field.refusesLiteral) ? FROM_ENVIRONMENT : literal;
  const [before, after] = isSecret ? [liveSecret, declaredSecret] : valuesOf(leaf);
  const unansweredAt = fields.findIndex(
    (field) => field.isWriteOnly || field.isIn('notReturned') || field.isIn('serverRewritten'),
  );
  const isUnanswered = fact !== 'sensitive' && unansweredAt >= 0;
  const modifiers = { version: collection.version, options: requiredOptions(collection, index) };
  const accepted = (value: Json | undefined) => {
    const api = GENERIC_KINDS.named(kind)?.api;
    const input = { ...holding(fields, isSecret ? REDACTED : value), name };
    const isValid = api && parseStep(api, 'ensure', { input, modifiers }).problems.length === 0;
    return isValid ? holding(fields, value) : null;
  };
  // A part's key is in its name.
  const declared = target.path === collection.rules.naming.part?.key ? null : accepted(after);
  const applied = isUnanswered && declared !== null ? accepted(isSecret ? after : before) : null;
  const live = isUnanswered ? holding(fields.slice(0, unansweredAt + 1), undefined) : holding(fields, before);
  return { ...target, kind, fields, name, modifiers, live, applied, declared, secrets };
}

function requiredOptions({ get, create }: Collection, index: number): JsonObject {
  const required = Object.entries({ ...get?.options, ...create?.options }).filter(([, type]) => type.endsWith('*'));
  return Object.fromEntries(required.map(([option, type]) => [option, type.startsWith('i') ? 1 : `probe${index}`]));
}
