// An orphan as a row of a page's table: each cell's words, and the value by which it sorts.
import type { UnmanagedEntry } from '../../core/documents/authors-and-unmanaged.ts';
import { labelsText, NO_DEPENDENTS, usersText, userText } from '../../core/documents/unmanaged-line.ts';
import type { Priced } from '../../core/prices/price.ts';
import { amountText, isWithoutFigure, orphanPriceText, priceRemarks } from '../../core/prices/price-text.ts';
import { count, escapeText } from '../text.ts';
import { authorTexts } from './authors.ts';
import type { EntryDetail } from './details.ts';

export interface OrphanCells {
  /** Follows the name in place of the entry's text, whose mark the row has as a flag. */
  readonly aside?: string;
  /** The grants that are no dangers. */
  readonly grants?: readonly string[];
  readonly about: readonly EntryDetail[];
  /** Without a figure, `monthly` is null, and the remark says why. */
  readonly price: {
    readonly figure: string;
    readonly remark: string;
    readonly currency: string;
    readonly monthly: number | null;
  };
  readonly age: { readonly text: string; readonly day: string; readonly time: number } | null;
  /** Null for a stack's own orphan, whose users no search has looked for. */
  readonly users: { readonly text: string; readonly all: readonly string[]; readonly isNoneFound: boolean } | null;
}

export function unmanagedCells(resource: UnmanagedEntry, now: number): OrphanCells {
  const { summary, labels = {}, created_at, used_by } = resource;
  const text = usersText(resource, { isShort: true });
  const line = escapeText([summary, labelsText(labels)].filter(Boolean).join('; '));
  return {
    ...pricedCells(resource),
    ...agedCells(created_at ?? null, now),
    about: [line, ...authorTexts(resource, now, 'ever')].filter(Boolean),
    users: {
      text: escapeText(text),
      all: (used_by ?? []).map((user) => escapeText(userText(user))),
      isNoneFound: text === NO_DEPENDENTS,
    },
  };
}

export function pricedCells(priced: Priced): Pick<OrphanCells, 'price'> {
  const { price } = priced;
  if (price === undefined || isWithoutFigure(price))
    return { price: { figure: '', remark: escapeText(orphanPriceText(priced)), currency: '', monthly: null } };
  const { currency, monthly } = price;
  return {
    price: {
      figure: `${amountText(price)} a month`,
      remark: escapeText(priceRemarks(price).join('; ')),
      currency,
      monthly,
    },
  };
}

const DAY_MS = 86_400_000;

export function agedCells(since: string | null, now: number): Pick<OrphanCells, 'age'> {
  const time = Date.parse(since ?? '');
  if (Number.isNaN(time)) return { age: null };
  return {
    age: { text: ageText(Math.floor((now - time) / DAY_MS)), day: new Date(time).toISOString().slice(0, 10), time },
  };
}

function ageText(days: number): string {
  if (days < 1) return 'under a day';
  if (days < 61) return count(days, 'day');
  return days < 731 ? count(Math.floor(days / 30.44), 'month') : count(Math.floor(days / 365.25), 'year');
}
