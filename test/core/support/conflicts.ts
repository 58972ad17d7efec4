import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { type Claims, detectStackConflicts, foldClaims, NO_CLAIMS } from '../../../src/core/log/fold.ts';

/** The conflicts after these facts, without a log or a checkpoint. */
export function conflictsAfter(facts: readonly ProviderFact[]) {
  const claims = new Map<string, Claims>();
  for (const fact of facts) claims.set(fact.urn, foldClaims(claims.get(fact.urn) ?? NO_CLAIMS, fact));
  return detectStackConflicts(claims);
}
