import { type Json, type JsonObject, listOf, objectOf } from '../../../core/value.ts';
import type { Collection } from './collections.ts';
import { type Edit, elementChanges } from './edit.ts';
import type { Changed } from './merge/place.ts';
import { sameScalar } from './merge/scalars.ts';
import type { Slots } from './requests.ts';
import type { Method } from './tables.ts';

/** A call of a method other than the usual update. */
export interface MethodCall {
  /** A name stands for one of the resource's own methods. */
  readonly method: string | Method;
  readonly content: (after: JsonObject, live: JsonObject) => { readonly body?: JsonObject; readonly slots?: Slots };
}

/** Finds the calls for the changes of one field. Null: no method makes these changes. */
export type CallsFor = (edit: Edit, collection: Collection) => MethodCall[] | null;

export function callWithQuery(method: string, query: Readonly<Record<string, Json | undefined>>): MethodCall {
  return { method, content: () => ({ slots: Object.entries(query).map(([key, value]) => [`?${key}`, value]) }) };
}

export function elementAt(resource: JsonObject, list: string, position: number): JsonObject {
  return objectOf(listOf(resource[list])[position]);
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
  { place: { field }, before, after }: Changed,
  { add, remove, member }: { add: string; remove: string; member?: string },
): MethodCall[] {
  const isIn = (list: Json, text: Json) =>
    listOf(list).some((other) => sameScalar(String(text), String(other), field.item, () => undefined));
  const calls = (method: string, list: Json, others: Json) =>
    listOf(list)
      .filter((text) => !isIn(others, text))
      .map((text) => ({ [field.path]: [member === undefined ? text : { [member]: text }] }))
      .map((body) => ({ method, content: () => ({ body }) }));
  return [...calls(remove, before, after), ...calls(add, after, before)];
}
