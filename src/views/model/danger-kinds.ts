import type { SourcePosition } from '../../core/diagnostics.ts';
import { groupBy } from '../../core/graph.ts';

/**
 * Gravest first. `isKept`: it names deletions or grants, so a shortened report cuts it last. `isPlain`: the step's own
 * line says as much, so a terminal need not repeat a long list.
 */
export const DANGERS = {
  'data-loss': { title: 'Data lost', isKept: true, isPlain: false },
  replacement: { title: 'Replacements', isKept: true, isPlain: true },
  deletion: { title: 'Deletions', isKept: true, isPlain: true },
  'stopped-workload': { title: 'Stopped workloads', isKept: false, isPlain: true },
  'public-access': { title: 'Public access', isKept: true, isPlain: false },
  move: { title: 'Moves', isKept: false, isPlain: true },
  'role-gained': { title: 'Roles gained', isKept: true, isPlain: true },
  'role-lost': { title: 'Roles lost', isKept: true, isPlain: true },
  'dropped-field': { title: 'Dropped fields', isKept: false, isPlain: true },
  'outside-change': { title: 'Outside changes undone', isKept: false, isPlain: false },
} as const;

export type DangerKind = keyof typeof DANGERS;

/** Something that a reviewer must see. */
export interface Danger {
  readonly kind: DangerKind;
  /** The step's address, or the resource's URN. */
  readonly name: string;
  readonly text: string;
  /** The least that identifies it, in parts that many dangers may share: member, role, resource. */
  readonly parts: readonly string[];
  readonly source: SourcePosition | null;
}

const RANKS = Object.keys(DANGERS);

export function ranked(dangers: readonly Danger[]): readonly Danger[] {
  return dangers.toSorted((a, b) => RANKS.indexOf(a.kind) - RANKS.indexOf(b.kind));
}

export function dangerGroups(dangers: readonly Danger[]) {
  return [...groupBy(dangers, ({ kind }) => kind)].map(([kind, members]) => ({ ...DANGERS[kind], members }));
}
