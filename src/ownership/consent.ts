// *Consent* is a word in the playbook that ends a resource's default protection in the very plan that deletes it: an
// entry of `unprotect` (a prune or a destroy), the step's own `protect: false` (a replacement), or any `protect: false`
// (a destroy). deletion-waivers.ts has what it waives, and protection.ts applies that.
//
// Say a merge removes the steps of a Cloud SQL instance, of its database `orders`, and of a KMS key:
//
//   unprotect lists        the prune
//   nothing                keeps all three
//   the instance           keeps all three: the instance's delete would take the protected `orders` along
//   instance and orders    deletes both, unless a service still uses one, or one has an applied `protect: true`
//   the key                keeps the key, and says that the entry does not help

import { claimsOn, type Owned } from '../core/log/fold.ts';
import type { Json } from '../core/values/value.ts';
import type { Ownership } from './resource-index.ts';

/** A protection that no consent ends: the cloud's own, an applied `protect: true`, or that of the resource's kind. */
export type LastingProtection = 'cloud' | 'applied' | 'kind';

/** Null if consent counts for the resource. Without `live`, its last applied values tell the cloud's own protection. */
export function lastingProtectionOf(ownership: Ownership, owned: Owned, live?: Json): LastingProtection | null {
  if (ownership.guardOf(owned, live) !== null) return 'cloud';
  if ([owned, ...ownership.ownedAs(owned.urn)].some(({ urn }) => ownership.model.protection.get(urn) === true))
    return 'applied';
  return ownership.hasTrait(owned, 'ignoresConsent') || ownership.hasTrait(owned, 'hasFirmProtection') ? 'kind' : null;
}

/** Whether the resource has a default protection that consent would end. Another rule, such as a use, may still keep it. */
export function isFreedByConsent(ownership: Ownership, owned: Owned, live?: Json): boolean {
  return ownership.isProtectedInLog(owned, live) && lastingProtectionOf(ownership, owned, live) === null;
}

/**
 * Whether a step's `protect: false` is consent. It is not once another stack has claimed the resource: that stack's
 * protection outranks the word and outlasts its claim, so the word may be older than the protection.
 */
export function takesProtectFalse(ownership: Ownership, { urn, stack }: Owned): boolean {
  const claimants = (entry: Owned) => [
    ...claimsOn(entry).map((claim) => claim.stack),
    ...(entry.sharing?.former ?? []),
  ];
  return ownership
    .ownedAs(urn)
    .flatMap(claimants)
    .every((claimant) => claimant === stack);
}
