// The events of a simulated run, as its seed draws them.
import { Dice } from './dice.ts';
import { CONSENT_EDITS } from './people/consent-edits.ts';
import type { ACTS } from './people/console.ts';
import { EDITS } from './people/editor.ts';
import { HOTFIX_EDITS } from './people/hotfix-edits.ts';
import { MIX_UPS } from './people/mix-ups.ts';
import { OUTPUT_EDITS, READER_EDITS } from './people/needs-edits.ts';
import type { COMMANDS } from './people/operator.ts';
import { RELEASE_EDITS } from './people/release-edits.ts';
import { REVERT_EDITS } from './people/revert-edits.ts';
import { BASE, LASTING, PREVIEW, STACKS, type Stack } from './playbooks.ts';

export const ALL_EDITS = {
  ...EDITS,
  ...OUTPUT_EDITS,
  ...READER_EDITS,
  ...RELEASE_EDITS,
  ...CONSENT_EDITS,
  ...HOTFIX_EDITS,
  ...REVERT_EDITS,
};

type EventName = keyof typeof ALL_EDITS | keyof typeof ACTS | keyof typeof COMMANDS | keyof typeof MIX_UPS | 'get on';
type Planned = readonly [EventName, Stack];
type Weights = Readonly<Partial<Record<EventName, number>>>;

/** An event makes its choices from its own seed, so it still means something when earlier ones are left out. */
export interface RunEvent {
  readonly index: number;
  readonly name: EventName;
  readonly stack: Stack;
  /** Where the stack has two playbooks: it is about the second. */
  readonly isSecond: boolean;
  /** It belongs to its stack's first apply, which takes all the stack's playbooks. */
  readonly isOpening: boolean;
  readonly seed: number;
}

