import { namedGap } from '../../core/documents/unchecked-reasons.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { forgetAdvice, managersOf, unwatchedBeside } from '../../ownership/managed-by-other-resource.ts';
import type { Check } from './check.ts';

/** Advises to forget the findings that another resource manages, and names the managed resources that nobody reads. */
export async function reviewManaged(ownership: Ownership, checks: readonly Check[], undeclared: readonly Owned[]) {
  const withoutStep = new Set(undeclared.map(({ urn }) => urn));
  const claims = checks.flatMap(({ entry, resource: live }) => {
    const owned = entry && ownership.model.owned.get(entry.urn);
    if (!entry || !owned) return [];
    const hasDrift = entry.drift !== 'in_sync' && entry.ignored === null;
    return { owned, live, isFinding: hasDrift || withoutStep.has(owned.urn) };
  });
  const findings = claims.filter(({ isFinding }) => isFinding);
  return {
    gaps: namedGap('managed_resources', await unwatchedBeside(ownership, claims)),
    diagnostics: forgetAdvice(await managersOf(ownership, findings)),
  };
}
