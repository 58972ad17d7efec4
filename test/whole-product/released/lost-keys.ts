// Compares two JSON Schemas by their keys, types and listed values.
export interface Schema {
  readonly $ref?: string;
  readonly definitions?: Readonly<Record<string, Schema>>;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly if?: Schema;
  readonly then?: Schema;
  readonly else?: Schema;
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
}

/** The schemas below a place, by the next part of the path. A type or a value has none below it. */
type Members = Map<string, Set<Schema>>;

const valuesOf = (schema: Schema) => schema.enum ?? (schema.const === undefined ? [] : [schema.const]);

/** Merges all alternatives, but for those that an action, a command or an event's type selects. */
function membersOf(root: Schema, schemas: Iterable<Schema>): Members {
  const members: Members = new Map();
  const add = (part: string, ...below: Schema[]) =>
    members.set(part, new Set([...(members.get(part) ?? []), ...below]));
  const all = new Set(schemas);
  const branch = (selectors: readonly string[], schema: Schema) => {
    if (selectors.length === 0) all.add(schema);
    for (const selector of selectors) add(`(${selector})`, schema);
  };
  // The loop also visits what it adds.
  for (const schema of all) {
    const target = root.definitions?.[schema.$ref?.split('/').at(-1) ?? ''];
    for (const merged of [target, schema.else, ...(schema.allOf ?? [])]) if (merged) all.add(merged);
    for (const one of [...(schema.anyOf ?? []), ...(schema.oneOf ?? [])]) {
      const { type, command } = one.properties ?? {};
      branch([type?.const ?? command?.const ?? []].flat().map(String), one);
    }
    if (schema.then) branch(valuesOf(schema.if?.properties?.['action'] ?? {}).map(String), schema.then);
    for (const [key, value] of Object.entries(schema.properties ?? {})) add(`.${key}`, value);
    if (schema.items) add('[]', schema.items);
    if (typeof schema.additionalProperties === 'object') add('.*', schema.additionalProperties);
    for (const type of [schema.type ?? []].flat()) add(`: ${type}`);
    for (const value of valuesOf(schema)) add(` = ${JSON.stringify(value)}`);
  }
  return members;
}

/** The paths that `released` has and `now` lacks. Of a definition that many places use, one place is named. */
export function lostKeys(released: Schema, now: Schema): readonly string[] {
  const ids = new Map<Schema, number>();
  const idOf = (schema: Schema) => schema.$ref ?? ids.getOrInsert(schema, ids.size);
  const compared = new Set<string>();
  const compare = (path: string, before: Iterable<Schema>, after: Iterable<Schema>): string[] => {
    const pair = JSON.stringify([Array.from(before, idOf), Array.from(after, idOf)]);
    if (compared.has(pair)) return [];
    compared.add(pair);
    const kept = membersOf(now, after);
    return [...membersOf(released, before)].flatMap(([part, below]) => {
      const found = kept.get(part);
      return found === undefined ? path + part : compare(path + part, below, found);
    });
  };
  return compare('', [released], [now]);
}
