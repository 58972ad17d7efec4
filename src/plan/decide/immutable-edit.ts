import { pathParts } from '../../core/value-paths.ts';
import { isHidden } from '../../core/values/redaction-marks.ts';
import { displayObject, isJsonObject, type Json, jsonEquals, objectOf } from '../../core/values/value.ts';
import { fieldsTakingNewNames } from '../checks/renamed-source.ts';
import { lastPlaybookValues, memoryOfAdoption, neverAppliedFields } from '../facts/values-before-adoption.ts';
import type { StepRun } from '../step-run.ts';

/** Whether `replace: true` would replace the step's live resource. */
export function hasImmutableEdit(run: StepRun): boolean {
  return run.live?.change.fixed.some((path) => isEdited(run, path)) === true || fieldsTakingNewNames(run).length > 0;
}

/**
 * Whether the playbook has changed the value at `path` since the last apply. `replace: true` acts only on such edits. A
 * difference with another cause, such as the cloud's normalisation, would come back after every replacement.
 */
function isEdited(run: StepRun, path: string): boolean {
  const keys = pathParts(path);
  // A resource may be adopted so that it can be replaced. What differed then is still to be applied.
  const hasAccepted = memoryOfAdoption(run).adoption !== undefined && !neverAppliedFields(run).includes(keys[0] ?? '');
  let before: Json | undefined = hasAccepted ? lastPlaybookValues(run) : run.recorded;
  let now: Json | undefined = displayObject(run.desired);
  for (const key of keys) {
    if (!isJsonObject(before) || !isJsonObject(now) || !(key in before || key in now)) break;
    before = before[key];
    now = now[key];
  }
  if (!isHidden(now)) return !jsonEquals(before, now);
  // The log never has a secret's value, so it can't be compared. The playbook changes a secret by a new revision or
  // source, and those fields are in the diff.
  const [recorded, desired] = [objectOf(run.recorded), displayObject(run.desired)];
  return Object.keys(run.diff).some((field) => !jsonEquals(recorded[field], desired[field] ?? null));
}
