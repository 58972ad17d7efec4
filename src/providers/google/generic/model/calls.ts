import { groupBy } from '../../../../core/graph.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  listOf,
  objectOf,
} from '../../../../core/values/value.ts';
import { relativeName } from '../../tables/names.ts';
import type { CollectionTable, Method } from '../../tables/tables.ts';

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

/** Finds the calls for the changes of one field. Null: no method makes these changes. */
export type CallsFor = (
  edit: FieldEdit,
  collection: CollectionTable & { readonly pattern: string },
) => MethodCall[] | null;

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
    edited: [...groupBy(inner, positionOf)].map(([position, own]) => ({
      position,
      members: [...new Set(own.flatMap(({ node }) => node.keys[2] ?? []))],
      clears: own.some(({ after }) => after === null || jsonEquals(after, [])),
    })),
    isReordered: ofList !== undefined && ofList.after !== null,
  };
}

/** Writes a list by the methods that the API table has for its elements. */
export const listCalls: CallsFor = (edit, { lists, own }) => {
  const list = edit.paths[0]?.[0] ?? '';
  const methods = lists?.[list];
  if (methods === undefined) return null;
  const { add, patch, remove, key } = methods;
  if (key === undefined) return edit.changes.flatMap((change) => plainListCalls(change, methods));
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
          const body = elementAt(after, list, position);
          const masked: Slots = clears && mask !== undefined ? [[mask, members.join(',')]] : [];
          return { body, slots: [[`?${key}`, body[key]], ...masked] };
        },
      }),
    ),
    ...removed.map((element) => callWithQuery(remove, { [key]: element[key] })),
  ];
};

/** Removes first, because a disk or machine may have only one policy of a sort. */
function plainListCalls(
  { node, before, after }: ChangedValue,
  { add, remove, member }: { add: string; remove: string; member?: string },
): MethodCall[] {
  // Google returns a link for a name that was declared without its project.
  const endsAs = (long: Json, short: Json) => `/${long}`.endsWith(`/${relativeName(String(short))}`);
  const isIn = (list: Json, text: Json) => listOf(list).some((other) => endsAs(text, other) || endsAs(other, text));
  const calls = (method: string, list: Json, others: Json) =>
    listOf(list)
      .filter((text) => !isIn(others, text))
      .map((text) => ({ [node.keys[0] ?? '']: [member === undefined ? text : { [member]: text }] }))
      .map((body) => ({ method, content: () => ({ body }) }));
  return [...calls(remove, before, after), ...calls(add, after, before)];
}
