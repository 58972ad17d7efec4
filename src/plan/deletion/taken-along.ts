// The undeclared resources that a delete step of the playbook takes along. Contents that the cloud wants deleted first
// are not among them: they block that step until their prunes are planned. See pruned-contents.ts.

import type { Owned } from '../../core/log/fold.ts';
import type { Ownership, ResourceKey } from '../../ownership/identity/resource-index.ts';
import type { Leaving } from '../../ownership/protection/deletion-candidates.ts';
import { isPartOf } from '../../ownership/uses/containment.ts';
import type { StepRun } from '../step-run.ts';
import type { Outcome } from './deletion-planner.ts';
import { contentsOf } from './held-deletes.ts';
import { sendsDelete } from './steps-that-remove.ts';

export class TakenAlong {
  readonly #ownership: Ownership;
  readonly #deleteSteps: ReadonlyMap<ResourceKey, StepRun>;

  constructor(ownership: Ownership, planned: readonly StepRun[]) {
    this.#ownership = ownership;
    const isInside = (inner: Owned, { item: { spec } }: StepRun) =>
      isPartOf(ownership, inner, spec) || ownership.hasTrait(spec, 'takesContents');
    const contents = (run: StepRun) =>
      contentsOf(run).flatMap((inner) => (isInside(inner, run) ? [[ownership.keyOf(inner.urn), run] as const] : []));
    this.#deleteSteps = new Map(planned.filter(sendsDelete).flatMap(contents));
  }

  /**
   * Those of the `pruned` resources that need no request: the contents of a data store. Another kind's delete may be
   * refused for contents that no read lists, so these keep their requests. So does a grant, which is revoked even if the
   * delete fails.
   */
  leaving(pruned: readonly Owned[]): readonly (readonly [ResourceKey, Leaving])[] {
    return pruned.flatMap((owned) => {
      const key = this.#ownership.keyOf(owned.urn);
      const run = this.#deleteSteps.get(key);
      if (run === undefined || this.#ownership.hasTrait(owned, 'isGrant')) return [];
      return this.#ownership.hasTrait(run.item.spec, 'holdsData') ? [[key, { name: run.address, isDelete: true }]] : [];
    });
  }

  /**
   * Turns `keep` into `within` for a resource that a delete step takes along. If it had to stay, that step would be
   * held.
   */
  outcomeOf({ urn }: Owned, outcome: Outcome): Outcome {
    const run = this.#deleteSteps.get(this.#ownership.keyOf(urn));
    return run !== undefined && outcome.kind === 'keep' ? { kind: 'within', container: run.address } : outcome;
  }
}
