// The rules that the readers of YAML and of large JSON share.
import { Decimal } from '../../core/values/decimal.ts';
import type { Findings } from './diagnostic-collector.ts';
import type { SourceLocation } from './tree.ts';

export const MAX_DEPTH = 64;

/** Assigning `__proto__` would set an object's prototype. */
export function isRefusedKey(key: string): boolean {
  return key === '<<' || key === '__proto__';
}

export function refuseKey(key: string, place: SourceLocation, findings: Findings): null {
  if (key !== '<<') return findings.add('YAML_INVALID', `The key "${key}" is not accepted.`, place);
  const hint = 'use `defaults`, or write the keys out';
  return findings.add('YAML_INVALID', 'Merge keys `<<` are not part of YAML 1.2.', place, { hint });
}

export function refuseRepeatedKey(key: string, place: SourceLocation, findings: Findings): null {
  const detail = `The key ${JSON.stringify(key)} appears here for the second time.`;
  return findings.add('DUPLICATE_KEY', detail, place, {
    hint: 'keep one of the two keys, and put all entries under it',
  });
}

/** `0123`, `0x10` and the integers above 2^53 are strings: they are far more often ids than amounts. */
const DECIMAL = /^[-+]?(?:(?:\d+\.\d*|\.\d+)(?:e[-+]?\d+)?|\d+e[-+]?\d+|0|[1-9]\d*)$/i;

/** The value of an unquoted scalar. It is a plain number only if it prints as it was written. */
export function numberOrText(source: string): number | Decimal | string {
  const number = Number(source);
  if (Number.isFinite(number) && String(number) === source) return number;
  return Math.abs(number) <= Number.MAX_SAFE_INTEGER && DECIMAL.test(source) ? new Decimal(source) : source;
}
