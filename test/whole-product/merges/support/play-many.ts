import { expect } from 'vitest';
import { casesOf } from '../../../support/soak.ts';
import type { Machines } from './machines.ts';
import { COSTS, NEEDLESS, REFUSED, Sequence, type Story } from './sequence.ts';

const MOST_FAILURES = 10;

/** Plays this run's share of `all` sequences, and returns how often each thing has happened. */
export async function playMany(machines: Machines, all: number, draw: (count: number) => Promise<readonly Story[]>) {
  // A tenth would take minutes, so a run with no larger share tries only a few.
  const ofShare = casesOf(all) > all / 10 ? casesOf(all) : 4;
  // A shard, such as `501-1000`, or one sequence.
  const [first = 1, last = first] = (process.env['INFRA_TEST_SEQUENCES'] ?? `1-${ofShare}`).split('-').map(Number);
  const counts = new Map([...Object.values(COSTS), REFUSED, NEEDLESS].map((what) => [what, 0]));
  const count = (what: string) => void counts.set(what, (counts.get(what) ?? 0) + 1);
  const stories = (await draw(last)).slice(first - 1);
  expect(stories.length).toBeGreaterThan(0);
  const [failures, started] = [[] as string[], process.cpuUsage()];
  // An error tells the whole sequence, which is short. To shrink it would take minutes.
  for (const [at, story] of stories.entries()) {
    await new Sequence(machines, story, count).play().then(
      (told) => stories.length === 1 && console.log(told.join('\n')),
      (error) => failures.push(`INFRA_TEST_SEQUENCES=${first + at}: ${error}`),
    );
    if (failures.length === MOST_FAILURES) break;
  }
  const { user, system } = process.cpuUsage(started);
  const time = `${((user + system) / 1e6 / stories.length).toFixed(2)} CPU seconds each`;
  if (stories.length > 4) console.log(`Sequences ${first} to ${last}, ${time}:`, Object.fromEntries(counts));
  if (failures.length > 0) throw new Error(failures.join('\n\n'));
  // An exception that excuses many sequences hides a fault.
  for (const cost of Object.values(COSTS)) expect(counts.get(cost), cost).toBeLessThanOrEqual(2 + stories.length / 10);
  return counts;
}
