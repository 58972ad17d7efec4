// The limits of a policy, as https://cloud.google.com/iam/quotas counts them.
import { type JsonObject, listOf, objectOf } from '../../../core/values/value.ts';
import { normalizeMember } from './members.ts';
import type { Grant } from './policy.ts';
import { grantsInField } from './requests.ts';

const MOST_PRINCIPALS = 1500;
const MOST_GROUPS = 250;

export const SMALLER_POLICY =
  'Grant the roles to fewer groups that contain the others, or on the resources inside, or remove unused grants.';

/** A sentence on the limit that `policy` would exceed with these `grants` in place of its own, or null. */
export function exceededLimit(resource: string, policy: JsonObject, grants: readonly Grant[]): string | null {
  if (grantsInField(resource) !== undefined) return null;
  const tooMany = (count: number, limit: number, things: string) =>
    count > limit ? `The policy of ${resource} would have ${count} ${things}, and Google's limit is ${limit}.` : null;
  const ofType = (type: string) => grants.flatMap(({ member }) => (member.startsWith(type) ? member : []));
  // A group counts once here, and a domain with each of its grants.
  const groups = new Set(ofType('group:').map(normalizeMember)).size + ofType('domain:').length;
  return (
    tooMany(groups, MOST_GROUPS, 'groups and domains') ??
    tooMany(grants.length + exemptionsIn(policy), MOST_PRINCIPALS, 'principals')
  );
}

function exemptionsIn(policy: JsonObject): number {
  return listOf(policy['auditConfigs'])
    .flatMap((config) => listOf(objectOf(config)['auditLogConfigs']))
    .flatMap((log) => listOf(objectOf(log)['exemptedMembers'])).length;
}
