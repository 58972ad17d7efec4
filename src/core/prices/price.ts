// The prices that reports have, and their sums.

import type { Printed, price, prices } from '../documents/schemas/parts.ts';
import { compareText } from '../graph.ts';

/** The members beyond the schema's are not part of the JSON. */
export interface Price extends Printed<typeof price> {
  readonly asOf: string;
  /** An unpriced part comes, goes or is resized, so the difference of the figures is not the whole change. */
  readonly hasUnpricedChange: boolean;
}

export interface Priced {
  readonly price?: Price | undefined;
  /** It stores data, and has no fixed price. Not part of the JSON. */
  readonly isBilledByUse?: true | undefined;
}

/** A step, a drifted resource or an orphan. */
export interface PricedEntry extends Priced {
  readonly urn: string | null;
  readonly change?: string;
}

export type PriceSum = Printed<typeof prices>[number];

/** A resource that several stacks share counts once. */
export function countedPrices(entries: readonly PricedEntry[]): readonly Price[] {
  const counted = entries.filter(({ price }) => price !== undefined);
  const distinct = new Map(counted.map(({ urn, change, price }, at) => [`${urn ?? at} ${change}`, price]));
  return [...distinct.values()].flatMap((one) => one ?? []);
}

/** One sum for each currency. */
export function sumPrices(all: readonly Price[]): readonly PriceSum[] {
  const byCurrency = [...Map.groupBy(all, ({ currency }) => currency)].sort(([a], [b]) => compareText(a, b));
  return byCurrency.map(([currency, same]) => {
    const sumOf = (key: 'monthly' | 'monthly_before') => roundedSum(same.map((one) => one[key] ?? 0));
    const priced = same.filter(({ unpriced }) => unpriced.length === 0).length;
    return {
      currency,
      as_of: same[0]?.asOf ?? '',
      monthly: sumOf('monthly'),
      ...(same.some((one) => 'monthly_before' in one) && { monthly_before: sumOf('monthly_before') }),
      priced,
      not_priced: same.length - priced,
    };
  });
}

/** To cents. */
export function roundedSum(amounts: readonly number[]): number {
  return Math.round(amounts.reduce((sum, amount) => sum + amount, 0) * 100) / 100;
}

/** Currencies are never converted, so each has its own run. Resources without a figure keep their order, at the end. */
export function dearestFirst<Found extends Priced>(resources: readonly Found[]): readonly Found[] {
  const currencyOf = ({ price }: Found) => (price?.monthly ? price.currency : '');
  return resources.toSorted(
    (a, b) => compareText(currencyOf(b), currencyOf(a)) || (b.price?.monthly ?? 0) - (a.price?.monthly ?? 0),
  );
}
