/** One item for each key, in the order in which the keys first occur. `wins` chooses among the items with one key. */
export function distinctBy<T>(items: Iterable<T>, keyOf: (item: T) => unknown, wins: 'first' | 'last' = 'last'): T[] {
  const byKey = new Map<unknown, T>();
  for (const item of items) {
    if (wins === 'first') byKey.getOrInsert(keyOf(item), item);
    else byKey.set(keyOf(item), item);
  }
  return [...byKey.values()];
}

/** Drops each item that has the JSON of another. */
export function distinctJson<T>(items: Iterable<T>): T[] {
  return distinctBy(items, (item) => JSON.stringify(item));
}
