// In Memorystore's cross-region replication, a secondary names its primary, and the primary lists its secondaries.

import { displayObject, listOf, objectOf, textAt, type ValueObject } from '../../../../core/values/value.ts';
import type { BackLink, KindRules } from './kind-rules.ts';

interface Replication {
  readonly kind: string;
  /** The top-level field, its list of secondaries, and the member with a secondary's name. */
  readonly path: readonly [field: string, list: string, member: string];
}

/** The rules that create a primary before its secondaries and delete it after them. */
export function primaryFirst({ kind, path: [field, list, member] }: Replication): Pick<KindRules, 'create' | 'extend'> {
  const secondariesIn = (fields: ValueObject) =>
    listOf(objectOf(displayObject(fields)[field])[list]).flatMap((one) => textAt(objectOf(one), member) || []);
  const backLink: BackLink = {
    field,
    linksIn: (fields) => secondariesIn(fields).map((name) => ({ kind, name })),
    hint: `A secondary's own step joins it to its primary. Leave ${field} out of a new primary, and list only secondaries that exist.`,
  };
  const withoutSecondaries =
    (names: ((desired: ValueObject) => readonly string[]) | undefined) => (desired: ValueObject) => {
      const secondaries = secondariesIn(desired);
      return names?.(desired).filter((name) => !secondaries.includes(name)) ?? [];
    };
  return {
    create: { backLink },
    extend: ({ order }) => ({
      order: { ...order, references: withoutSecondaries(order.references), uses: withoutSecondaries(order.uses) },
    }),
  };
}
