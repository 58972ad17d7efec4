// The pipeline of `init --changed-only`, under any order of plans, merges and apply jobs that a forge allows.
import fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { casesOf } from '../../support/soak.ts';
import { Machines } from './support/machines.ts';
import { type Edit, ITEMS, type Layout, ONE_JOB, STACKS, TWO_JOBS } from './support/repository.ts';
import { COSTS, type Event, Sequence, type Story } from './support/sequence.ts';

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

function storyOf(edit: fc.Arbitrary<Edit>): fc.Arbitrary<Story> {
  const opening = fc.record({
    kind: kind('open'),
    edits: fc.array(edit, { minLength: 1, maxLength: 2 }),
    mergesAtOnce: fc.constantFrom(true, true, false),
  });
  const other = fc.record({ kind: kind('approve', 'approve', 'merge', 'plan again', 'repeat'), pick });
  const turns = fc.array(fc.tuple(opening, fc.array(other, { maxLength: 2 })), { minLength: 2, maxLength: 4 });
  return fc.record({
    layout: fc.constantFrom(ONE_JOB, TWO_JOBS),
    events: turns.map((all): Event[] => all.flat(2)),
    lastPicks: fc.array(pick, { minLength: 6, maxLength: 6 }),
  });
}

/** Edits of one sort get in each other's way far more often. */
const story = fc.oneof(storyOf(ofSteps), storyOf(ofNeeds), storyOf(ofAnySort));

const machines = new Machines();
let rewind: (layout: Layout) => void;
beforeAll(async () => {
  rewind = await machines.setUp();
}, 300_000);

function play(drawn: Story, count: (what: string) => void): Promise<void> {
  rewind(drawn.layout);
  return new Sequence(machines, drawn.layout, count).play(drawn);
}

const merging = (...edits: Edit[]): Event => ({ kind: 'open', edits, mergesAtOnce: true });
const APPROVE: Event = { kind: 'approve', pick: 0 };
const REPEAT: Event = { kind: 'repeat', pick: 0 };
const payNeeds = (needed: 'net' | 'cart'): Edit => ({ kind: 'need', stack: 'pay', needed });

/** The sequences that have found a fault. After their events, the second job that waits is approved first. */
const KNOWN: readonly Story[] = [
  {
    layout: ONE_JOB,
    events: [merging({ kind: 'remove', item: 'orders' }), merging({ kind: 'move', item: 'orders', to: 'pay' })],
  },
  { layout: ONE_JOB, events: [merging({ kind: 'output', stack: 'net' }), merging(payNeeds('net'))] },
  {
    layout: TWO_JOBS,
    events: [merging({ kind: 'output', stack: 'net' }, { kind: 'move', item: 'orders', to: 'net' })],
  },
  {
    layout: ONE_JOB,
    events: [
      { kind: 'open', edits: [{ kind: 'need', stack: 'cart', needed: 'pay' }], mergesAtOnce: false } as const,
      merging(payNeeds('cart')),
    ],
  },
  {
    layout: TWO_JOBS,
    events: [merging(payNeeds('net'), payNeeds('cart')), APPROVE, merging({ kind: 'output', stack: 'net' }), APPROVE],
  },
  { layout: TWO_JOBS, events: [merging({ kind: 'output', stack: 'net' }), APPROVE, REPEAT] },
].map((known) => ({ ...known, lastPicks: [1] }));

const SEQUENCES = 2000;
/** A tenth would take minutes, so a run with no larger share tries only a few. */
const numRuns = casesOf(SEQUENCES) > SEQUENCES / 10 ? casesOf(SEQUENCES) : KNOWN.length + 2;

test('no job writes what was not reviewed or deletes what the tip declares, and the comments lead to the tip', async () => {
  const counts = new Map<string, number>(Object.values(COSTS).map((cost) => [cost, 0]));
  const count = (what: string) => void counts.set(what, (counts.get(what) ?? 0) + 1);
  // The error tells the whole sequence, which is short. To shrink it would take minutes.
  const options = { numRuns, unbiased: true, endOnFailure: true, examples: KNOWN.map((known): [Story] => [known]) };
  await fc.assert(
    fc.asyncProperty(story, (drawn) => play(drawn, count)),
    options,
  );
  if (numRuns > SEQUENCES / 10) console.log(`In ${numRuns} sequences:`, Object.fromEntries(counts));
  // An exception that excuses many sequences hides a fault.
  for (const cost of Object.values(COSTS)) expect(counts.get(cost), cost).toBeLessThanOrEqual(2 + numRuns / 10);
}, 14_400_000);
