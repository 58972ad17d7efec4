// A repository of three stacks as a few named values. Its files, and the cloud that they declare, follow from them.

export const STACKS = ['net', 'cart', 'pay'] as const;
type Stack = (typeof STACKS)[number];
/** The steps that move between stacks: two topics and a grant. */
export const ITEMS = ['orders', 'refunds', 'oncall'] as const;
type Item = (typeof ITEMS)[number];

export const PROJECT = 'acme-shop';
export const ENDPOINT = 'http://127.0.0.1:1';
export const ROLE = 'roles/pubsub.viewer';
const MODULE = 'queue.yaml';
const MODULE_USERS: readonly Stack[] = ['cart', 'pay'];

type Key =
  | `stack of ${Item}`
  | `release of ${Item | Stack | 'module'}`
  | `${Stack} needs ${Stack}`
  | `comment in ${string}`;
/** A value stands for a line: two branches conflict if they give it different new values. */
export type Commit = Readonly<Partial<Record<Key, string | undefined>>>;

/** The stacks of each environment. An environment comes after the one before it. */
export type Layout = Readonly<Record<string, readonly Stack[]>>;
export const ONE_JOB: Layout = { prod: STACKS };
export const TWO_JOBS: Layout = { core: ['net'], prod: ['cart', 'pay'] };

export const FIRST_COMMIT: Commit = {
  'stack of orders': 'cart',
  'stack of refunds': 'net',
  'stack of oncall': 'cart',
  'cart needs net': 'yes',
};

export type Edit =
  | { readonly kind: 'edit' | 'remove'; readonly item: Item }
  /** It prefers an item that no stack has, and so finishes a move in two merges. */
  | { readonly kind: 'move'; readonly item: Item; readonly to: Stack }
  | { readonly kind: 'output'; readonly stack: Stack }
  | { readonly kind: 'need'; readonly stack: Stack; readonly needed: Stack }
  | { readonly kind: 'module' }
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
    case 'module':
      return { ...commit, 'release of module': release };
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

function needsOf(commit: Commit, stack: Stack): readonly Stack[] {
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

const releaseOf = (commit: Commit, of: Item | Stack | 'module') => commit[`release of ${of}`] ?? 'v0';
const memberOf = (commit: Commit) => `user:oncall-${releaseOf(commit, 'oncall')}@acme.example`;

/** A topic's label by its name, and the role of each member. */
export type Resources = ReadonlyMap<string, string>;

export function declaredBy(commit: Commit): Resources {
  const resources = new Map<string, string>();
  for (const item of ITEMS.filter((one) => commit[`stack of ${one}`])) {
    if (item === 'oncall') resources.set(memberOf(commit), ROLE);
    else resources.set(item, releaseOf(commit, item));
  }
  for (const stack of MODULE_USERS) resources.set(`${stack}-queue`, releaseOf(commit, 'module'));
  for (const stack of STACKS)
    for (const needed of needsOf(commit, stack)) resources.set(`${stack}-reads-${needed}`, releaseOf(commit, needed));
  return resources.set('net-base', 'v0');
}

const topic = (step: string, name: string, release: string) =>
  `  - { step: ${step}, action: google.pubsub.topics.ensure, input: { name: "${name}", labels: { release: "${release}" } } }`;

function stepOf(commit: Commit, item: Item): string {
  if (item !== 'oncall') return topic(item, item, releaseOf(commit, item));
  return `  - { step: oncall, action: google.iam.bindings.ensure, input: { resource: projects/${PROJECT}, role: ${ROLE}, member: "${memberOf(commit)}" } }`;
}

function playbookOf(commit: Commit, stack: Stack): readonly string[] {
  return [
    'apiVersion: infra/v1',
    `metadata: { name: ${stack} }`,
    `defaults: { project: ${PROJECT}, reconcile: enforce, endpoint: "${ENDPOINT}", auth: { type: bearer, token_env: INFRA_TOKEN } }`,
    `outputs: { release: ${releaseOf(commit, stack)} }`,
    'workflow:',
    MODULE_USERS.includes(stack) ? `  - { step: queue, use: ./${MODULE} }` : topic('base', 'net-base', 'v0'),
    ...ITEMS.flatMap((item) => (commit[`stack of ${item}`] === stack ? stepOf(commit, item) : [])),
    ...needsOf(commit, stack).map((needed) =>
      topic(`reads_${needed}`, `${stack}-reads-${needed}`, `{{ needs.${needed}.outputs.release }}`),
    ),
  ];
}

function configOf(commit: Commit, layout: Layout): readonly string[] {
  const names = Object.keys(layout);
  return [
    'exclusive: true',
    'environments:',
    ...names.map((name, at) => `  ${name}: { stacks: [${layout[name]}], after: [${names.slice(0, at)}] }`),
    'stacks:',
    ...STACKS.map((stack) => `  ${stack}: { playbooks: [${stack}.yaml], needs: [${needsOf(commit, stack)}] }`),
  ];
}

export function filesOf(commit: Commit, layout: Layout): ReadonlyMap<string, string> {
  const queue = topic('topic', '{{ infra.stack }}-queue', releaseOf(commit, 'module'));
  const files = {
    'infra.yaml': configOf(commit, layout),
    [MODULE]: ['apiVersion: infra/v1', 'metadata: { name: queue }', 'workflow:', queue],
    ...Object.fromEntries(STACKS.map((stack) => [`${stack}.yaml`, playbookOf(commit, stack)])),
  };
  return new Map(
    Object.entries(files).map(([path, lines]) => [
      path,
      [...lines, `# ${commit[`comment in ${path}`] ?? ''}\n`].join('\n'),
    ]),
  );
}
