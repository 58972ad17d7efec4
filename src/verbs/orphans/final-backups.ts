// A clean-up's delete of a database server asks for a final backup, where the cloud offers one.
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { objectOf } from '../../core/values/value.ts';
import type { CleanUp, CleanUpRequest, CleanUpStep } from './plan-destroy.ts';

/** The steps to write, and the URNs of the servers that get a backup. `own` has the reads of the stack's orphans. */
export function withFinalBackups(
  cleanUp: CleanUp,
  catalogues: Catalogues,
  own: Pick<CleanUpRequest, 'live' | 'ownership'> | null,
): { readonly steps: readonly CleanUpStep[]; readonly backedUp: readonly string[] } {
  const unmanaged = new Map(cleanUp.named?.map(({ owned, live }) => [owned.urn, live]));
  const backedUp: string[] = [];
  const steps = cleanUp.steps.map((step) => {
    const { urn, provider, resourceType, lastDesired } = step.owned;
    const fields = unmanaged.get(urn) ?? own?.live.get(own.ownership.keyOf(urn)) ?? lastDesired;
    const { finalBackup } = catalogues.get(provider)?.traitsOf(resourceType) ?? {};
    const options = finalBackup?.optionsFor(objectOf(fields), objectOf(step.tool['options']));
    if (!options) return step;
    backedUp.push(urn);
    return { ...step, tool: { ...step.tool, options } };
  });
  return { steps, backedUp };
}
