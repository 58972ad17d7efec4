import { isScheduledDestruction } from '../../core/steps/readiness.ts';
import { readOwned } from '../../ownership/protection/live-protection.ts';
import { removalsOf } from '../deletion/undeclared-delete-steps.ts';
import type { PlanDraft } from '../plan-draft.ts';

/**
 * Warns of the undeclared resources whose data the cloud is about to destroy. A prune leaves such a resource in the
 * log, and no step of a later plan may read it.
 */
export async function warnOfScheduledDestructions(draft: PlanDraft): Promise<void> {
  const { context, undeclared, runs } = draft;
  const { ownership, sessionOf } = context;
  const selected = (undeclared?.selected ?? [])
    .filter((owned) => ownership.hasTrait(owned, 'isDestroyedLater'))
    .filter((owned) => !runs.some(({ urn, live }) => urn === owned.urn && live !== null));
  if (undeclared === null || selected.length === 0) return;
  // A resource is read with the credential that would prune it.
  const { pruned, undeletable } = await removalsOf(context, { ...undeclared, selected, errors: [] }, new Map());
  const reachable = pruned.filter(({ owned }) => undeletable.get(owned.urn)?.key !== 'no_access');
  const warnings = reachable.map(async ({ owned, item }) => {
    const seen = await readOwned(ownership, { owned, open: () => context.open(item) }, sessionOf);
    const found = seen?.kind === 'present' ? seen.warnings.filter(isScheduledDestruction) : [];
    return found.map((warning) => ({ ...warning, urn: owned.urn }));
  });
  draft.diagnostics.push(...(await Promise.all(warnings)).flat());
}
