import type { Edges } from '../../core/graph.ts';
import type { OwnershipModel } from '../../core/log/fold.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { Ownership } from '../identity/resource-index.ts';
import { Containment, referencesAmong } from './containment.ts';

/**
 * Maps each owned URN to the URNs of the owned resources that it depends on: its containers, the resources that it
 * uses, and the dependencies that its fact records.
 */
export function dependenciesOfOwned(catalogues: Catalogues, model: OwnershipModel): Edges {
  const ownership = new Ownership(catalogues, model);
  const containment = new Containment(ownership);
  const all = [...model.owned.values()];
  const uses = referencesAmong(ownership, all);
  return new Map(
    all.map((owned) => {
      const recorded = (owned.dependsOn ?? []).map((urn) => ownership.keyOf(urn));
      const keys = new Set([...containment.parentsOf(ownership.keyOf(owned.urn)), ...uses(owned), ...recorded]);
      return [owned.urn, [...keys].flatMap((key) => ownership.urnsOf(key)).filter((urn) => urn !== owned.urn)];
    }),
  );
}
