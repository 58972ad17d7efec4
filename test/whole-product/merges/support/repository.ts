// A repository of three stacks as a few named values, and the cloud that they declare.

export const STACKS = ['net', 'cart', 'pay'] as const;
export type Stack = (typeof STACKS)[number];
/** The steps that move between stacks: two topics and a grant. */
export const ITEMS = ['orders', 'refunds', 'oncall'] as const;
export type Item = (typeof ITEMS)[number];

export const PROJECT = 'acme-shop';
export const ROLE = 'roles/pubsub.viewer';
export const MODULE_USERS: readonly Stack[] = ['cart', 'pay'];

/**
 * Each but the pipeline is a resource. `net` replaces its feed under the same name, and `cart` has a grant on it.
 * `net` uploads the archive, and `pay` deploys it. `pay` uploads the page, but only the cloud can tell that.
 */
export type Part = 'feed' | 'archive' | 'page' | 'module' | 'pipeline';

/** The changes of `pay` that have two halves. The second does harm without the first. */
export const PAIRS = {
  rotation: ['pay-word', 'pay-login'],
  succession: ['pay-new', 'pay-old'],
  narrowing: ['payHelper', 'user:pay-helper@acme.example'],
} as const;
export type Pair = keyof typeof PAIRS;
export const HELPER_ROLE = `projects/${PROJECT}/roles/${PAIRS.narrowing[0]}`;

type Key =
  | `${'first' | 'second'} of ${Pair}`
  | `stack of ${Item}`
  | `release of ${Item | Stack | Part}`
  | `label of ${Stack}`
  | `has ${'feed' | 'archive' | 'page' | 'mirror' | 'vault' | 'protection' | 'pairs'}`
  | `${Stack} needs ${Stack}`
  | `comment in ${string}`;
/** A value stands for a line: two branches conflict if they give it different new values. */
export type Commit = Readonly<Partial<Record<Key, string | undefined>>>;

/** The stacks of each environment. An environment comes after the one before it. */
export type Layout = Readonly<Record<string, readonly Stack[]>>;
export const ONE_JOB: Layout = { prod: STACKS };
export const TWO_JOBS: Layout = { core: ['net'], prod: ['cart', 'pay'] };

/** What `init` writes with `--changed-only`, without it, and what it wrote without it up to 0.17.0. */
export type Pipeline = 'changed-only' | 'usual' | 'unguarded';

const TEAMS: Commit = {
  'stack of orders': 'cart',
  'stack of refunds': 'net',
  'stack of oncall': 'cart',
  'cart needs net': 'yes',
};

const PLATFORM: Commit = { ...TEAMS, 'pay needs net': 'yes' };
const WITH_FEED: Commit = { ...PLATFORM, 'has feed': 'yes' };

/** The commits that are applied before a sequence. Each has only the resources that it needs, since all cost time. */
export const STARTS = {
  teams: [TEAMS],
  platform: [PLATFORM],
  feed: [WITH_FEED],
  archive: [{ ...PLATFORM, 'has archive': 'yes' }],
  // The first apply defers `pay`.
  doubt: [0, 1].map(() => ({ ...PLATFORM, 'has page': 'yes' })),
  'read step': [PLATFORM, { ...PLATFORM, 'has mirror': 'yes' }],
  pairs: [{ ...TEAMS, 'has pairs': 'yes' }],
  'held prune': [{ ...WITH_FEED, 'has vault': 'yes' }, WITH_FEED],
} satisfies Record<string, readonly Commit[]>;
export type Start = keyof typeof STARTS;

export type Edit =
  | { readonly kind: 'edit' | 'remove'; readonly item: Item }
  /** It prefers an item that no stack has, and so finishes a move in two merges. */
  | { readonly kind: 'move'; readonly item: Item; readonly to: Stack }
  /** A label changes no output. */
  | { readonly kind: 'output' | 'label'; readonly stack: Stack }
  | { readonly kind: 'need'; readonly stack: Stack; readonly needed: Stack }
  | { readonly kind: Part | 'protect' }
  | { readonly kind: 'first' | 'second'; readonly of: Pair }
  | { readonly kind: 'revert'; readonly mergesAgo: number };

/** `history` ends with the branch's base. `release` is a value that no commit has yet. */
export function edited(commit: Commit, edit: Edit, history: readonly Commit[], release: string): Commit {
  switch (edit.kind) {
    case 'edit':
      return { ...commit, [`release of ${edit.item}`]: release };
    case 'remove':
      return { ...commit, [`stack of ${edit.item}`]: undefined };
    case 'move':
      return { ...commit, [`stack of ${ITEMS.find((one) => !commit[`stack of ${one}`]) ?? edit.item}`]: edit.to };
    case 'output':
      return { ...commit, [`release of ${edit.stack}`]: release };
    case 'need':
      return { ...commit, [`${edit.stack} needs ${edit.needed}`]: 'yes' };
    case 'label':
      return { ...commit, [`label of ${edit.stack}`]: release };
    case 'first':
      return { ...commit, [`first of ${edit.of}`]: release };
    case 'second':
      return { ...commit, [`second of ${edit.of}`]: commit[`first of ${edit.of}`] };
    case 'protect':
      return { ...commit, 'has protection': 'yes' };
    case 'feed':
    case 'archive':
    case 'page':
    case 'module':
    case 'pipeline':
      return { ...commit, [`release of ${edit.kind}`]: release };
    case 'revert': {
      const [before, after] = history.slice(-2 - edit.mergesAgo);
      return (before && after && merged(after, before, commit)) ?? commit;
    }
  }
}