const WEIGHTS: Weights = {
  add: 3,
  'add shared': 1,
  remove: 4,
  restore: 1,
  share: 4,
  'repeat sibling': 4,
  'reuse step name': 2,
  'move step': 1,
  'delete step': 2,
  rename: 2,
  'rename step': 1,
  'edit field': 5,
  'edit every step': 6,
  'edit fixed field': 1,
  'edit protection': 3,
  'edit unseen': 2,
  'release all': 1,
  'only report': 1,
  'break policy': 1,
  'edit by hand': 6,
  'set by hand': 5,
  'clear by hand': 2,
  'delete by hand': 3,
  'make again': 3,
  'make first': 2,
  fill: 3,
  grant: 2,
  apply: 12,
  prune: 5,
  target: 1,
  replace: 2,
  revert: 2,
  review: 2,
  'apply later': 2,
  adopt: 1,
  'adopt --write': 2,
  'take over': 1,
  forget: 1,
  drift: 4,
  destroy: 4,
  recover: 1,
};
const NEEDS_WEIGHTS: Weights = {
  'edit outputs': 8,
  'renew hub': 8,
  'drop outputs': 2,
  'add spoke': 2,
  'read output': 3,
  'apply all': 6,
  'destroy all': 2,
};
const RELEASE_WEIGHTS: Weights = {
  'add release': 3,
  'add until': 5,
  'new version': 8,
  'edit timeout': 3,
  'close gates': 4,
  'open gates': 1,
  'break disk': 2,
  rename: 8,
};
const CONSENT_WEIGHTS: Weights = {
  'add store': 3,
  'list declared': 5,
  'remove with entries': 8,
  'replace by words': 8,
  'drop words': 5,
};
const HOTFIX_WEIGHTS: Weights = {
  hotfix: 8,
  'edit again': 6,
  'edit workload': 6,
  'edit replace_on': 2,
};
const REVERT_WEIGHTS: Weights = {
  'add with zeros': 3,
  'add with unreturned': 1,
  'set zero': 8,
  'remove line': 6,
  'edit unreturned': 4,
  'edit dropped_fields': 1,
  'broken apply': 2,
  'revert commit': 6,
};
/** The events that often follow an event in the same stack, because the two can collide. */
const SEQUELS: Readonly<Partial<Record<EventName, readonly EventName[]>>> = {
  'edit outputs': ['apply', 'apply all'],
  'renew hub': ['prune', 'apply all', 'apply all'],
  'drop outputs': ['apply'],
  'add spoke': ['apply', 'apply all'],
  'read output': ['apply', 'apply all'],
  'add release': ['apply'],
  'add until': ['rename', 'edit field', 'apply'],
  'new version': ['apply', 'prune'],
  'edit timeout': ['new version', 'rename'],
  'close gates': ['edit field', 'rename', 'remove'],
  'break disk': ['edit field', 'rename'],
  'add store': ['apply'],
  'list declared': ['destroy', 'destroy', 'rename', 'replace', 'prune'],
  'remove with entries': ['prune'],
  'replace by words': ['apply'],
  'drop words': ['apply', 'apply', 'prune'],
  hotfix: ['adopt', 'adopt --write'],
  'edit again': ['drift', 'drift', 'adopt', 'apply'],
  'edit workload': ['apply', 'apply', 'hotfix'],
  'edit replace_on': ['edit workload', 'hotfix'],
  'add with zeros': ['apply', 'apply', 'broken apply'],
  'add with unreturned': ['apply', 'broken apply'],
  'set zero': ['apply', 'apply', 'broken apply'],
  'remove line': ['apply', 'apply', 'prune', 'broken apply'],
  'edit unreturned': ['apply', 'broken apply', 'broken apply'],
  'broken apply': ['revert commit', 'revert commit', 'remove line'],
  'revert commit': ['apply', 'apply', 'prune', 'adopt', 'revert commit'],
  add: ['apply'],
  'add shared': ['apply'],
  share: ['apply', 'adopt'],
  remove: ['prune', 'destroy'],
  'repeat sibling': ['apply', 'apply', 'destroy'],
  'reuse step name': ['apply', 'apply', 'destroy'],
  'move step': ['prune', 'destroy'],
  'delete step': ['apply'],
  rename: ['prune', 'apply'],
  'edit field': ['apply', 'apply', 'edit by hand', 'adopt --write'],
  'edit every step': ['apply', 'apply', 'apply', 'adopt --write'],
  'edit fixed field': ['replace'],
  'edit protection': ['apply', 'edit protection'],
  'edit unseen': ['apply'],
  'release all': ['apply'],
  'break policy': ['apply'],
  'edit by hand': ['drift', 'drift', 'adopt --write', 'apply', 'revert'],
  'set by hand': ['revert'],
  'clear by hand': ['drift', 'adopt', 'adopt --write', 'apply', 'revert'],
  'delete by hand': ['drift', 'apply', 'make first'],
  'make again': ['destroy', 'destroy', 'edit every step', 'edit every step', 'replace'],
  'make first': ['apply', 'destroy'],
  fill: ['destroy'],
  grant: ['drift'],
  forget: ['apply', 'destroy'],
  destroy: ['apply'],
  apply: ['destroy', 'edit every step', 'edit by hand', 'make again', 'remove', 'edit protection'],
};
const EVENTS = 40;
/** Most simulated runs end with one stack being taken down. */
const FINALES: readonly (readonly EventName[])[] = [
  ['set by hand', 'set by hand', 'revert', 'destroy'],
  ['make again', 'edit every step', 'apply', 'destroy'],
  ['make again', 'fill', 'drift', 'destroy'],
  ['fill', 'edit every step', 'apply', 'destroy'],
  ['add shared', 'apply', 'fill', 'destroy'],
  ['add shared', 'add shared', 'apply', 'destroy'],
];

/** With needs, a run may instead end with its dependants going, and mostly the needed stack after them. */
const TEARDOWNS: readonly (readonly Planned[])[] = [
  [
    ['apply all', BASE],
    ['take down', PREVIEW],
    ['take down', 'dev'],
    ['take down', BASE],
  ],
  [
    ['renew hub', BASE],
    ['apply all', BASE],
    ['take down', PREVIEW],
    ['destroy all', BASE],
  ],
  [
    ['drop outputs', BASE],
    ['apply', BASE],
    ['drift', 'dev'],
    ['take down', 'dev'],
  ],
];
/** With releases, it may end with a removal that an unready step holds, and the retry. */
const RETRIES: readonly (readonly EventName[])[] = [
  ['add pair', 'apply', 'stall removal', 'prune'],
  ['rename', 'add until', 'prune', 'prune'],
];
/** With consent, it may end by taking back the `protect: false` that each store has by then. */
const SECOND_THOUGHTS: readonly (readonly EventName[])[] = [
  ['drop words', 'apply', 'drift', 'destroy'],
  ['drop words', 'apply', 'list declared', 'destroy'],
  ['drop words', 'apply', 'remove with entries', 'prune'],
  ['drop words', 'apply', 'replace by words', 'apply'],
];

