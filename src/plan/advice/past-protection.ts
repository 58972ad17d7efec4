// The way past each reason for which a resource is kept.

import { editWords, RELEASE } from '../../core/advised-edits.ts';
import { type Hint, mention, sentence } from '../../core/command-hints.ts';
import type { Owned } from '../../core/log/fold.ts';
import { outermostUse } from '../../core/steps/address.ts';
import type { Way } from '../../ownership/deletion-waivers.ts';
import type { PlainObstacle, Reason } from '../../ownership/retention-reason.ts';
import type { Planning } from '../context.ts';

/** A reason for which the planner knows a better hint than that of its obstacle. */
export type AdvisedReason = Reason & { readonly hint?: Hint };

const PLAIN_WAYS: Readonly<Record<PlainObstacle, string>> = {
  'auto-delete': "Delete both in one run, or remove that resource's step. To keep it, first turn its auto-delete off.",
  'mutual use': 'They use each other. Declare them again, apply one of them without that use, and then prune.',
  'other playbook': 'Remove its step from that playbook first.',
  'contents in other playbook': 'Destroy that playbook first, or remove the step from it.',
};

export function wayPastObstacle(
  context: Pick<Planning, 'ownership'>,
  { obstacle }: Reason,
  way: Way,
): Hint | undefined {
  if (typeof obstacle !== 'object') return obstacle && PLAIN_WAYS[obstacle];
  const { kept } = obstacle;
  switch (obstacle.sort) {
    case 'guard':
      return obstacle.isManaged
        ? guardHint(obstacle.guard, kept) +
            (obstacle.needsRelease ? ` In that apply, also write ${editWords(RELEASE)}.` : '')
        : `The cloud's deletion protection is on. Turn ${obstacle.guard} off with the cloud's own tools first.`;
    case 'attached': {
      const traits = context.ownership.catalogueOf(kept.urn)?.traitsOf(kept.resourceType);
      const removing = obstacle.staysDeclared ? ' and then remove that step' : '';
      return sentence`Apply ${editWords(RELEASE)} to ${stepToEdit(obstacle.other, kept.stack)}${removing}, or ${traits?.howToKeepAttached ?? 'detach its resource'}.`;
    }
    case 'content':
      return sentence`It contains ${mention(obstacle.other.urn)}, which is protected. First ${liftingEdit(obstacle.other, obstacle.guard, kept.stack)}, and apply that.`;
    case 'lock':
      return lockHint(context, obstacle, way);
    case 'key':
      return `A key and its versions are protected by default, because the data that they encrypted is lost with them. To delete it, write ${editWords(RELEASE)} in this step. ${NOT_INHERITED}`;
  }
}

const NOT_INHERITED = 'One from defaults or a step with use does not count.';

function guardHint(field: string, owned: Owned): string {
  return `The cloud's deletion protection is on. Turn ${field} off in its ensure step and apply that first.${guardInput(owned)}`;
}

function guardInput({ step }: Owned): string {
  const use = outermostUse(step ?? '');
  return use === null
    ? ''
    : ` A module may take that as an input in ${use}: the shipped ones call it deletion_protection.`;
}

/** The step that last declared `owned`, for a reader who runs `stack`. For a module's step, also the step with `use`. */
function stepToEdit({ step, urn, stack: own }: Owned, stack: string | null): Hint {
  const use = outermostUse(step ?? '');
  const name = step === null || step === urn ? sentence`the step of ${mention(urn)}` : `the step ${step}`;
  return sentence`${name}${own === stack ? '' : ` of stack ${own}`}${use === null ? '' : ` (or ${use}, which uses its module)`}`;
}

/** A module's step can't lift a protection alone. */
function andInUse({ step }: Owned): string {
  const use = outermostUse(step ?? '');
  return use === null ? '' : ` and in ${use}, which uses its module`;
}

/** The edit that ends the protection of `owned`. Removing `protect: true` is none: the log keeps the last value. */
export function liftingEdit(owned: Owned, guard: string | null, stack: string | null): Hint {
  return sentence`write protect: false ${guard === null ? '' : `and turn ${guard} off `}in ${stepToEdit(owned, stack)}`;
}

function lockHint(
  { ownership }: Pick<Planning, 'ownership'>,
  { kept: owned, other: container, guard }: { kept: Owned; other: Owned; guard: string | null },
  way: Way,
): Hint {
  const where = stepToEdit(container, owned.stack);
  const forAll =
    guard === null
      ? sentence`Its key's protection covers it. To end that, write protect: false in ${where}, and apply that first.`
      : sentence`The cloud's deletion protection of its container covers it. Turn ${guard} off in ${where}, and apply that first.${guardInput(container)}`;
  if (ownership.hasTrait(owned, 'inheritsGuard')) return forAll;
  const alone = ['prune', 'clean-up', 'rollback'].includes(way)
    ? 'declare it again with protect: false in its own step, apply that, then remove the step'
    : `write protect: false in its own step${andInUse(owned)}${way === 'delete step' ? '' : ', and apply that first'}`;
  return sentence`${forAll} To delete it alone, ${alone}. ${NOT_INHERITED}`;
}
