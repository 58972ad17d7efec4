import type { Owned } from '../core/fold.ts';
import { compareText } from '../core/graph.ts';
import type { Ownership } from './identity.ts';

/** The URNs that playbooks declare, and the cloud ids of the resources that were read. */
export interface Declared {
  readonly urns: Iterable<string>;
  readonly resourceIds?: Iterable<string>;
}

/** The owned resources of all stacks that are declared under none of their names, sorted by URN. */
export function detectOrphans(ownership: Ownership, { urns, resourceIds = [] }: Declared): readonly Owned[] {
  const byId = [...resourceIds].flatMap((id) => ownership.withId(id).map(({ urn }) => urn));
  const declared = new Set([...urns, ...byId].map((urn) => ownership.keyOf(urn)));
  return [...ownership.resources].flatMap(([key, entries]) => (declared.has(key) ? [] : entries)).sort(byUrn);
}

/** The orphans of one stack. A resource that another stack owns too is never among them. */
export function detectOrphansScoped(ownership: Ownership, stack: string, declared: Declared): readonly Owned[] {
  return detectOrphans(ownership, declared).filter(({ urn }) =>
    ownership.ownedAs(urn).every((entry) => entry.stack === stack),
  );
}

/** The entries of each resource that is owned under several URNs. */
export function detectAliases({ resources }: Ownership): readonly (readonly Owned[])[] {
  const groups = [...resources.values()].filter(({ length }) => length > 1).map((group) => group.toSorted(byUrn));
  return groups.sort(([a], [b]) => compareText(a?.urn ?? '', b?.urn ?? ''));
}

export function byUrn(a: { readonly urn: string }, b: { readonly urn: string }): number {
  return compareText(a.urn, b.urn);
}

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
