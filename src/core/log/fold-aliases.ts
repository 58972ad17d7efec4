// The fold keeps `protect` by URN. These functions make it hold under each alias of a URN, such as the one with the
// project's number.

import type { MutableModel, Owned, OwnershipModel } from './fold.ts';

interface Aliases {
  canonicalUrn(urn: string): string;
  underOtherForms(urn: string): readonly Owned[];
}

/** The URNs that are owned, or have an applied `protect`. */
export function urnsWithState({ owned, protection }: OwnershipModel): ReadonlySet<string> {
  return new Set([...owned.keys(), ...protection.keys()]);
}

/** The model with each resource's newest `protect` under every alias of its URN. */
export function withProtectionUnderAliases(model: OwnershipModel, aliases: Aliases): OwnershipModel {
  const { owned, tombstones, protection } = model;
  // A stack's `protect` under one form of a name does not lift another stack's under the other form.
  const isProtectedByOther = (urn: string) =>
    aliases
      .underOtherForms(urn)
      .some(
        (other) => protection.get(other.urn) === true && other.stack !== (owned.get(urn) ?? tombstones.get(urn))?.stack,
      );
  const newest = new Map(
    [...protection].map(([urn, value]) => [aliases.canonicalUrn(urn), isProtectedByOther(urn) || value]),
  );
  const shared = new Map(protection);
  for (const urn of urnsWithState(model)) {
    const canonical = aliases.canonicalUrn(urn);
    if (newest.has(canonical)) shared.set(urn, newest.get(canonical));
  }
  return { ...model, protection: shared };
}

/** Keeps that true after a fact about `urn`. */
export function copyProtectionToAliases(
  { owned, protection }: MutableModel,
  urn: string,
  aliases: readonly string[],
): void {
  const stated = [urn, ...aliases].find((one) => protection.has(one));
  if (stated === undefined) return;
  for (const one of aliases) if (owned.has(one) || protection.has(one)) protection.set(one, protection.get(stated));
}
