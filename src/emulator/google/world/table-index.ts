/** Finds the entries of a table by group, such as the projects of a parent, without scanning the table. */
export class TableIndex<T> {
  private readonly groupsOf: (entry: T, key: string) => readonly string[];
  /** May still hold keys that left the group; `find` filters them out. */
  private readonly groups = new Map<string, Set<string>>();
  private table: Readonly<Record<string, T>> | null = null;
  private unindexed: string[] = [];

  constructor(groupsOf: (entry: T, key: string) => readonly string[]) {
    this.groupsOf = groupsOf;
  }

  changed(key: string): void {
    if (this.table !== null) this.unindexed.push(key);
  }

  reset(): void {
    this.table = null;
  }

  find(table: Readonly<Record<string, T>>, group: string): readonly (readonly [string, T])[] {
    if (table !== this.table) {
      this.table = table;
      this.groups.clear();
      this.unindexed = Object.keys(table);
    }
    for (const key of this.unindexed.splice(0)) {
      const entry = table[key];
      for (const name of entry === undefined ? [] : this.groupsOf(entry, key))
        this.groups.getOrInsertComputed(name, () => new Set<string>()).add(key);
    }
    return [...(this.groups.get(group) ?? [])].flatMap((key) => {
      const entry = table[key];
      return entry !== undefined && this.groupsOf(entry, key).includes(group) ? [[key, entry] as const] : [];
    });
  }
}