/** Each is drawn by itself, so a run may have several. */
export interface Features {
  /** The other stacks need `BASE`, and read its outputs. */
  readonly hasNeeds: boolean;
  /** Resources are slow, fail, or wait for an `until`. */
  readonly hasReleases: boolean;
  /** The team deletes and replaces data by `unprotect`, `protect: false` and `replace: true`. */
  readonly hasConsent: boolean;
  /** The team accepts changes by hand, also under `replace_on`, and somebody changes those fields again. */
  readonly hasHotfixes: boolean;
  /** The team declares zeros, removes lines, and reverts commits, also after an apply that broke off. */
  readonly hasReverts: boolean;
  /** Somebody plans with the wrong stack, variables or files. */
  readonly hasMixUps: boolean;
  /** Except `by default`, the team passes `--prune` when it wants removals. If it `opts out`, it has `prune: false`. */
  readonly pruning: 'by default' | 'also by flag' | 'opts out';
}

export function featuresOf(seed: number): Features {
  const dice = new Dice(seed ^ 0xfea7);
  return {
    hasNeeds: dice.chance(0.4),
    hasReleases: dice.chance(0.45),
    hasConsent: dice.chance(0.4),
    hasHotfixes: dice.chance(0.4),
    hasReverts: new Dice(seed ^ 0xbae5).chance(0.45),
    hasMixUps: new Dice(seed ^ 0x330).chance(0.6),
    pruning: new Dice(seed ^ 0xa14).weighted({ 'by default': 7, 'also by flag': 2, 'opts out': 1 }),
  };
}

/** A run starts with an apply in each stack. It ends with a drift check of each, the faults stopping, and a finale. */
export function eventsOf(seed: number): RunEvent[] {
  const dice = new Dice(seed ^ 0x5eed);
  const features = featuresOf(seed);
  const opening = STACKS.flatMap((stack) =>
    openingOf(dice, features, stack).map((name, at) => ({ name, stack, isSecond: at === 1, isOpening: true })),
  );
  let isSecond = false;
  const planned = [...middleOf(dice, features, EVENTS - opening.length), ...endOf(dice, features)];
  const rest = planned.map(([name, stack], at) => {
    // An edit and the command that follows it are mostly about one playbook.
    const isOfRevert = [name, planned[at - 1]?.[0] ?? ''].some((one) => one in REVERT_EDITS);
    if (name in OUTPUT_EDITS || isOfRevert) isSecond = false;
    else if (dice.chance(name in ALL_EDITS ? 0.5 : 0.15)) isSecond = !isSecond;
    return { name, stack, isSecond, isOpening: false };
  });
  const events = [...opening, ...rest].map((event) => ({ ...event, seed: dice.seed() }));
  const mistakes = new Dice(seed ^ 0x3157);
  for (const name of features.hasMixUps ? (Object.keys(MIX_UPS) as EventName[]) : []) {
    const event = { name, stack: mistakes.pick(LASTING), isSecond: mistakes.chance(0.3), isOpening: false };
    events.splice(opening.length + mistakes.below(rest.length), 0, { ...event, seed: mistakes.seed() });
  }
  return events.map((event, index) => ({ ...event, index }));
}

function openingOf(
  dice: Dice,
  { hasNeeds, hasReleases, hasConsent, hasHotfixes, hasReverts }: Features,
  stack: Stack,
): EventName[] {
  const names: EventName[] = ['add', dice.pick(['add', 'share'])];
  if (hasNeeds) names.push(stack === BASE ? 'edit outputs' : dice.pick(['add spoke', 'add spoke', 'read output']));
  if (hasReleases && dice.chance(0.7)) names.push(dice.pick(['add release', 'add until']));
  if (hasConsent && stack !== PREVIEW) names.push('add store');
  if (hasHotfixes && stack === BASE) names.push('add workload');
  if (hasReverts && stack === BASE) names.push('add with zeros', 'add with zeros');
  return [...names, 'apply'];
}