/** Null for a conflict. */
export function merged(base: Commit, branch: Commit, tip: Commit): Commit | null {
  const changed = (Object.keys({ ...base, ...branch }) as Key[]).filter((key) => base[key] !== branch[key]);
  if (changed.some((key) => tip[key] !== base[key] && tip[key] !== branch[key])) return null;
  return { ...tip, ...Object.fromEntries(changed.map((key) => [key, branch[key]])) };
}

export function needsOf(commit: Commit, stack: Stack): readonly Stack[] {
  return STACKS.filter((needed) => commit[`${stack} needs ${needed}`]);
}

/** A need that is part of a cycle, alone or with the order of the environments. */
export function needInCycle(commit: Commit, layout: Layout): `${Stack} needs ${Stack}` | undefined {
  const rank = (stack: Stack) => Object.values(layout).findIndex((stacks) => stacks.includes(stack));
  const reaches = (from: Stack, to: Stack, steps: number): boolean =>
    from === to || (steps > 0 && needsOf(commit, from).some((next) => reaches(next, to, steps - 1)));
  for (const stack of STACKS)
    for (const needed of needsOf(commit, stack))
      if (rank(needed) > rank(stack) || reaches(needed, stack, STACKS.length)) return `${stack} needs ${needed}`;
  return undefined;
}

export const releaseOf = (commit: Commit, of: Item | Stack | Part) => commit[`release of ${of}`] ?? 'v0';
export const memberOf = (commit: Commit) => `user:oncall-${releaseOf(commit, 'oncall')}@acme.example`;
/** Undefined if the stack has no such topic. */
export const labelOf = (commit: Commit, stack: Stack) =>
  commit[`label of ${stack}`] ?? (stack === 'net' ? 'v0' : undefined);

export const REGION = 'europe-west1';
export const NAMES = {
  feed: 'net-feed',
  grant: 'user:cart-feed@acme.example',
  archive: 'net-app.zip',
  function: 'pay-app',
  regions: 'net-regions',
  page: `pay-${REGION}`,
  mirror: 'cart-mirror',
  vault: 'cart-vault',
} as const;

/** By its name, a resource's release. For a member, its role. */
export type Resources = ReadonlyMap<string, string>;

export interface Declared {
  readonly name: string;
  readonly value: string;
  readonly stack: Stack;
  /** The needed stack whose apply may change it. */
  readonly follows?: Stack;
}

/** The values of the resources of `PAIRS`, in that order. Undefined for one that the commit lacks. */
export function halvesOf(commit: Commit) {
  return {
    word: commit['first of rotation'] ?? 'v0',
    login: commit['second of rotation'] ?? 'v0',
    successor: commit['first of succession'],
    predecessor: commit['second of succession'] ? undefined : 'v0',
    role: commit['first of narrowing'] ? 'narrow' : 'wide',
    grant: commit['second of narrowing'] && HELPER_ROLE,
  };
}

export function declarationsOf(commit: Commit): readonly Declared[] {
  const all: Declared[] = [];
  const add = (stack: Stack | undefined, name: string, value: string | undefined, follows?: Stack) => {
    if (stack !== undefined && value !== undefined) all.push({ stack, name, value, ...(follows && { follows }) });
  };
  for (const item of ITEMS) {
    const stack = STACKS.find((one) => one === commit[`stack of ${item}`]);
    if (item === 'oncall') add(stack, memberOf(commit), ROLE);
    else add(stack, item, releaseOf(commit, item));
  }
  for (const stack of MODULE_USERS) add(stack, `${stack}-queue`, releaseOf(commit, 'module'));
  for (const stack of STACKS) {
    add(stack, `${stack}-base`, labelOf(commit, stack));
    for (const needed of needsOf(commit, stack))
      add(stack, `${stack}-reads-${needed}`, releaseOf(commit, needed), needed);
  }
  if (commit['has feed']) {
    add('net', NAMES.feed, releaseOf(commit, 'feed'));
    add('cart', NAMES.grant, ROLE, 'net');
  }
  if (commit['has archive']) {
    add('net', NAMES.archive, releaseOf(commit, 'archive'));
    add('pay', NAMES.function, releaseOf(commit, 'archive'), 'net');
  }
  if (commit['has page']) {
    add('net', NAMES.regions, 'v0');
    add('pay', NAMES.page, releaseOf(commit, 'page'));
  }
  if (commit['has mirror']) add('cart', NAMES.mirror, labelOf(commit, 'net'), 'net');
  const halves = commit['has pairs'] ? Object.values(halvesOf(commit)) : [];
  for (const [at, name] of Object.values(PAIRS).flat().entries()) add('pay', name, halves[at]);
  return all;
}

export function declaredBy(commit: Commit): Resources {
  return new Map(declarationsOf(commit).map(({ name, value }) => [name, value]));
}

export function differing(one: Resources, other: Resources): readonly string[] {
  return [...new Set([...one.keys(), ...other.keys()])].filter((name) => one.get(name) !== other.get(name));
}
