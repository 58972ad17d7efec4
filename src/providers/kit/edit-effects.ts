// When an edit of a field takes effect. A kind lists only the exceptions: any other edit is in effect at once.

import type { Leaf } from '../../core/changes/change.ts';
import type { Hint } from '../../core/command-hints.ts';
import { type Code, type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { isAtOrBelow, isBelow, valueAt, withoutPositions } from '../../core/value-paths.ts';
import type { JsonObject } from '../../core/values/value.ts';

/** `code` is the plan's warning, and `trait` the words of `explain`. An effect without a code needs no warning. */
const SORTS = {
  restart: { code: 'INTERRUPTS', trait: 'restarts it' },
  /** The cloud replaces or restarts the machines of a group by itself. */
  rollout: { code: 'INTERRUPTS', trait: 'rolls out to its machines' },
  reattach: { code: 'INTERRUPTS', trait: 'of a certificate detaches its domain for a moment' },
  /** The old revision serves until the new one works, so nothing is interrupted. */
  revision: { code: null, trait: 'deploys a new revision' },
  boot: { code: 'NOT_IN_EFFECT', trait: 'waits for the next boot' },
  /** The parts that exist, such as node pools, never get the new value. */
  'new parts': { code: 'NOT_IN_EFFECT', trait: 'leaves existing parts as they are' },
  /** The field is only a default for new contents, so it is fully in effect. */
  default: { code: null, trait: 'holds for new contents only' },
  /** Such a default, whose former value still acts on the existing contents: they expire, or need the old key. */
  'lasting default': { code: 'NOT_IN_EFFECT', trait: 'holds for new contents only' },
  irreversible: { code: 'IRREVERSIBLE', trait: "can't be undone" },
} as const satisfies Record<string, { code: Code | null; trait: string }>;

export interface EditedValue extends Pick<Leaf, 'path' | 'desired' | 'actual'> {
  /** For an object that is removed whole: the chosen values inside it. It has the effects of each. */
  readonly inside?: readonly EditedValue[];
}

/** The resource's fields around an update. */
export interface UpdateSides {
  readonly before: JsonObject;
  readonly after: JsonObject;
}

export interface EditEffect {
  readonly sort: keyof typeof SORTS;
  /** Dotted paths without list positions. A path covers the fields inside it. */
  readonly fields: readonly string[];
  /** Completes "The change of <fields> ...". Default: the words of `explain`. */
  readonly consequence?: string;
  readonly hint?: Hint;
  /** Limits the effect to some values, or to resources with certain settings. */
  readonly holdsFor?: (edit: EditedValue, resource: UpdateSides) => boolean;
}

/** The fields that name the key with which new contents are encrypted. */
export function defaultKey(...fields: readonly string[]): EditEffect {
  const consequence = 'holds for new contents only: the existing ones still need the former key';
  return { sort: 'lasting default', fields, consequence, hint: 'Keep that key enabled while they exist.' };
}

/** One warning for each effect that these edits have. It names fields, and never their values. */
export function effectWarnings(
  effects: readonly EditEffect[],
  edits: readonly EditedValue[],
  resource: UpdateSides,
): Diagnostic[] {
  return effects.flatMap((effect) => {
    const { code, trait } = SORTS[effect.sort];
    const hasEffect = (edit: EditedValue) =>
      isCause(effect, edit, resource) && effect.holdsFor?.(edit, resource) !== false;
    const causes = edits.filter((edit) => hasEffect(edit) || edit.inside?.some(hasEffect));
    if (code === null || causes.length === 0) return [];
    const paths = [...new Set(causes.map(({ path }) => path))];
    const detail = `The change of ${shortList(paths)} ${effect.consequence ?? trait}.`;
    return diagnostic(code, detail, { hint: effect.hint ?? null, inReport: { edits: paths } });
  });
}

/** The words of `explain` for the field at `path`. */
export function effectTraits(effects: readonly EditEffect[], path: string): string[] {
  const traits = effects
    .filter((effect) => covers(effect, path))
    .map(({ sort, holdsFor }) => `a change ${SORTS[sort].trait}${holdsFor === undefined ? '' : ' in some cases'}`);
  return [...new Set(traits)];
}

/** A lasting default must have had a value. It also ends if the object around it is cleared. */
function isCause(effect: EditEffect, { path, actual }: EditedValue, { before }: UpdateSides): boolean {
  if (effect.sort !== 'lasting default') return covers(effect, path);
  if (covers(effect, path)) return Boolean(actual);
  return effect.fields.some((field) => isBelow(field, path) && Boolean(valueAt(before, field)));
}

function covers({ fields }: EditEffect, path: string): boolean {
  const withoutElements = withoutPositions(path);
  return fields.some((field) => isAtOrBelow(withoutElements, field));
}