/** Chance would rarely put these events in a row. */
function acceptedHotfix(dice: Dice): Planned[] {
  const change = dice.pick<EventName>(['hotfix', 'hotfix', 'hotfix', 'edit by hand']);
  const adoption = dice.pick<EventName>(['adopt', 'adopt --write']);
  const names: EventName[] = ['apply', change, adoption, 'review', 'edit again', 'drift', 'review'];
  return names.map((name) => [name, BASE]);
}

/** Nor these: a zero comes and goes, and a commit is reverted after its apply broke off. */
function revertedCommits(dice: Dice): Planned[] {
  const undoing = dice.pick<EventName>(['revert commit', 'remove line']);
  const edits = dice.pick<EventName[]>([
    ['set zero'],
    ['edit every step'],
    ['add with unreturned', 'apply', 'edit unreturned'],
  ]);
  const last = dice.pick<EventName>(['apply', 'prune']);
  const names: EventName[] = ['set zero', 'apply', undoing, 'apply', ...edits, 'broken apply', 'revert commit', last];
  return names.map((name) => [name, BASE]);
}

/** A machine's new SSH key is an open edit. These come last, so the team still has it when it follows the hints. */
const OPEN_EDIT: readonly EventName[] = ['add serial port', 'apply', 'edit machine', 'apply'];

/** Each run leaves out some sorts of event. */
function middleOf(dice: Dice, features: Features, length: number): Planned[] {
  const { hasNeeds, hasReleases, hasConsent, hasHotfixes, hasReverts } = features;
  const all = {
    ...WEIGHTS,
    ...(hasNeeds && NEEDS_WEIGHTS),
    ...(hasReleases && RELEASE_WEIGHTS),
    ...(hasConsent && CONSENT_WEIGHTS),
    ...(hasHotfixes && HOTFIX_WEIGHTS),
    ...(hasReverts && REVERT_WEIGHTS),
  };
  const weights = Object.fromEntries(
    Object.entries(all).map(([name, weight]) => [name, name !== 'apply' && dice.chance(0.2) ? 0 : weight]),
  );
  const planned = [...(hasHotfixes ? acceptedHotfix(dice) : []), ...(hasReverts ? revertedCommits(dice) : [])];
  let stack = dice.pick(STACKS);
  let name: EventName = 'apply';
  while (planned.length < length) {
    const sequels: readonly EventName[] = SEQUELS[name] ?? [];
    const isSequel: boolean = sequels.length > 0 && dice.chance(name === 'apply' ? 0.3 : 0.65);
    if (!isSequel && dice.chance(0.4)) stack = dice.pick(STACKS);
    name = isSequel ? dice.pick(sequels) : (dice.weighted(weights) as EventName);
    if (name in OUTPUT_EDITS || (name in REVERT_EDITS && !isSequel && dice.chance(0.6))) stack = BASE;
    if (name in READER_EDITS && stack === BASE) stack = dice.pick(['dev', PREVIEW]);
    planned.push([name, stack]);
  }
  const last = hasReverts && dice.chance(0.4) ? OPEN_EDIT : [];
  return [...planned.slice(0, length - last.length), ...last.map((one): Planned => [one, BASE])];
}

function endOf(dice: Dice, { hasNeeds, hasReleases, hasConsent }: Features): Planned[] {
  const isRetry = hasReleases && dice.chance(0.5);
  const isTeardown = !isRetry && hasNeeds && dice.chance(0.6);
  const last = isTeardown ? 'dev' : dice.pick(isRetry ? [BASE] : [PREVIEW, ...STACKS]);
  const finales = hasConsent && last !== PREVIEW ? SECOND_THOUGHTS : FINALES;
  return [
    [last === PREVIEW ? 'edit field' : 'release all', last],
    ...STACKS.flatMap((stack): Planned[] => [
      ['drift', stack],
      ['get on', stack],
    ]),
    ['drift', dice.pick(STACKS)],
    ...(isTeardown
      ? dice.pick(TEARDOWNS)
      : dice.pick(isRetry ? RETRIES : finales).map((name): Planned => [name, last])),
  ];
}
