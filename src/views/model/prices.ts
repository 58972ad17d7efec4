// Words list prices: the difference of a change, and a report's closing line.

import { countedPrices, type Price, type Priced, type PricedEntry, sumPrices } from '../../core/prices/price.ts';
import { amountText, differenceOf, priceText } from '../../core/prices/price-text.ts';
import { count } from '../text.ts';
import { type EntryDetail, fieldDetail } from './details.ts';

const MONTHS = 'January February March April May June July August September October November December'.split(' ');

function isWorthTelling(price: Price): boolean {
  return price.hasUnpricedChange || differenceOf(price) !== 0;
}

/** For a step or a drifted resource. */
export function priceDetails({ price }: Priced): readonly EntryDetail[] {
  return price && isWorthTelling(price) ? [fieldDetail('list price', priceText(price))] : [];
}

/** `$51 a month; 1 is not priced`, for resources that are in no total of the report. */
export function sumText(entries: readonly PricedEntry[]): string {
  const all = countedPrices(entries);
  const amounts = sumPrices(all.filter(({ monthly }) => monthly)).map((sum) => `${amountText(sum)} a month`);
  const unpriced = all.filter((price) => price.unpriced.length > 0).length;
  if (amounts.length === 0) return 'not priced';
  return amounts.join(' and ') + (unpriced === 0 ? '' : `; ${count(unpriced, 'is', 'are')} not priced`);
}

/** One closing line, or none if no price changes. */
export function priceLines(
  entries: readonly PricedEntry[],
  lead = 'List price',
  { verbose = false } = {},
): readonly string[] {
  const all = countedPrices(entries);
  if (!all.some(isWorthTelling)) return [];
  const sums = sumPrices(all.filter((price) => differenceOf(price) !== 0));
  const unpriced = all.filter((price) => price.unpriced.length > 0).length;
  const rest = unpriced === 0 ? '' : ` ${count(unpriced, 'resource is', 'resources are')} not priced.`;
  if (sums.length === 0) return [`List price:${rest}`];
  const dates = new Set(sums.map(({ as_of }) => `${MONTHS[Number(as_of.slice(5, 7)) - 1]} ${as_of.slice(0, 4)}`));
  const amounts = sums.map((sum) => `${amountText(sum)} a month`).join(' and ');
  const basis = verbose ? ` (prices of ${[...dates].join(' and ')}; without usage and discounts)` : '';
  return [`${lead}: ${amounts}${basis}.${rest}`];
}
