// The losses of a write, besides its step's resource or declared values.

import { isAtOrBelow } from '../../core/value-paths.ts';
import { type JsonObject, objectOf } from '../../core/values/value.ts';
import { liveFields } from '../../ownership/protection/live-protection.ts';
import { contentsOf } from '../deletion/held-deletes.ts';
import { resetsOf } from '../resets.ts';
import type { StepRun } from '../step-run.ts';
import { redactForDigest } from './hash-secrets.ts';

/** The `loses` of a digest entry: the names of the parts, contents and grants that end with the step's write. */
export function digestedLosses(run: StepRun): JsonObject {
  const deletion = run.change === 'delete' ? run : run.deletion;
  const names = deletion === null ? run.assessment.lostParts : endingWith(deletion);
  return names?.length ? { loses: [...new Set(names)].sort() } : {};
}

function endingWith(deletion: StepRun): readonly string[] {
  const { item, live, assessment } = deletion;
  const state = live && item.catalogue.deletion.dataStateOf(item.spec.resourceType, objectOf(liveFields(live)));
  const owned = contentsOf(deletion).map(({ urn }) => urn);
  return [...(assessment.lostParts ?? []), ...(state?.takesAlong ?? []), ...owned];
}

/** By path: the live values that a replacement resets beyond its diff. A size that the cloud moves is no loss. */
export function digestedResets(run: StepRun): JsonObject {
  const { restrictedFields = [] } = run.item.catalogue.traitsOf(run.item.spec.resourceType);
  const resets = resetsOf(run).filter(
    ({ path, cause }) => cause !== 'moved' && !restrictedFields.some((field) => isAtOrBelow(path, field)),
  );
  return Object.fromEntries(resets.map(({ path, actual }) => [path, redactForDigest(actual)]));
}
