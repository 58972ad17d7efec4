// The pipeline of a plain `init --ci`, under late, rejected and expired approvals, reverts, and merges close together.
import { beforeAll, describe, expect, test } from 'vitest';
import { Machines } from './support/machines.ts';
import { playMany } from './support/play-many.ts';
import { type Edit, ONE_JOB, type Pair, type Pipeline, TWO_JOBS } from './support/repository.ts';
import { type Event, GUARDED, NEEDLESS, NEEDLESS_BY_TIP, REFUSED, Sequence, type Story } from './support/sequence.ts';
import { drawUsualStories } from './support/stories.ts';

const machines = new Machines();
beforeAll(() => machines.setUp());

const merging = (...edits: Edit[]): Event => ({ kind: 'open', edits, mergesAtOnce: true });
const APPROVE: Event = { kind: 'approve', pick: 0 };
const APPROVE_NEWEST: Event = { kind: 'approve', pick: -1 };
const REVERT = merging({ kind: 'revert', mergesAgo: 0 });
const ORDERS: Edit = { kind: 'edit', item: 'orders' };
const LABEL: Edit = { kind: 'label', stack: 'net' };
const stopped = (stack: 'cart' | 'pay'): Event => ({ ...APPROVE, trouble: { kind: 'kill', stack } });
const UNDO: Event = { kind: 'undo' };
const REPEAT: Event = { kind: 'repeat', pick: 0 };

/** Each breaks its rule in the pipeline without guards. */
const KNOWN: Record<string, readonly [keyof typeof GUARDED, Partial<Story>]> = {
  'an edit is reverted, and approved late': ['reverted', { events: [merging(ORDERS), REVERT, APPROVE_NEWEST] }],
  'a removal is reverted': ['deleted', { events: [merging({ kind: 'remove', item: 'orders' }), REVERT] }],
  'a revocation is reverted': ['deleted', { events: [merging({ kind: 'remove', item: 'oncall' }), REVERT] }],
  'an output is reverted': ['reverted', { events: [merging({ kind: 'output', stack: 'net' }), REVERT] }],
  'a protection is reverted': ['reverted', { start: 'platform', events: [merging({ kind: 'protect' }), REVERT] }],
  'a file is reverted': ['reverted', { start: 'doubt', events: [merging({ kind: 'page' }), REVERT] }],
  'an upload is reverted before its deploy': [
    'reverted',
    { start: 'archive', events: [merging({ kind: 'archive' }), stopped('pay'), REVERT, REPEAT] },
  ],
  'a value is reverted before a read step passes it on': [
    'reverted',
    { start: 'read step', events: [merging(LABEL), stopped('cart'), REVERT, REPEAT] },
  ],
  "a read step passes on a reverted value of another job's stack": [
    'reverted',
    {
      start: 'read step',
      layout: TWO_JOBS,
      events: [merging(LABEL), APPROVE, APPROVE, merging(ORDERS), APPROVE, merging({ kind: 'revert', mergesAgo: 1 })],
    },
  ],
  'a deploy fails after its upload, and the next approval expires': [
    'silent',
    {
      start: 'archive',
      events: [
        merging({ kind: 'archive' }),
        { ...APPROVE, trouble: { kind: 'refusal', stack: 'pay' } },
        merging({ kind: 'pipeline' }),
        { kind: 'expire', pick: 0 },
      ],
    },
  ],
  'an approval expires': ['silent', { events: [merging(ORDERS), { kind: 'expire', pick: 0 }] }],
};

describe.each(['github', 'gitlab'] as const)('on %s', { timeout: 300_000 }, (forge) => {
  const told = async (pipeline: Pipeline, given: Partial<Story>) => {
    const story: Story = { pipeline, forge, start: 'teams', layout: ONE_JOB, events: [], lastPicks: [], ...given };
    return (await new Sequence(machines, story, () => {}).play()).join('\n');
  };

  test.each(Object.entries(KNOWN))('%s', async (_, [rule, story]) => {
    expect(await told('unguarded', story)).toContain(`broken: ${GUARDED[rule]}`);
    await told('usual', story);
  });

  test.each<Pair>(['rotation', 'succession', 'narrowing'])(
    'the second half of a %s is applied after the first, and never without it',
    async (of) => {
      const second: Event = { kind: 'open', edits: [{ kind: 'second', of }], mergesAtOnce: false };
      const ending = (...events: Event[]) =>
        told('usual', { start: 'pairs', events: [merging({ kind: 'first', of }), second, ...events] });
      expect(await ending(REVERT)).toContain('apply #2 prod: exit 5');
      expect(await ending(APPROVE, REVERT, APPROVE)).toContain('apply #2 prod: exit 5');
      if (of !== 'rotation') expect(await ending(APPROVE, UNDO)).toContain('apply #2 prod: exit 5');
      expect(await ending(APPROVE)).toContain('apply #2 prod: exit 0');
    },
  );

  test.each([
    ['by the next job', [merging(ORDERS), merging(LABEL), APPROVE, UNDO], 'apply #2 prod: exit 5'],
    ['by a repeat', [merging(ORDERS), APPROVE, UNDO, REPEAT], 'apply #1 prod: exit 5'],
  ])('a write that somebody has undone by hand is not made again %s', async (_, events, refusal) => {
    expect(await told('usual', { events })).toContain(refusal);
  });

  test("a step's move to a later environment is no undone write, and its offer is done once", async () => {
    const events = [merging({ kind: 'move', item: 'refunds', to: 'pay' }), merging(LABEL), APPROVE, APPROVE_NEWEST];
    expect(await told('usual', { layout: TWO_JOBS, events })).toMatch(/apply #2 core: exit 0.*apply #1 prod: exit 0/s);
  });

  test.each<Edit>([{ kind: 'module' }, { kind: 'pipeline' }, LABEL, { kind: 'remove', item: 'oncall' }])(
    'a later edit of the sort $kind does not strand a hotfix',
    async (edit) => {
      const events = [merging(ORDERS, { kind: 'remove', item: 'refunds' }), merging(edit)];
      expect(await told('usual', { events })).toContain('apply #1 prod: exit 0');
    },
  );
});

/** `INFRA_TEST_UNGUARDED=1` plays the same sequences without the guards, for their counts. */
const pipeline: Pipeline = process.env['INFRA_TEST_UNGUARDED'] ? 'unguarded' : 'usual';

test('no job writes what its tip has reverted, and a red job or the night tells if the cloud is not the tip', async () => {
  const counts = await playMany(machines, 1000, async (count) =>
    (await drawUsualStories(count)).map((one) => ({ ...one, pipeline })),
  );
  const count = (what: string) => counts.get(what) ?? 0;
  // The others come from a merge of other files after the review, and from steps that move between environments.
  expect(count(NEEDLESS)).toBeLessThanOrEqual(3 + count(REFUSED) / 8);
  expect(count(NEEDLESS_BY_TIP)).toBeLessThanOrEqual(2 + count(REFUSED) / 40);
}, 14_400_000);
