export interface RowId {
  /** Null where the row has none: it keeps its place in the file. */
  readonly sequence: number | null;
  /** Rows with the same sequence and key are duplicates. Null: never a duplicate. */
  readonly key: string | null;
}

/** Milliseconds since the epoch, or null for an invalid time. */
export function timeOf(recordedAt: string | null): number | null {
  const time = recordedAt === null ? Number.NaN : Date.parse(recordedAt);
  return Number.isNaN(time) ? null : time;
}

/** The last sequence number, if any, and the keys of the rows with that number. */
export interface SequenceState {
  readonly last: number | null;
  readonly keys: readonly string[];
}

/** Detects rows out of order, and duplicates among ordered rows, without remembering earlier sequence numbers. */
export class RowOrder {
  isSorted = true;
  #last: number | null;
  // Filling a Set for every row would be slow, so the first key of a number is kept apart.
  #firstKey: string | null = null;
  readonly #moreKeys: Set<string>;

  constructor(from?: SequenceState) {
    this.#last = from?.last ?? null;
    this.#moreKeys = new Set(from?.keys);
  }

  /** False for a duplicate, and for every row once the order is broken. */
  admits(sequence: number | null, key: string | null): boolean {
    if (sequence === null || !this.isSorted) return this.isSorted;
    if (sequence !== this.#last) {
      this.isSorted = this.#last === null || sequence > this.#last;
      this.#last = sequence;
      this.#firstKey = key;
      if (this.#moreKeys.size > 0) this.#moreKeys.clear();
    } else if (key !== null) {
      if (key === this.#firstKey || this.#moreKeys.has(key)) return false;
      this.#moreKeys.add(key);
    }
    return this.isSorted;
  }

  get state(): SequenceState {
    return { last: this.#last, keys: [this.#firstKey, ...this.#moreKeys].filter((key) => key !== null) };
  }
}

/** Sorts by sequence and drops duplicates. A row without a sequence stays after the row that it followed. */
export function sortRows<T>(rows: readonly T[], idOf: (row: T) => RowId): readonly T[] {
  const order = new RowOrder();
  const sorted = sortByRank([rows], (row, before) => idOf(row).sequence ?? before);
  return sorted.filter((row) => order.admits(idOf(row).sequence, idOf(row).key));
}

/** Sorts the rows of all lists, stably. A row's rank may depend on the rank of the row before it in its list. */
export function sortByRank<T>(lists: readonly (readonly T[])[], rankOf: (row: T, before: number) => number): T[] {
  const ranked: { readonly row: T; readonly rank: number }[] = [];
  for (const rows of lists) {
    let rank = Number.MIN_SAFE_INTEGER;
    for (const row of rows) {
      rank = rankOf(row, rank);
      ranked.push({ row, rank });
    }
  }
  return ranked.sort((a, b) => a.rank - b.rank).map(({ row }) => row);
}
