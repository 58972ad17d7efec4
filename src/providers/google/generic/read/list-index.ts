// Thousands of steps may search one list, as the members of a group do. So they share an index of it.

import { valueAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, once, onceWeakly } from '../../../../core/values/value.ts';
import type { Live } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

export class ListIndex {
  static readonly #known = onceWeakly((_items: readonly JsonObject[]) => new Map<string, ListIndex>());

  readonly #listed: readonly Live[];
  readonly #byName: ReadonlyMap<string, readonly Live[]>;
  readonly #byTextAt = once((path) => Map.groupBy(this.#listed, ({ body }) => foldedText(valueAt(body, path))));

  /** One list may serve several collections, and each names the items in its own way. */
  static of(items: readonly JsonObject[], resource: Resource): ListIndex {
    const place = `${resource.project} ${resource.collectionName}`;
    const byPlace = ListIndex.#known(items);
    return byPlace.getOrInsertComputed(
      place,
      () => new ListIndex(items.map((body) => ({ name: resource.nameOf(body), body }))),
    );
  }

  private constructor(listed: readonly Live[]) {
    this.#listed = listed;
    this.#byName = Map.groupBy(listed, ({ name }) => name);
  }

  named(name: string | null): readonly Live[] {
    return name === null ? [] : (this.#byName.get(name) ?? []);
  }

  /** The items that may have the resource's key. Only the merge can tell which of them do. */
  candidatesFor({ titlePath, fields }: Resource): readonly Live[] {
    const declared = titlePath === undefined ? '' : foldedText(valueAt(fields, titlePath));
    if (titlePath === undefined || declared === '') return this.#listed;
    const byText = this.#byTextAt(titlePath);
    return [...(byText.get(declared) ?? []), ...(byText.get('') ?? [])];
  }
}

function foldedText(value: Json | undefined): string {
  return typeof value === 'string' ? value.toLowerCase() : '';
}
