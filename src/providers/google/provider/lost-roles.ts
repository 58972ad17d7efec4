// The roles that end with a deleted account.

import type { Declaration, PresentObservation } from '../../../core/steps/action-spec.ts';
import { type Assessment, NO_OBJECTION } from '../../../core/steps/write-assessment.ts';
import { type JsonObject, objectOf } from '../../../core/values/value.ts';
import { grantName, lossesUnread } from '../../kit/losses.ts';
import { discovery } from '../../kit/reader-support.ts';
import { GENERIC_KINDS } from '../actions.ts';
import type { Rules } from '../generic/model/kind-rules.ts';
import { sameMember } from '../iam/members.ts';
import type { PlacedGrant } from '../iam/policy.ts';
import { readPolicy } from '../iam/requests.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { grantsIn } from '../services/cloudresourcemanager/binding.ts';

export async function lostRoles({ action }: Declaration, seen: PresentObservation, reads: Reads): Promise<Assessment> {
  const rules = GENERIC_KINDS.named(action.resourceType)?.api.rules;
  if (rules === undefined) return NO_OBJECTION;
  const read = await discovery(() => rolesHeldBy(rules, objectOf(seen.resource), reads));
  if (read.kind === 'failed') return lossesUnread('roles', read.why);
  return { ...NO_OBJECTION, lostParts: read.found.map(plainGrant).map(grantName) };
}

/** An account's roles in its own project. No request lists its roles elsewhere. Throws ReadFailed. */
export async function rolesHeldBy(
  { deletion }: Rules,
  live: JsonObject,
  reads: Reads,
): Promise<readonly PlacedGrant[]> {
  if (deletion.identity === undefined) return [];
  const { member, home } = deletion.identity(live);
  return grantsIn(home, await readPolicy(home, reads)).filter((grant) => sameMember(grant.member, member));
}

export function plainGrant({ role, member, condition }: PlacedGrant) {
  return { role, member, hasCondition: condition !== null };
}
