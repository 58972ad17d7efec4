// A recording has a diagnostic's sentences as text. `advice` has the hint's parts too, so that a replay can add its own
// flags to the commands. The members of `response` and `unread` stand beside the others.

import { type Advice, type Hint, hintText } from '../../core/command-hints.ts';
import { isJsonObject, type Json, type JsonObject, mapMembers, objectOf } from '../../core/values/value.ts';

/** A secret may span two parts, so a hint that `hasSecret` is recorded without them. */
export function withRecordedDiagnostics<T>(value: T, hasSecret: (text: string) => boolean): T {
  return mapDiagnostics(value as Json, ({ response, unread, ...others }) => {
    const item = { ...others, ...objectOf(response), ...objectOf(unread) };
    const { detail, hint } = item as { detail: Hint; hint: Hint | null };
    const hasParts = Array.isArray(hint) && !hasSecret(hintText(hint));
    return { ...item, detail: hintText(detail), hint: hint && hintText(hint), ...(hasParts && { advice: hint }) };
  }) as T;
}

export function withReplayedDiagnostics<T>(value: T): T {
  return mapDiagnostics(value as Json, ({ advice, quotation, answer, hidesFacts, ...item }) => ({
    ...item,
    ...(advice !== undefined && hintText(advice as Advice) === item['hint'] && { hint: advice }),
    ...(quotation !== undefined && { response: { quotation } }),
    ...(answer !== undefined && { response: { answer } }),
    ...(hidesFacts !== undefined && { unread: { hidesFacts } }),
  })) as T;
}

function mapDiagnostics(value: Json, change: (item: JsonObject) => JsonObject): Json {
  if (Array.isArray(value)) return value.map((item: Json) => mapDiagnostics(item, change));
  if (!isJsonObject(value)) return value;
  const isDiagnostic = ['code', 'severity', 'summary', 'detail', 'hint'].every((key) => key in value);
  // A body is the cloud's own data.
  return isDiagnostic
    ? change(value)
    : mapMembers(value, (item, key) => (key === 'body' ? item : mapDiagnostics(item, change)));
}
