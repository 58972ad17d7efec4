import { diagnostic, shortList } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { withDeclared } from '../../core/values/declared-results.ts';
import { lazily, objectOf, type ValueObject } from '../../core/values/value.ts';
import type { PlanDraft } from '../plan-draft.ts';

/** Warns of the running services that a secret's new version does not reach. */
export function warnOfMissedVersions(draft: PlanDraft): void {
  const existing = lazily(() => existingResources(draft));
  for (const run of draft.runs) {
    if (run.kind !== 'ensure' || !hasPendingWrite(run)) continue;
    const misses = run.item.catalogue.updates.missesVersion(run.item.spec.resourceType);
    const missed = misses ? existing().filter((resource) => misses(run.desired, resource)) : [];
    if (missed.length === 0) continue;
    const names = shortList(missed.map(({ address }) => address));
    const detail = `The new version does not reach the running instances of ${names}: a variable reads the version latest only when an instance starts.`;
    const hint =
      "In place of latest, give the variable this step's resource.version. If a module sets it, put that version into a further, plain variable. Each rotation then deploys.";
    draft.diagnostics.push(run.locate(diagnostic('NOT_IN_EFFECT', detail, { hint })));
  }
}

/** The declared resources that outlast the plan, also those that `--target` leaves out. */
function existingResources({ runs, context: { prepared, ownership } }: PlanDraft) {
  const planned = new Map(runs.map((run) => [run.address, run]));
  return [...prepared.declared].flatMap(([address, { spec, declaration }]) => {
    const run = planned.get(address);
    const writes = run !== undefined && hasPendingWrite(run);
    const logged = ownership.entryOf(declaration.urn ?? '');
    const exists = run === undefined ? logged !== null : run.live !== null;
    if (spec.kind !== 'ensure' || !exists || (writes && run.change !== 'update')) return [];
    const desired = run === undefined ? objectOf(logged?.lastDesired) : (withDeclared(run.desired) as ValueObject);
    return { address, type: spec.resourceType, desired, written: writes ? Object.keys(run.diff) : [] };
  });
}
