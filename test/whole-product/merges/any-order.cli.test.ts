// The pipeline of `init --changed-only`, under any order of plans, merges and apply jobs that a forge allows.
import { beforeAll, describe, expect, test } from 'vitest';
import { Machines, type Trouble } from './support/machines.ts';
import { playMany } from './support/play-many.ts';
import { type Edit, ONE_JOB, type Start, TWO_JOBS } from './support/repository.ts';
import { type Event, Sequence, type Story } from './support/sequence.ts';
import { drawStories } from './support/stories.ts';

const machines = new Machines();
beforeAll(() => machines.setUp());

const play = (story: Story) => new Sequence(machines, story, () => {}).play();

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
].map((known) => ({ ...known, start: 'teams', lastPicks: [1] }));

test.each(KNOWN.map((story, at) => [at + 1, story] as const))(
  'known sequence %i holds',
  async (_, story) => {
    await play(story);
  },
  300_000,
);

describe('a platform and its readers', { timeout: 300_000 }, () => {
  const LABEL: Edit = { kind: 'label', stack: 'net' };
  const OUTPUT: Edit = { kind: 'output', stack: 'net' };
  const opening = (...edits: Edit[]): Event => ({ kind: 'open', edits, mergesAtOnce: false });
  const meeting = (kind: Trouble['kind'], stack: Trouble['stack']): Event => ({ ...APPROVE, trouble: { kind, stack } });
  const told = async (start: Start, ...events: Event[]) =>
    (await play({ start, layout: ONE_JOB, events, lastPicks: [] })).join('\n');

  test('the platform merges twice before its first job runs', async () => {
    expect(await told('platform', merging(OUTPUT), merging(LABEL))).toMatch(
      /apply #2 prod: exit 0.*cart-reads-net v1/s,
    );
  });

  test.each(['kill', 'refusal'] as const)(
    "a label follows a replacement and a %s before a reader's grant",
    async (kind) => {
      const story = await told('feed', merging({ kind: 'feed' }), meeting(kind, 'cart'), merging(LABEL), APPROVE);
      expect(story).toMatch(/delete user:cart-feed.*apply #2 prod: exit 0.*create user:cart-feed/s);
    },
  );

  test.each(['kill', 'refusal'] as const)(
    "a label follows an upload and a %s before a reader's deploy",
    async (kind) => {
      const story = await told('archive', merging({ kind: 'archive' }), meeting(kind, 'pay'), merging(LABEL), APPROVE);
      expect(story).toMatch(/update net-app.zip v1.*apply #2 prod: exit 0.*update pay-app v1/s);
    },
  );

  test.each([
    ['kill', 'net'],
    ['kill', 'cart'],
    ['refusal', 'net'],
    ['refusal', 'pay'],
  ] as const)('a job is run again after a %s in %s', async (kind, stack) => {
    const story = await told('platform', merging(LABEL, OUTPUT), meeting(kind, stack), REPEAT);
    expect(story).toMatch(new RegExp(`${kind} in ${stack}.*apply #1 prod: exit 0`, 's'));
  });

  test('a reader is applied alone, between an upload whose job was killed and a label', async () => {
    const events = [merging({ kind: 'archive' }), meeting('kill', 'pay'), merging({ kind: 'label', stack: 'pay' })];
    expect(await told('archive', ...events, APPROVE, merging(LABEL), APPROVE)).toContain('update pay-app v1');
  });

  test("a label is reviewed before a replacement's job fails in a reader, and merged after it", async () => {
    const events = [merging({ kind: 'feed' }), meeting('refusal', 'cart'), { kind: 'merge', pick: 0 } as const];
    expect(await told('feed', opening(LABEL), ...events, APPROVE)).toContain('create user:cart-feed');
  });

  test('one reader has a read step', async () => {
    expect(await told('read step', merging(LABEL))).toMatch(/apply #1 prod: exit 0.*update cart-mirror v1/s);
  });

  test('one reader is in doubt', async () => {
    expect(await told('doubt', merging(LABEL, { kind: 'page' }))).toMatch(/apply #1 prod: exit 0.*update pay-europe/s);
  });

  test('one reader has a prune that stays held', async () => {
    const story = await told(
      'held prune',
      merging(OUTPUT),
      APPROVE,
      merging(LABEL),
      merging({ kind: 'label', stack: 'pay' }),
    );
    expect(story).toContain('apply #1 prod: exit 0');
  });

  test("a merge queue plans while the previous entry's job is running", async () => {
    const ofCart: Edit = { kind: 'output', stack: 'cart' };
    const story = await told(
      'teams',
      merging(payNeeds('cart')),
      APPROVE,
      opening(LABEL),
      merging(ofCart),
      meeting('queue', 'pay'),
    );
    expect(story).toContain('queue #2 prod');
  });

  test('a pull request adds only a protection, and its digest goes stale', async () => {
    const story = await told('platform', opening({ kind: 'protect' }), merging(LABEL), APPROVE);
    expect(story).toMatch(/apply #1 prod: exit [1-9].*follow #1/s);
  });

  test('the pipeline is edited and reverted while a job waits', async () => {
    const story = await told(
      'platform',
      merging(LABEL),
      merging({ kind: 'pipeline' }),
      merging({ kind: 'revert', mergesAgo: 0 }),
    );
    // The second job has nothing to write, so no later merge outdates it.
    expect(story).toMatch(/apply #1 prod: exit 0.*apply #2 prod: exit 0/s);
  });
});

test('no job writes what was not reviewed, deletes what the tip declares or drops a change, and the comments lead to the tip', async () => {
  await playMany(machines, 2000, drawStories);
}, 14_400_000);
