// The log's rows about whole stacks. Each replaces the earlier row with the same key.
import { type JsonObject, onceWeakly } from '../values/value.ts';

export interface PublishedValues {
  readonly outputs: JsonObject;
  /** By output: the URNs of the resources that its value comes from. */
  readonly resources: Readonly<Record<string, readonly string[]>>;
}

/** The resources that one member of an output comes from. `path` starts with the output's name. */
export type OutputPart = { readonly path: readonly string[]; readonly resources: readonly string[] };

/** All that a stack has published. */
export interface OutputsRow extends PublishedValues {
  readonly type: 'stack.outputs';
  readonly stack: string;
  /** Divides the `resources` of maps and lists among their members. A row may lack it. */
  readonly parts?: readonly OutputPart[];
  /** The outputs that take a step's result, but have no `resources`. A row may lack it. */
  readonly from_reads?: readonly string[];
  /** The names of the outputs that have no value here, because they are secret. */
  readonly secrets: readonly string[];
  readonly digest: string | null;
  /** A destroy wrote the row, before its first delete. */
  readonly destroyed?: true;
}

/** The values of `needed` that `stack` was last applied with. Its `destroy` and `drift` use them. */
export interface NeedsRow extends PublishedValues {
  readonly type: 'stack.needs';
  readonly stack: string;
  readonly needed: string;
}

/** The resources of a playbook that its default does not prune, because an apply has left them or only reported them. */
export interface LeftoversRow {
  readonly type: 'stack.leftovers';
  readonly stack: string;
  readonly playbook: string;
  /** Sorted. */
  readonly urns: readonly string[];
}

export type StackRow = OutputsRow | NeedsRow | LeftoversRow;

/** Rows with the same key replace each other. A stack's name has no space. */
export function keyOfStackRow(row: StackRow): string {
  if (row.type === 'stack.leftovers') return leftoversKey(row.stack, row.playbook);
  return row.type === 'stack.needs' ? `${row.stack} ${row.needed}` : row.stack;
}

function leftoversKey(stack: string, playbook: string): string {
  return `${stack} leftovers of ${playbook}`;
}

const byKey = onceWeakly((rows: readonly StackRow[]) => new Map(rows.map((row) => [keyOfStackRow(row), row])));

/** The newest of the rows for each stack, or pair of stacks. */
export function newestStackRows(rows: readonly StackRow[]): readonly StackRow[] {
  return [...byKey(rows).values()];
}

export function publishedBy(rows: readonly StackRow[], stack: string): OutputsRow | undefined {
  const row = byKey(rows).get(stack);
  return row?.type === 'stack.outputs' ? row : undefined;
}

export function appliedWith(rows: readonly StackRow[], stack: string, needed: string): NeedsRow | undefined {
  const row = byKey(rows).get(`${stack} ${needed}`);
  return row?.type === 'stack.needs' ? row : undefined;
}

const urnsOf = onceWeakly((row: LeftoversRow): ReadonlySet<string> => new Set(row.urns));

/** Undefined if no apply of the playbook has recorded its leftovers in that stack. */
export function leftoversOf(rows: readonly StackRow[], stack: string, playbook: string) {
  const row = byKey(rows).get(leftoversKey(stack, playbook));
  return row?.type === 'stack.leftovers' ? urnsOf(row) : undefined;
}
