// Draws pull requests, and the order of their plans, merges and jobs.
import * as fc from 'fast-check';
import {
  type Edit,
  ITEMS,
  ONE_JOB,
  type Pair,
  type Part,
  STACKS,
  type Stack,
  type Start,
  TWO_JOBS,
} from './repository.ts';
import type { Event, Story } from './sequence.ts';

const [item, stack, pick] = [fc.constantFrom(...ITEMS), fc.constantFrom(...STACKS), fc.nat(5)];
const kind = <const Kind extends string>(...kinds: Kind[]) => fc.constantFrom(...kinds);
const revert = fc.record({ kind: kind('revert'), mergesAgo: fc.nat(1) });
const move = fc.record({ kind: kind('move'), item, to: stack });
const ofSteps: fc.Arbitrary<Edit> = fc.oneof(move, move, fc.record({ kind: kind('remove', 'remove', 'edit'), item }));
const ofNeeds: fc.Arbitrary<Edit> = fc.oneof(
  fc.record({ kind: kind('output'), stack: fc.constantFrom('net', 'net', ...STACKS) }),
  fc.record({ kind: kind('need'), stack: fc.constant('pay'), needed: fc.constantFrom('net', 'net', 'cart') }),
  fc.record({ kind: kind('need'), stack: fc.constantFrom('cart', 'cart', 'net'), needed: fc.constant('pay') }),
);
const ofAnySort = fc.oneof(ofSteps, ofSteps, ofNeeds, ofNeeds, revert, revert, fc.record({ kind: kind('module') }));

const ofNet = (...kinds: ('label' | 'output')[]) =>
  fc.record({ kind: kind(...kinds), stack: fc.constant('net' as const) });
const ofReader = fc.record({ kind: kind('label', 'label', 'output'), stack: fc.constantFrom('cart', 'pay') });
const ofPlatform = (...kinds: (Part | 'protect')[]): fc.Arbitrary<Edit> => {
  const ofPart = fc.record({ kind: kind(...kinds) });
  return fc.oneof(ofNet('label'), ofNet('label', 'output'), ofReader, ofReader, ofPart, ofPart, revert);
};

const ordinary = fc.record({ kind: kind('approve', 'approve', 'merge', 'plan again', 'repeat'), pick });

/** One pull request, and what happens before the next. */
type Turn = fc.Arbitrary<readonly Event[]>;

function turnOf(edit: fc.Arbitrary<Edit>): Turn {
  const opening = fc.record({
    kind: kind('open'),
    edits: fc.array(edit, { minLength: 1, maxLength: 2 }),
    mergesAtOnce: fc.constantFrom(true, true, false),
  });
  return fc.tuple(opening, fc.array(ordinary, { maxLength: 2 })).map((turn) => turn.flat());
}

/** Some turns merge an edit that reaches these readers, and approve its job at once, which then meets a trouble. */
function turnWithTrouble(edit: fc.Arbitrary<Edit>, reaching: Edit, readers: readonly Stack[] = ['cart', 'pay']): Turn {
  const trouble = fc.record({
    kind: kind('refusal', 'refusal', 'kill', 'kill', 'queue'),
    stack: fc.constantFrom(...readers, ...readers, ...readers, 'net'),
  });
  const troubled = fc
    .tuple(fc.array(edit, { maxLength: 1 }), trouble, fc.array(ordinary, { maxLength: 1 }))
    .map(([more, trouble, later]): Event[] => [
      { kind: 'open', edits: [reaching, ...more], mergesAtOnce: true },
      { kind: 'approve', pick: -1, trouble },
      ...later,
    ]);
  return fc.oneof({ arbitrary: turnOf(edit), weight: 2 }, { arbitrary: troubled, weight: 1 });
}

function storyOf(start: Start, turn: Turn, layouts = [ONE_JOB, ONE_JOB, ONE_JOB, TWO_JOBS]): fc.Arbitrary<Story> {
  return fc.record({
    start: fc.constant(start),
    layout: fc.constantFrom(...layouts),
    events: fc.array(turn, { minLength: 2, maxLength: 4 }).map((turns) => turns.flat()),
    lastPicks: fc.array(pick, { minLength: 6, maxLength: 6 }),
  });
}

const OUTPUT: Edit = { kind: 'output', stack: 'net' };
const LABEL: Edit = { kind: 'label', stack: 'net' };
const withFeed = turnWithTrouble(ofPlatform('feed'), { kind: 'feed' }, ['cart']);

