import type { Owned } from '../core/log/fold.ts';
import { isWithin, withinStack, withoutKeys } from '../core/steps/address.ts';
import type { Ownership } from './identity.ts';

/** The values of the flags `--target` and `--exclude`. */
export interface Selection {
  readonly targets: readonly string[];
  readonly excludes: readonly string[];
  /** The stacks of `--all` or `--stacks`. An address then starts with `<stack>:`. */
  readonly stacks?: readonly string[] | undefined;
}

export function isTargeted({ targets, excludes }: Selection): boolean {
  return targets.length + excludes.length > 0;
}

export function isSelected({ targets, excludes }: Selection, matches: (word: string) => boolean): boolean {
  return (targets.length === 0 || targets.some(matches)) && !excludes.some(matches);
}

type Named = Pick<Owned, 'urn'> & Partial<Pick<Owned, 'step' | 'playbook' | 'stack'>>;

/**
 * Whether `word`, a value of `--target` or `--exclude`, names the owned resource: by one of its URNs, or by the step
 * that last declared it. For the step `queue[dev]/topic`, the words `queue`, `queue[dev]` and `queue/topic` all match.
 */
export function isNameOf(ownership: Ownership, named: Named, word: string, { stacks }: Selection): boolean {
  const { urn, step = null, playbook, stack } = named;
  const isStep = localWords(withinStack(word, stacks && stack), playbook).some(
    (local) => isWithin(step, local) || isWithin(stepNameOf({ step }), local),
  );
  return isStep || ownership.keyOf(ownership.urnMeantBy(word)) === ownership.keyOf(urn);
}

/** The word itself, and also the word without its prefix if it starts with `<playbook>/`. */
export function localWords(word: string | null, playbook: string | null | undefined): readonly string[] {
  if (word === null) return [];
  return playbook && word.startsWith(`${playbook}/`) ? [word, word.slice(playbook.length + 1)] : [word];
}

/**
 * The name of the step that last declared the resource, which is its address without loop keys: `app` for `app[dev]`.
 */
export function stepNameOf({ step }: Pick<Owned, 'step'>): string | null {
  return step && withoutKeys(step);
}
