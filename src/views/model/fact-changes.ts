import type { HistoryEntry } from '../../core/documents/reports.ts';
import { type ChangedField, FactChanges } from '../../core/log/fact-changes.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { changeDetail, changeInLines, type EntryDetail, fieldDetail } from './details.ts';
import { changedLines, sideTexts } from './diff.ts';
import type { PlaceNames } from './place-names.ts';
import { fieldName } from './values.ts';
import type { Detail } from './view.ts';

const MOST_LISTED = 10;
const NOT_DECLARED = '(not declared)';

/** For each fact that follows another of its resource and stack: the declared values that differ, a line each. */
export function changesByFact(
  rows: readonly HistoryEntry[],
  places: PlaceNames,
): ReadonlyMap<ProviderFact, readonly EntryDetail[]> {
  const facts = rows.flatMap(({ item }) => (item.kind === 'fact' && item.fact.outcome !== 'planned' ? item.fact : []));
  const changes = new FactChanges();
  const found = facts.toReversed().flatMap((fact) => changes.addOlder(fact) ?? []);
  return new Map(
    found.map(({ successor, fields }) => [successor, changeDetails(fields(), { verbose: false, places })]),
  );
}

export function changeDetails(
  fields: readonly ChangedField[],
  { verbose, places }: Pick<Detail, 'verbose' | 'places'>,
): readonly EntryDetail[] {
  const listed = fields.filter(({ is_open }, at) => verbose || is_open || at < MOST_LISTED);
  const rest = fields.length - listed.length;
  return [
    ...listed.map((field) => changeOf(field, places)),
    ...(rest > 0 ? [`… and ${rest} more (--format json has all values)`] : []),
  ];
}

function changeOf({ path, before, after, is_open }: ChangedField, places: PlaceNames): EntryDetail {
  const name = `${fieldName(path)}${is_open ? ' (not sent)' : ''}`;
  if (before === undefined && after === undefined) return fieldDetail(name, 'drift repaired');
  const lines = changedLines(before ?? null, after ?? null, places);
  if (lines.length > 0) return changeInLines(name, lines);
  const [from = NOT_DECLARED, to = NOT_DECLARED] = sideTexts(name, [before, after], places);
  return changeDetail(name, from, to);
}
