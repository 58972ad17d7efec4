import type { HistoryEntry } from '../../core/documents/reports.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { eachLeaf, memberAt, placeText } from '../../core/paths.ts';
import { hideAt, undeclaredValues } from '../../core/secrets/named-values.ts';
import { hideLike } from '../../core/secrets/secret-places.ts';
import type { Json } from '../../core/values/value.ts';
import { fieldName, valueText } from './values.ts';

const MOST_LISTED = 10;
const NOT_DECLARED = '(not declared)';

/** A fact's declared values, and the same without those that may have become secrets. */
interface Declared {
  readonly values: Json;
  readonly shown: Json;
}

/** For each fact that follows another of its resource and stack: the declared values that differ, a line each. */
export function changesByFact(rows: readonly HistoryEntry[]): ReadonlyMap<ProviderFact, readonly string[]> {
  const facts = rows.flatMap(({ item }) => (item.kind === 'fact' && item.fact.outcome !== 'planned' ? item.fact : []));
  const successors = new Map<string, { fact: ProviderFact; declared: Declared; newest: Json }>();
  const changes = new Map<ProviderFact, readonly string[]>();
  // The walk goes backwards, because only later facts tell that a value has become a secret.
  for (const fact of facts.toReversed()) {
    const next = successors.get(`${fact.stack} ${fact.urn}`);
    const isDelete = fact.verb === 'delete';
    if (isDelete && next === undefined) continue;
    const newest = next?.newest ?? fact.desired;
    const values = isDelete ? null : fact.desired;
    // A variable or argument that the newest fact lacks may have moved into a secret store.
    const shown = hideLike(hideAt(values, undeclaredValues(values, newest, newest)), [next?.declared.shown]);
    if (next !== undefined && !isDelete && next.fact.verb !== 'delete')
      changes.set(next.fact, changeTexts({ values, shown }, next.declared));
    successors.set(`${fact.stack} ${fact.renamed_from ?? fact.urn}`, { fact, declared: { values, shown }, newest });
  }
  return changes;
}

function changeTexts(before: Declared, after: Declared): readonly string[] {
  const [old, now] = [leavesByPlace(before), leavesByPlace(after)];
  const lines = [...new Set([...now.keys(), ...old.keys()])]
    .filter((place) => old.get(place)?.value !== now.get(place)?.value)
    .map((place) => {
      const sides = [old, now].map((leaves) => leaves.get(place)?.shown ?? NOT_DECLARED);
      return `${fieldName(place)}: ${sides.join(' → ')}`;
    });
  const rest = lines.length - MOST_LISTED;
  return rest > 0 ? [...lines.slice(0, MOST_LISTED), `… and ${rest} more (--format json has all values)`] : lines;
}

function leavesByPlace({ values, shown }: Declared): ReadonlyMap<string, { value: string; shown: string }> {
  const leaves = new Map<string, { value: string; shown: string }>();
  eachLeaf(shown, (leaf, keys) => {
    const value = valueText(memberAt(values, keys) as Json);
    leaves.set(placeText(shown, keys), { value, shown: valueText(leaf as Json) });
  });
  return leaves;
}
