// *Consent* is a word in the playbook that ends a resource's default protection in the very plan that deletes it: an
// entry of `unprotect` (a prune or a destroy), the step's own `protect: false` (a replacement), or any `protect: false`
// (a destroy). protection.ts has that table.
//
// Say a merge removes the steps of a Cloud SQL instance, of its database `orders`, and of a KMS key:
//
//   unprotect lists        the prune
//   nothing                keeps all three
//   the instance           keeps all three: the instance's delete would take the protected `orders` along
//   instance and orders    deletes both, unless a service still uses one, or one has an applied `protect: true`
//   the key                keeps the key, and says that the entry does not help

import { claimsOn, type Owned } from '../../core/log/fold.ts';
import type { Ownership } from '../identity/resource-index.ts';
import type { Candidate, Deletion } from './deletion-candidates.ts';
import { type Protection, takesWord, type Word } from './protection.ts';

/**
 * Whether the playbook ends the candidate's default protection, by `unprotect` or `protect: false`. That also frees it
 * from its containers' default protection, even if it has none itself.
 */
export function hasConsent({ way, ownership }: Deletion, candidate: Candidate, protection: Protection): boolean {
  return wordsFor(ownership, candidate).some((word) => takesWord(protection, way, word));
}

function wordsFor(ownership: Ownership, { owned, step, isListed, isForeign }: Candidate): readonly Word[] {
  if (isForeign) return [];
  const words: Word[] = isListed ? ['unprotect'] : [];
  if (step?.protect !== false || !takesProtectFalse(ownership, owned)) return words;
  words.push('any protect: false');
  if (step.hasOwnRelease) words.push('own protect: false');
  return words;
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
