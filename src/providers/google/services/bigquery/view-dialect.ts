// A view is in legacy SQL unless it has `useLegacySql: false`, or its query starts with `#standardSQL`.
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import type { ForeseenRefusal } from '../../generic/model/kind-rules.ts';

const TO_GOOGLE_SQL = 'Write useLegacySql: false under view.';
const STRINGS_AND_COMMENTS = /'(\\.|[^'\\])*'|"(\\.|[^"\\])*"|(--|#|\/\/).*|\/\*[\s\S]*?\*\//g;
/** Legacy SQL has no `WITH` clause, and puts names in brackets. */
const ONLY_GOOGLE_SQL = /^[\s(]*WITH\s|`/i;

/** Null for a table, or a view in GoogleSQL. */
function legacyQueryOf({ view }: JsonObject): string | null {
  const query = textAt(objectOf(view), 'query');
  return query === '' || objectOf(view)['useLegacySql'] === false || /^\s*#standardSQL/i.test(query) ? null : query;
}

export function whyDialectIsRefused(table: JsonObject): ForeseenRefusal | null {
  if (!ONLY_GOOGLE_SQL.test(legacyQueryOf(table)?.replace(STRINGS_AND_COMMENTS, ' ') ?? '')) return null;
  return { detail: "The view's query is in GoogleSQL, and BigQuery would read it as legacy SQL.", hint: TO_GOOGLE_SQL };
}

export function doubtOfDialect(table: JsonObject): ForeseenRefusal | null {
  if (legacyQueryOf(table) === null || objectOf(table['view'])['useLegacySql'] != null) return null;
  const detail =
    "A view without useLegacySql gets legacy SQL, which an organisation that has not used it yet can't use.";
  return { detail, hint: TO_GOOGLE_SQL };
}
