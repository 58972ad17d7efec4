import type { Owned } from '../../../core/log/fold.ts';
import { type JsonObject, objectOf, textAt } from '../../../core/values/value.ts';
import { auditedServices, kind, unownedExemptions } from '../services/cloudresourcemanager/audit-config.ts';

/** Returns a function that finds a policy's audit exemptions which none of the `owned` resources accounts for. */
export function exemptionFinder(owned: readonly Owned[], withProjectId: (name: string) => string) {
  const audits = owned
    .filter(({ resourceType }) => resourceType === kind.type)
    .map(({ lastDesired }) => objectOf(lastDesired))
    .map((desired) => ({ ...desired, resource: withProjectId(textAt(desired, 'resource')) }));
  return (resource: string, policy: JsonObject) =>
    unownedExemptions(policy, resource, auditedServices(audits, resource));
}
