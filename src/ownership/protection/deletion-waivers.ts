// All the ways of deleting follow the same rules, except for the waivers in this table.
// protection.ts has the rules that end a resource's own protection.

export type Way = 'destroy' | 'prune' | 'clean-up' | 'named orphan' | 'delete step' | 'replacement' | 'rollback';

/** The rules that a way of deleting may waive. */
export type Rule =
  /** A resource stays unless the stack has created or adopted it, and no other stack claims it. */
  | 'claim'
  /** A protected container, and a data store that is kept, keep their contents. */
  | 'containerProtection'
  /** So does a container with only its default protection, if a playbook still declares it. */
  | 'defaultOfDeclaredContainer'
  /** So does a container with only its default protection, if it has left the playbook but is no candidate. */
  | 'defaultOfExcludedContainer'
  /** A resource that stays keeps what it needs. */
  | 'needs'
  /** That includes the uses that only the sweep finds, such as a mention or a result. */
  | 'everyUse'
  /** That includes the billing link and the way to the network of a resource that is simply still declared. */
  | 'upkeepOfDeclared'
  /** Another stack's unprotected resource keeps what it needs too. */
  | 'needsOfStrangers'
  /** A resource stays if the former value of an open edit names it. */
  | 'openEdits'
  /** A resource stays if another playbook of the stack declares it. */
  | 'otherPlaybooks'
  /** A resource that can't or must not be removed alone goes with its container: see implicit-grants.ts. */
  | 'implicitGrants'
  /** The contents of a project need no request if the project is deleted. */
  | 'contentsGoAlong'
  /** An enabled API stays so, and the stack only gives up its claim. */
  | 'staysEnabled';

const WAIVERS: Readonly<Record<Way, readonly Rule[]>> = {
  destroy: ['needsOfStrangers', 'openEdits'],
  prune: ['defaultOfDeclaredContainer', 'upkeepOfDeclared'],
  'clean-up': [
    'defaultOfDeclaredContainer',
    'defaultOfExcludedContainer',
    'upkeepOfDeclared',
    'needsOfStrangers',
    'contentsGoAlong',
  ],
  'named orphan': ['claim', 'openEdits', 'staysEnabled'],
  // Any resource inside it or using it forbids a replacement, which is stricter than `needsOfStrangers`.
  replacement: [
    'everyUse',
    'defaultOfDeclaredContainer',
    'upkeepOfDeclared',
    'needsOfStrangers',
    'openEdits',
    'implicitGrants',
    'contentsGoAlong',
    'staysEnabled',
  ],
  // It has no plan in which to name another stack's user beforehand, so it does not waive `needsOfStrangers`.
  rollback: [
    'claim',
    'containerProtection',
    'upkeepOfDeclared',
    'openEdits',
    'otherPlaybooks',
    'implicitGrants',
    'contentsGoAlong',
    'staysEnabled',
  ],
  'delete step': [
    'claim',
    'containerProtection',
    'needs',
    'everyUse',
    'openEdits',
    'implicitGrants',
    'contentsGoAlong',
    'staysEnabled',
  ],
};

export function waives(way: Way, rule: Rule): boolean {
  return WAIVERS[way].includes(rule);
}
