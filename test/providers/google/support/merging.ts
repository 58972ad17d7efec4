import type { JsonObject } from '../../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import {
  compareLive,
  type MergeHistory,
  mergeBehind,
} from '../../../../src/providers/google/generic/merge/comparison.ts';
import type { Collection } from '../../../../src/providers/google/generic/model/collections.ts';
import { Resource } from '../../../../src/providers/google/generic/model/resource.ts';
import { editToSend, editToShow } from '../../../../src/providers/google/generic/write/edit.ts';
import { updateWrites } from '../../../../src/providers/google/generic/write/update-requests.ts';
import type { Reads } from '../../../../src/providers/google/read-kit/cached-reads.ts';

/** Every project has the number 7, and every address is 203.0.113.7. */
const READS = {
  project: async () => ({ kind: 'ok', value: { name: 'projects/7' } }),
  get: async () => ({ kind: 'ok', value: { address: '203.0.113.7' } }),
} as unknown as Reads;

/** Merges one resource without a cloud, and builds the requests of its update. */
export async function merging(
  kind: string | Collection,
  declared: JsonObject,
  live: JsonObject,
  past: MergeHistory = {},
) {
  const collection = typeof kind === 'string' ? GENERIC_KINDS.named(kind)?.api.collections()[0] : kind;
  if (collection === undefined) throw new Error(`no kind ${kind}`);
  const name = collection.pattern.replaceAll('*', 'p');
  const resource = new Resource(collection, { name, ...declared });
  const seen = await compareLive(resource, { name, body: live }, past, READS);
  const decided = mergeBehind(seen);
  const [sent = [], shown = []] = [editToSend(resource, decided, () => undefined), editToShow(resource, decided)].map(
    (edit) => updateWrites(resource, edit).map(({ build }) => build({ name, body: live })),
  );
  const { leaves, dropped, memory } = seen.change;
  const changes = Object.fromEntries(leaves.map(({ path, actual, desired }) => [path, [actual, desired]]));
  const codes = [...seen.change.refusals, ...seen.warnings].map(({ code }) => code);
  return { seen, leaves, changes, dropped, memory, codes, sent, shown, next: decided.merged.next };
}

/** The past of a resource that this release applied with these fields. */
export function applied(recorded: JsonObject, more: Partial<NonNullable<MergeHistory['history']>> = {}): MergeHistory {
  return { recorded, history: { memory: {}, isOurs: true, prunes: false, ...more } };
}
