import type { HistoryEntry } from '../../core/documents/reports.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { eachLeaf, placeText } from '../../core/paths.ts';
import { hideLike } from '../../core/secrets/secret-places.ts';
import type { Json } from '../../core/values/value.ts';
import { fieldName, valueText } from './values.ts';

const MOST_LISTED = 10;
const NOT_DECLARED = '(not declared)';

/** For each fact that follows another of its resource and stack: the declared values that differ, a line each. */
export function changesByFact(rows: readonly HistoryEntry[]): ReadonlyMap<ProviderFact, readonly string[]> {
  const facts = rows.flatMap(({ item }) => (item.kind === 'fact' && item.fact.outcome !== 'planned' ? item.fact : []));
  const newest = new Map<string, Json>();
  const changes = new Map<ProviderFact, readonly string[]>();
  for (const fact of facts) {
    const before = newest.get(`${fact.stack} ${fact.renamed_from ?? fact.urn}`);
    if (fact.verb === 'delete') newest.delete(`${fact.stack} ${fact.urn}`);
    else newest.set(`${fact.stack} ${fact.urn}`, fact.desired);
    if (before !== undefined && fact.verb !== 'delete') changes.set(fact, changeTexts(before, fact.desired));
  }
  return changes;
}

function changeTexts(before: Json, after: Json): readonly string[] {
  // A value that has since become a secret may still be the secret's value.
  const [old, now] = [textsByPlace(hideLike(before, [after])), textsByPlace(after)];
  const lines = [...new Set([...now.keys(), ...old.keys()])]
    .filter((place) => old.get(place) !== now.get(place))
    .map((place) => `${fieldName(place)}: ${old.get(place) ?? NOT_DECLARED} → ${now.get(place) ?? NOT_DECLARED}`);
  const rest = lines.length - MOST_LISTED;
  return rest > 0 ? [...lines.slice(0, MOST_LISTED), `… and ${rest} more (--format json has all values)`] : lines;
}

function textsByPlace(desired: Json): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  eachLeaf(desired, (leaf, keys) => texts.set(placeText(desired, keys), valueText(leaf as Json)));
  return texts;
}
