// A busy machine blurs the times of `npm run bench -- doubling`, but not these counts of the work.
import { afterEach, expect, test, vi } from 'vitest';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { Field } from '../../../src/providers/google/generic/model/field.ts';
import { expectExit, TOKEN } from '../../support/cloud/google.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { JOBS, SEED } from './support/sizes.mjs';

afterEach(() => vi.restoreAllMocks());

const COUNTERS = {
  'linked steps': () => {
    const { mock } = vi.spyOn(googleCatalogue, 'link');
    return () => mock.calls.flatMap(([steps]) => steps).length;
  },
  'planned steps': () => {
    const { mock } = vi.spyOn(googleCatalogue, 'dangersOf');
    return () => mock.calls.length;
  },
  'visited fields': () => {
    const { mock } = vi.spyOn(Field.prototype, 'at');
    return () => mock.calls.length;
  },
};

test.each([
  { job: 'chain', size: 8, isApplied: false, counted: 'linked steps' },
  { job: 'chain', size: 8, isApplied: false, counted: 'planned steps' },
  { job: 'chain', size: 8, isApplied: true, counted: 'linked steps' },
  { job: 'members', size: 20, isApplied: true, counted: 'visited fields' },
] as const)('twice the $job has about twice the $counted (applied: $isApplied)', async (row) => {
  const workAt = async (size: number) => {
    const cloud = await openRealisticCloud({ knobs: { realistic: false }, operationPolls: 0, seed: SEED });
    const selection = await JOBS[row.job](cloud.folder, cloud.emulator.url, size);
    const infra = async (...words: readonly string[]) => {
      const ended = await cloud.run([...words, '--format', 'json', '-q'], { INFRA_BENCH_TOKEN: TOKEN });
      expectExit(ended, 0);
      return JSON.parse(ended.stdout);
    };
    if (row.isApplied) await infra('apply', '--confirm', (await infra('plan', selection)).digest);
    const count = COUNTERS[row.counted]();
    await infra('plan', selection);
    const work = count();
    vi.restoreAllMocks();
    return work;
  };
  const half = await workAt(row.size);
  const ratio = (await workAt(2 * row.size)) / half;
  expect(ratio).toBeGreaterThan(1.5);
  expect(ratio).toBeLessThan(2.3);
});
