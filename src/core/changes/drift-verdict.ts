// Whether the change of an undeclared field is drift.
import type { FIELD_VERDICTS } from '../documents/enums.ts';

export type FieldVerdict = (typeof FIELD_VERDICTS)[number];

/** A provider's facts about one changed value. Whatever it leaves unsaid counts towards drift. */
export interface ValueChange {
  /** The cloud moves the field by itself, as an autoscaler does. */
  readonly isMovedByCloud?: boolean;
  /** The change is from no value to the one that an absent field means, or back. */
  readonly isDefault?: boolean;
  /** The field is a label, annotation, description or display name on which no behaviour depends. */
  readonly onlyDescribes?: boolean;
  /** Deploys write the field, and the step leaves its image or code to them. */
  readonly isOfDeploy?: boolean;
  readonly addsColumn?: boolean;
  readonly isFirstEnumOrNumber?: boolean;
  readonly hasKnownDefault?: boolean;
}

/** The first row that fits decides. Null: it is no change. A field that no baseline has never gets here. */
function verdictOfValue(change: ValueChange, isDangerous: boolean): FieldVerdict | null {
  if (change.isMovedByCloud) return null;
  if (change.isDefault) return null;
  if (isDangerous) return 'drift';
  if (change.onlyDescribes) return 'harmless';
  if (change.isOfDeploy || change.addsColumn) return 'harmless';
  // The cloud may just have begun to return the field.
  if (change.isFirstEnumOrNumber && !change.hasKnownDefault) return 'unsure';
  return 'drift';
}

const GRAVEST_FIRST: readonly FieldVerdict[] = ['drift', 'unsure', 'harmless'];

/** The verdict of a changed field. In a list, several values may have changed, and the gravest one decides. */
export function verdictOfField(changes: readonly ValueChange[], isDangerous: boolean): FieldVerdict | null {
  // Only hidden or unwatched members differ. A danger shows that more has changed.
  if (changes.length === 0) return isDangerous ? 'drift' : null;
  const verdicts = changes.map((change) => verdictOfValue(change, isDangerous));
  return GRAVEST_FIRST.find((verdict) => verdicts.includes(verdict)) ?? null;
}
