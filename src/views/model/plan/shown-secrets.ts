import type { FieldDiff } from '../../../core/changes/change.ts';
import type { PlanStep } from '../../../core/documents/plan.ts';
import { mapLeaves, placeText } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { type Json, mapMembers } from '../../../core/values/value.ts';

/** Puts `run --safe {{ env.TOKEN }}` in place of the mark, in the values that the step writes. */
export function withShownSecrets(step: PlanStep): PlanStep {
  const { shownSecrets: texts, desired, diff, leaves } = step;
  if (texts === undefined) return step;
  const shown = <T extends Json>(value: T, path = '') =>
    mapLeaves(value, (leaf, keys) => {
      const place = path + placeText({ '': value }, ['', ...keys]);
      return isHidden(leaf) ? (texts[place.replace(/^\./, '')] ?? leaf) : leaf;
    }) as T;
  const shownSide = <T extends FieldDiff>(sides: T, path: string) => ({
    ...sides,
    desired: shown(sides.desired, path),
  });
  return {
    ...step,
    desired: shown(desired),
    diff: mapMembers(diff, shownSide),
    leaves: leaves?.map((leaf) => shownSide(leaf, leaf.path)),
  };
}
