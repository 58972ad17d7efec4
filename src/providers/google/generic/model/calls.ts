import { isPosition, withValue } from '../../../../core/value-paths.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  listOf,
  objectOf,
} from '../../../../core/values/value.ts';
import { relativeName } from '../../tables/names.ts';
import type { CollectionTable, ListMethods, Method } from '../../tables/tables.ts';
import type { ApiRequest } from '../../transport/client.ts';

/** Values by their place in a request: `?name` in the query, a dotted path in the body. */
export type Slots = readonly (readonly [string, Json | undefined])[];

interface ChangedValue {
  readonly node: { readonly keys: readonly string[] };
  readonly before: Json;
  readonly after: Json;
}

/** The part of an `Edit` that a refinement sees. */
export interface FieldEdit {
  readonly paths: readonly (readonly string[])[];
  readonly changes: readonly ChangedValue[];
  readonly before: JsonObject;
  after(live: JsonObject): JsonObject;
}

/** A call of a method other than the usual update. */
export interface MethodCall {
  /** A string names one of the resource's own methods. */
  readonly method: string | Method;
  readonly content: (after: JsonObject, live: JsonObject) => { readonly body?: JsonObject; readonly slots?: Slots };
}

/** Whether Google refuses the member that comes while the group has the one that goes. */
export type MemberClash = (going: Json, coming: Json, group: JsonObject) => boolean;

/** For a list that takes only one member of a sort. */
export const ONE_AT_A_TIME: MemberClash = () => true;

/** The part of a collection that calls are made from. */
interface CalledCollection extends CollectionTable {
  readonly pattern: string;
  readonly rules: { readonly update: { readonly clashingMembers?: Readonly<Record<string, MemberClash>> } };
}

/** Finds the calls for the changes of one field. Null: no method makes these changes. */
export type CallsFor = (edit: FieldEdit, collection: CalledCollection) => MethodCall[] | null;

/** A call of a method of the resource that holds a part: `{ suffix: '/addPeering', body }`. POST by default. */
export type PartCall = Partial<Pick<ApiRequest, 'method' | 'query'>> & {
  readonly suffix: string;
  readonly body?: JsonObject;
};

export type PartCalls = Readonly<Record<'create' | 'update' | 'delete', (element: JsonObject, id: string) => PartCall>>;

export function callWithQuery(method: string, query: Readonly<Record<string, Json | undefined>>): MethodCall {
  return { method, content: () => ({ slots: Object.entries(query).map(([key, value]) => [`?${key}`, value]) }) };
}

export function elementAt(resource: JsonObject, list: string, position: number): JsonObject {
  return objectOf(listOf(resource[list])[position]);
}

/** Groups the changes of a top-level list of objects by element. Positions refer to the list after the update. */
export function elementChanges({ changes }: FieldEdit, list: string) {
  const within = changes.filter(({ node }) => node.keys[0] === list);
  const positionOf = ({ node }: ChangedValue) => Number(node.keys[1]);
  const ofList = within.find(({ node }) => node.keys.length === 1);
  const whole = within.filter(({ node }) => node.keys.length === 2);
  const inner = within.filter(({ node }) => node.keys.length > 2);
  const cleared = ofList?.after === null ? listOf(ofList.before) : [];
  return {
    added: whole.filter(({ before }) => before === null).map(positionOf),
    removed: [...cleared, ...whole.map(({ before }) => before)].filter(isJsonObject),
    edited: [...Map.groupBy(inner, positionOf)].map(([position, own]) => ({
      position,
      members: [...new Set(own.flatMap(({ node }) => node.keys[2] ?? []))],
      clears: own.some(({ after }) => after === null || jsonEquals(after, [])),
    })),
    isReordered: ofList !== undefined && ofList.after !== null,
  };
}

/**
 * The method that patches an element keeps each member that the request leaves out, so a cleared one has to be named.
 * `at` leads from the resource to the element.
 */
export function namingCleared(element: JsonObject, { changes }: FieldEdit, at: readonly string[] = []): JsonObject {
  return (
    changes
      .filter(({ node, after }) => after === null && at.every((key, depth) => node.keys[depth] === key))
      .map(({ node, before }) => ({ keys: node.keys.slice(at.length), before }))
      // A list is sent whole, and a removed element is no member.
      .filter(({ keys }) => keys.length > 0 && !keys.some(isPosition))
      .reduce((named, { keys, before }) => withValue(named, keys, emptyLike(before)), element)
  );
}

