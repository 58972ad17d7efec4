// One price in words, for reports and for the header of a clean-up.
import type { Price, Priced, PriceSum } from './price.ts';

/** `$1,250`, `$7.30`, `346 ₽`. Only a small amount has its cents. */
function money(amount: number, currency: string): string {
  const digits = amount.toFixed(amount < 10 && !Number.isInteger(amount) ? 2 : 0).replace(/\B(?=(\d{3})+$)/g, ',');
  return currency === 'USD' ? `$${digits}` : `${digits} ${currency === 'RUB' ? '\u20bd' : currency}`;
}

export function differenceOf({ monthly, monthly_before: before }: Price | PriceSum): number {
  return Math.round(((monthly ?? 0) - (before ?? 0)) * 100) / 100;
}

/** With a sign if it is the difference of a change. */
export function amountText(price: Price | PriceSum): string {
  const difference = differenceOf(price);
  const sign = price.monthly_before === undefined ? '' : difference < 0 ? '-' : '+';
  return sign + money(Math.abs(difference), price.currency);
}

export function isWithoutFigure(price: Price): boolean {
  return price.unpriced.length > 0 && differenceOf(price) === 0;
}

export function priceRemarks({ assumes, unpriced }: Price): readonly string[] {
  return [
    ...(assumes.length === 0 ? [] : [`assumes ${assumes.join(', ')}`]),
    ...(unpriced.length === 0 ? [] : [`not priced: ${unpriced.join(', ')}`]),
  ];
}

export function priceText(price: Price, saysList = false): string {
  const { unpriced, monthly, monthly_before: before } = price;
  if (isWithoutFigure(price))
    return monthly === null || before === null ? 'not priced' : `not priced (${unpriced.join(', ')})`;
  const remarks = [...(saysList ? ['list price'] : []), ...priceRemarks(price)];
  return `${amountText(price)} a month${remarks.length === 0 ? '' : ` (${remarks.join('; ')})`}`;
}

/** Empty for an orphan that costs nothing by being there. */
export function orphanPriceText({ price, isBilledByUse }: Priced, saysList = false): string {
  if (price === undefined) return isBilledByUse ? 'billed by use' : '';
  return priceText(price, saysList);
}
