// Anybody can give a resource the label or name that marks the cloud's own. So a mark counts only if its owner exists.
import { kindOf } from '../actions.ts';
import type { Live } from '../live-resource.ts';
import { listOrCause, type Reads } from '../yc/reads.ts';

/** Takes the mark off each resource whose owner the folder's list does not show. */
export async function withCheckedMarks(reads: Reads, lives: readonly Live[]): Promise<readonly Live[]> {
  const kinds = new Set(lives.flatMap(({ madeFor }) => madeFor?.kind ?? []));
  const lists = await Promise.all([...kinds].map((kind) => listOrCause(reads, kindOf(kind))));
  const owners = new Set(lists.flatMap(({ found }) => found.map(({ id }) => id)));
  return lives.map((live) =>
    live.madeFor === undefined || owners.has(live.madeFor.id)
      ? live
      : { ...live, madeFor: undefined, isBuiltIn: false },
  );
}