function emptyLike(value: Json): Json {
  if (Array.isArray(value)) return [];
  return typeof value === 'boolean' ? false : null;
}

/** Writes a list by the methods that the API table has for its elements. */
export const listCalls: CallsFor = (edit, collection) => {
  const { lists, own } = collection;
  const list = edit.paths[0]?.[0] ?? '';
  const methods = lists?.[list];
  if (methods === undefined) return null;
  const { add, patch, remove, key } = methods;
  if (key === undefined) return batchCalls(edit, list, methods, collection);
  const { added, removed, edited: changed } = elementChanges(edit, list);
  // A rotated secret shows as no change, and may stand in any element.
  const all = listOf(edit.after({})[list]).map((_, position) => ({ position, members: [], clears: false }));
  const edited = edit.changes.length === 0 ? all : changed;
  if (edited.length > 0 && patch === undefined) return null;
  const mask = own?.[`/${patch}`]?.mask;
  // A rule that moves to another priority is added first, so that it is never missing.
  return [
    ...added.map((at): MethodCall => ({ method: add, content: (after) => ({ body: elementAt(after, list, at) }) })),
    ...edited.map(
      ({ position, members, clears }): MethodCall => ({
        method: patch ?? '',
        content: (after) => {
          const element = elementAt(after, list, position);
          const body = mask === undefined ? namingCleared(element, edit, [list, `${position}`]) : element;
          const masked: Slots = clears && mask !== undefined ? [[mask, members.join(',')]] : [];
          return { body, slots: [[`?${key}`, body[key]], ...masked] };
        },
      }),
    ),
    ...removed.map((element) => callWithQuery(remove, { [key]: element[key] })),
  ];
};

/** Google's limit for the endpoints of one request. */
const MOST_MEMBERS = 500;

/** Adds before it removes, so that a refused add leaves a serving group as it was. */
function batchCalls(
  edit: FieldEdit,
  list: string,
  { add, remove, member }: ListMethods,
  { members, rules }: CalledCollection,
): MethodCall[] {
  const size = members?.[list] === undefined ? 1 : MOST_MEMBERS;
  const calls = (method: string, elements: readonly Json[]) =>
    Array.from({ length: Math.ceil(elements.length / size) }, (_, at): MethodCall => {
      const batch = elements.slice(at * size, (at + 1) * size);
      const body = { [list]: member === undefined ? batch : batch.map((element) => ({ [member]: element })) };
      return { method, content: () => ({ body }) };
    });
  // An edit without changes sets the list of a new resource.
  if (edit.changes.length === 0) return list in edit.before ? [] : calls(add, listOf(edit.after({})[list]));
  const sides = (side: 'before' | 'after') => edit.changes.flatMap((change) => change[side] ?? []);
  const [before, after] = [sides('before'), sides('after')];
  const [going, coming] = [without(before, after), without(after, before)];
  const clash = rules.update.clashingMembers?.[list];
  const inTheWay = going.filter((old) => coming.some((next) => clash?.(old, next, edit.before)));
  const others = going.filter((old) => !inTheWay.includes(old));
  return [...calls(remove, inTheWay), ...calls(add, coming), ...calls(remove, others)];
}

/** A changed list of links has the unchanged ones too. Google returns a link for a name without a project. */
function without(elements: readonly Json[], others: readonly Json[]): Json[] {
  const endsAs = (long: Json, short: Json) => `/${long}`.endsWith(`/${relativeName(String(short))}`);
  const isAmongOthers = (text: Json) => others.some((other) => endsAs(text, other) || endsAs(other, text));
  return elements.filter((element) => isJsonObject(element) || !isAmongOthers(element));
}

/** The same methods write an element that has a step of its own. Undefined unless they take single elements. */
export function elementCalls(methods: ListMethods | undefined): PartCalls | undefined {
  if (methods?.key === undefined) return undefined;
  const { add, patch, remove, key } = methods;
  const create = (body: JsonObject) => ({ suffix: `/${add}`, body });
  return {
    create,
    update: patch === undefined ? create : (body, id) => ({ suffix: `/${patch}`, query: { [key]: id }, body }),
    delete: (_, id) => ({ suffix: `/${remove}`, query: { [key]: id } }),
  };
}
