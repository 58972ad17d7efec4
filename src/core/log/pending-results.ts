// The log has no value of a secret result, so it counts the writes that change one. The source's intent and fact note the
// new count, and each user's fact has the count that it was sent. The result is pending while a user's count is lower.

import { isOrigin } from '../secrets/secret-results.ts';
import { sourcesIn } from '../secrets/secret-sources.ts';
import { type Json, objectOf } from '../values/value.ts';
import type { FieldMemory, ResultCounts, SecretResults } from './facts.ts';

/** `records` are the newest facts, and those of open intents. */
export function secretResultsIn(
  records: Iterable<{ readonly lastDesired: Json; readonly memory?: FieldMemory | undefined }>,
): SecretResults {
  const results = new Map<string, Map<string, ResultCounts>>();
  const note = (id: string, path: string, changes: number, sent: number) => {
    const paths = results.getOrInsertComputed(id, () => new Map());
    const known = paths.get(path) ?? { changes, sent };
    paths.set(path, { changes: Math.max(known.changes, changes), sent: Math.min(known.sent, sent) });
  };
  for (const { lastDesired, memory } of records) {
    if (memory?.pending_results !== undefined)
      for (const { id, path, changes } of memory.pending_results) note(id, path, changes, Number.POSITIVE_INFINITY);
    const origins = sourcesIn(objectOf(lastDesired)).filter(isOrigin);
    for (const { id, '@result': path, changes = 0 } of origins) note(id, path, changes, changes);
  }
  return results;
}
