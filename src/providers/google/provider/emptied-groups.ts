// A grant to a group gives nothing once the group's members have left.
import type { AccessWrite } from '../../../core/steps/access-review.ts';
import { textAt } from '../../../core/values/value.ts';
import type { AccessEffect } from '../iam/access-effect.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { endOfGroup } from '../services/cloudidentity/group.ts';
import { liveMembers } from '../watching/live-members.ts';

export type Effect = AccessWrite & AccessEffect;

/** Gives each removal of a member the effect of its group's deletion, if the plan deletes or empties that group. */
export async function withLeavingMembers(effects: readonly Effect[], reads: Reads): Promise<readonly Effect[]> {
  const byGroup = Map.groupBy(effects, ({ membership }) => membership?.group);
  const ends = [...byGroup].map(async ([group, writes]) => {
    if (group === undefined) return [];
    const end = deletionOf(group, effects) ?? (await emptyingOf(group, writes, reads));
    return writes.filter(isRemoval).map((write) => [write, { ...write, ...end }] as const);
  });
  const completed = new Map((await Promise.all(ends)).flat());
  return effects.map((effect) => completed.get(effect) ?? effect);
}

const isRemoval = ({ change }: Effect) => change === 'delete';

/** The members go first. So they must stay if the group's deletion is refused. */
function deletionOf(group: string, effects: readonly Effect[]): AccessEffect | null {
  const { endsMember, homes } = effects.find((effect) => isRemoval(effect) && effect.live?.id === group) ?? {};
  return endsMember === undefined || homes === undefined ? null : { endsMember, homes };
}

/** `writes` are those of the group's memberships. Null if a member stays or joins, or if the members can't be read. */
async function emptyingOf(group: string, writes: readonly Effect[], reads: Reads): Promise<AccessEffect | null> {
  if (!writes.every(isRemoval) || !writes.some(({ isOwn }) => isOwn)) return null;
  const read = await liveMembers(group, { memberships: [] }, reads);
  if (read.kind === 'failed' || read.value.group === null) return null;
  const removed = new Set(writes.map(({ membership }) => membership?.address));
  const addresses = read.value.members.map(({ desired }) => textAt(desired, 'member').replace(/^\w+:/, ''));
  const isEmptied = addresses.every((address) => removed.has(address));
  return isEmptied ? { ...endOfGroup(read.value.group), emptiesGroup: true } : null;
}
