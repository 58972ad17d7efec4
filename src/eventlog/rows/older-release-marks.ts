// 0.9.0 may share the log, and would take the marks of empty objects and of single SSH keys for removed fields. In a
// baseline's `RECORDED` it only looks up names, so a row has those marks in one object at the end of that list.

import { EMPTY_OBJECT, KEY_MARKS, RECORDED } from '../../core/changes/baseline.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { isJsonObject, listOf, omit } from '../../core/values/value.ts';

export function withMarksPacked(fact: ProviderFact): ProviderFact {
  const all = fact.memory?.baseline ?? {};
  const newer = Object.entries(all).filter(([path, mark]) => mark === EMPTY_OBJECT || path.startsWith(KEY_MARKS));
  if (newer.length === 0) return fact;
  const marks = Object.fromEntries(newer);
  const baseline = { ...omit(all, Object.keys(marks)), [RECORDED]: [...listOf(all[RECORDED]), marks] };
  return { ...fact, memory: { ...fact.memory, baseline } };
}

export function withMarksUnpacked(fact: ProviderFact): ProviderFact {
  const stored = fact.memory?.baseline;
  const recorded = listOf(stored?.[RECORDED]);
  const marks = recorded.at(-1);
  if (stored === undefined || !isJsonObject(marks)) return fact;
  const names = recorded.slice(0, -1);
  const baseline = { ...omit(stored, [RECORDED]), ...marks, ...(names.length > 0 && { [RECORDED]: names }) };
  return { ...fact, memory: { ...fact.memory, baseline } };
}
