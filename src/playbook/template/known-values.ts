// The values that operators and filters compute with: JSON, and decimals.

import { isCollection, type Rendered } from '../../core/secrets/secret.ts';
import { mapLeaves } from '../../core/value-paths.ts';
import { Decimal } from '../../core/values/decimal.ts';
import type { Json } from '../../core/values/value.ts';

export type Known = Json | Decimal | readonly Known[] | KnownMap;
export interface KnownMap {
  readonly [key: string]: Known;
}

export function isKnownMap(value: Known | undefined): value is KnownMap {
  return isCollection(value) && !Array.isArray(value);
}

/** For a place that takes numbers. */
export function asNumber<T>(value: T | Decimal): T | number {
  return value instanceof Decimal ? value.number : value;
}

/** For a place that takes strings and no numbers, and for a step. */
export function asWritten<T>(value: T | Decimal): T | string | number {
  return value instanceof Decimal ? value.toJSON() : value;
}

/** A value as it leaves the templates. */
export function withoutDecimals(value: Known): Json;
export function withoutDecimals(value: Rendered): Rendered;
export function withoutDecimals(value: Rendered): Rendered {
  return holdsDecimal(value) ? mapLeaves(value, asWritten) : value;
}

export function holdsDecimal(value: Rendered): boolean {
  return isCollection(value) ? Object.values(value).some(holdsDecimal) : value instanceof Decimal;
}

/** The spelling, unless JSON has no such form, as for `.50`. */
function jsonNumber(decimal: Decimal): string {
  return String(/^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i.test(String(decimal)) ? decimal : decimal.number);
}

/** Like `JSON.stringify`, with decimals as numbers. */
export function jsonText(value: Known, indent = ''): string {
  return holdsDecimal(value) ? spelt(value, indent, indent && '\n') : JSON.stringify(value, null, indent);
}

/** `margin` starts each line but the first. */
function spelt(value: Known, indent: string, margin: string): string {
  if (value instanceof Decimal) return jsonNumber(value);
  if (!isCollection(value)) return JSON.stringify(value);
  const [inner, isList] = [margin + indent, Array.isArray(value)];
  const members = Object.entries(value).map(([key, item]) => {
    const label = isList ? '' : `${JSON.stringify(key)}:${indent && ' '}`;
    return inner + label + spelt(item, indent, inner);
  });
  const inside = members.length === 0 ? '' : members.join(',') + margin;
  return isList ? `[${inside}]` : `{${inside}}`;
}
