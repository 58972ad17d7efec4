import type { ProviderFact } from '../../core/log/facts.ts';
import { isJsonObject, listOf } from '../../core/values/value.ts';

/** Releases 0.8.0 to 0.18.0 have a list under this key of a baseline. `withUnlistedFields` removes it. */
export const RECORDED = '@recorded';

/**
 * Releases 0.10.0 to 0.18.0 hid the marks of empty objects and of single SSH keys from 0.9.0, in one object at the end
 * of that list.
 */
export function withMarksUnpacked(fact: ProviderFact): ProviderFact {
  const stored = fact.memory?.baseline;
  if (stored?.[RECORDED] === undefined) return fact;
  const recorded = listOf(stored[RECORDED]);
  const marks = recorded.at(-1);
  if (!isJsonObject(marks)) return fact;
  const baseline = { ...stored, ...marks, [RECORDED]: recorded.slice(0, -1) };
  return { ...fact, memory: { ...fact.memory, baseline } };
}