/** Edits of one sort get in each other's way far more often. */
const story = fc.oneof(
  ...[ofSteps, ofNeeds, ofAnySort].map((edit) => storyOf('teams', turnOf(edit), [ONE_JOB, TWO_JOBS])),
  storyOf('platform', turnWithTrouble(fc.oneof(ofPlatform('pipeline', 'protect', 'module'), ofAnySort), OUTPUT)),
  storyOf('platform', turnOf(ofPlatform('pipeline', 'pipeline', 'protect'))),
  storyOf('feed', withFeed),
  // A function is deployed again only by a plan that has its upload too.
  storyOf('archive', turnWithTrouble(ofPlatform('archive'), { kind: 'archive' }, ['pay']), [ONE_JOB]),
  fc.oneof(
    storyOf('doubt', turnWithTrouble(ofPlatform('page'), OUTPUT)),
    storyOf('read step', turnWithTrouble(ofPlatform('pipeline'), OUTPUT)),
    storyOf('held prune', withFeed),
  ),
);

/** The first stories of the run's seed. A larger count keeps those of a smaller one. */
export function drawStories(count: number): Promise<readonly Story[]> {
  return fc.sample(fc.noBias(story), { numRuns: count });
}

const undoing: fc.Arbitrary<Event> = fc.record({
  kind: kind('open'),
  edits: fc.tuple(revert),
  mergesAtOnce: fc.constant(true),
});
const byHand = fc.constant<Event>({ kind: 'undo' });
const dropping = fc.record({ kind: kind('reject', 'expire'), pick: fc.constantFrom(-1, -1, 0, 1) });
/** A merge waits for its approval while the next one undoes it, or edits something else. */
function overtaken(edit: fc.Arbitrary<Edit>): Turn {
  const merge = fc.record({ kind: kind('open'), edits: fc.tuple(edit), mergesAtOnce: fc.constant(true) });
  const undo = fc.constant<Event>({ kind: 'open', edits: [{ kind: 'revert', mergesAgo: 0 }], mergesAtOnce: true });
  const decision = fc.record({ kind: kind('approve', 'approve', 'approve', 'expire'), pick: fc.constantFrom(0, -1) });
  return fc.tuple(merge, fc.oneof(undo, merge), decision, decision);
}

const shortStoryOf = (start: Start, turn: Turn) =>
  storyOf(start, turn).map((one) => ({ ...one, events: one.events.slice(0, 8) }));

const merging = (...edits: Edit[]): Event => ({ kind: 'open', edits, mergesAtOnce: true });
const sometimes = (event: Event) => fc.constantFrom<readonly Event[]>([], [event]);
const APPROVE: Event = { kind: 'approve', pick: 0 };

/** The second half is reviewed beside the first. Before it is merged, the first may be applied, reverted or undone. */
const inHalves: Turn = fc
  .record({
    of: kind<Pair>('rotation', 'succession', 'narrowing'),
    early: fc.constantFrom([], [], [APPROVE]),
    approval: sometimes(APPROVE),
    undoing: fc.constantFrom<readonly Event[]>([], [merging({ kind: 'revert', mergesAgo: 0 })], [{ kind: 'undo' }]),
    later: fc.array(ordinary, { maxLength: 2 }),
  })
  .map(({ of, early, approval, undoing: undone, later }) => [
    merging({ kind: 'first', of }),
    ...early,
    { kind: 'open', edits: [{ kind: 'second', of }], mergesAtOnce: false },
    ...approval,
    ...undone,
    { kind: 'merge', pick: -1 },
    ...later,
  ]);

const ofUsual = fc.record({
  story: fc.oneof(
    { arbitrary: story, weight: 5 },
    { arbitrary: shortStoryOf('teams', overtaken(ofAnySort)), weight: 2 },
    { arbitrary: shortStoryOf('read step', overtaken(fc.oneof(ofSteps, ofPlatform('protect', 'module')))), weight: 2 },
    { arbitrary: storyOf('read step', turnWithTrouble(ofPlatform('module'), LABEL, ['cart'])), weight: 1 },
    { arbitrary: shortStoryOf('pairs', inHalves), weight: 2 },
  ),
  forge: kind('github', 'gitlab'),
  insertions: fc.array(fc.tuple(fc.nat(20), fc.oneof(undoing, undoing, dropping, dropping, byHand)), { maxLength: 2 }),
});

/** Such stories on either forge, with further reverts, also by hand, and with approvals that never come. */
export async function drawUsualStories(count: number): Promise<readonly Story[]> {
  const cases = await fc.sample(fc.noBias(ofUsual), { numRuns: count });
  return cases.map(({ story: drawn, forge, insertions }) => {
    const events = [...drawn.events];
    for (const [at, event] of insertions) events.splice(1 + (at % events.length), 0, event);
    return { ...drawn, forge, events };
  });
}
