// The rules that all readers of this folder share.
import type { Findings } from './findings.ts';
import type { Place } from './tree.ts';

export const MAX_DEPTH = 64;

/** Assigning `__proto__` would set an object's prototype. */
export function isRefusedKey(key: string): boolean {
  return key === '<<' || key === '__proto__';
}

export function refuseKey(key: string, place: Place, findings: Findings): null {
  if (key !== '<<') return findings.add('YAML_INVALID', `The key "${key}" is not accepted.`, place);
  const hint = 'use `defaults`, or write the keys out';
  return findings.add('YAML_INVALID', 'Merge keys `<<` are not part of YAML 1.2.', place, { hint });
}

export function refuseRepeatedKey(key: string, place: Place, findings: Findings): null {
  return findings.add('DUPLICATE_KEY', `The key ${JSON.stringify(key)} appears here for the second time.`, place);
}

/** A number only if it prints as it was written. */
export function numberOrText(source: string): number | string {
  const number = Number(source);
  return Number.isFinite(number) && String(number) === source ? number : source;
}
