import type { Edges } from '../../core/graph.ts';
import type { OwnershipModel } from '../../core/log/fold.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { dependenciesOfOwned } from '../../ownership/uses/dependencies.ts';

/** The resources that the log owns. The HTML reports of `drift` and `orphans` draw them around the findings. */
export interface OwnedResources {
  readonly model: OwnershipModel;
  /** A function, because only those reports need the dependencies. */
  readonly dependencies: () => Edges;
}

export function ownedResources(catalogues: Catalogues, model: OwnershipModel): OwnedResources {
  return { model, dependencies: () => dependenciesOfOwned(catalogues, model) };
}
