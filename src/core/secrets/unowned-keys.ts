import { type Diagnostic, diagnostic } from '../diagnostics.ts';
import type { OwnershipModel } from '../log/fold.ts';
import { lastId } from '../text/last-part.ts';

/** For a plan that makes a key beside the keys `existing`: warns of those that the log does not have. */
export function unownedKeysWarning(existing: readonly string[], { owned }: OwnershipModel): readonly Diagnostic[] {
  if (existing.length === 0) return [];
  const logged = [...owned.values()].flatMap(({ resourceId, memory }) => [
    resourceId ?? '',
    ...(memory?.keys?.older ?? []),
  ]);
  const known = new Set(logged.map(lastId));
  const ids = existing.map(lastId).filter((id) => !known.has(id));
  if (ids.length === 0) return [];
  const keys = ids.length === 1 ? `the key ${ids[0]}, which stays` : `the keys ${ids.join(', ')}, which stay`;
  const hint = "Once nothing uses such a key, delete it with the cloud's own tools.";
  return [diagnostic('UNOWNED_KEYS', `No stack owns ${keys} valid beside the step's new key.`, { hint })];
}
