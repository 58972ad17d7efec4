import type { Owned } from '../core/fold.ts';
import type { Ownership } from './identity.ts';

/** `--target` and `--exclude`. */
export interface Selection {
  readonly targets: readonly string[];
  readonly excludes: readonly string[];
}

export function isSelected({ targets, excludes }: Selection, matches: (word: string) => boolean): boolean {
  return (targets.length === 0 || targets.some(matches)) && !excludes.some(matches);
}

type Named = Pick<Owned, 'urn'> & Partial<Pick<Owned, 'step' | 'playbook'>>;

/** Whether a word of a selection is one of the resource's URNs, or the step or address that declared it last. */
export function isNameOf(ownership: Ownership, { urn, step, playbook }: Named, word: string): boolean {
  const address = playbook && step ? `${playbook}/${step}` : step;
  return isAddressOf(address, word) || ownership.keyOf(word) === ownership.keyOf(urn);
}

/** Whether `word` is this address, perhaps with fewer loop keys or without its `<playbook>/`. */
export function isAddressOf(address: string | null | undefined, word: string): boolean {
  return [address, address?.replace(/^[^[]*\//, '')].some((one) => one === word || one?.startsWith(`${word}[`));
}

/** The name of the step that declared the resource last: its address without loop keys. */
export function stepNameOf({ step }: Pick<Owned, 'step'>): string | null {
  return step?.split('[', 1)[0] ?? null;
}
