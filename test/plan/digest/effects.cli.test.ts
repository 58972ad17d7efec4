import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { copying, rewinding } from '../../support/cloud/shared-set-up.ts';
import { casesOf } from '../../support/soak.ts';
import {
  type Changes,
  type Draft,
  googleDraft,
  ON_GOOGLE,
  ON_YANDEX,
  openGoogle,
  openYandex,
  write,
  yandexDraft,
} from './support/changes.ts';

const SEED = 36;

function describeCloud<C extends AnyCloud>(open: () => Promise<C>, draftOf: (cloud: C) => Draft, changes: Changes<C>) {
  const names = Object.keys(changes);
  const others = fc.subarray(names.filter((name) => !changes[name]?.isAlone));

  /** Makes these changes, and those that they need, in the order of the table. */
  async function changed(chosen: readonly string[]) {
    const cloud = await open();
    const draft = draftOf(cloud);
    const make = async (name: string) => {
      changes[name]?.edit?.(draft);
      await changes[name]?.byHand?.(cloud);
    };
    const needed = chosen.map((name) => changes[name]?.given);
    for (const name of names) if (chosen.includes(name) || needed.includes(name)) await make(name);
    const digest = async (order?: string[]) => {
      write(cloud, draft, order);
      const { plan } = await cloud.plan('--no-save', ...draft.flags);
      expect(plan.steps.filter(({ change }) => change === 'blocked').flatMap((step) => step.diagnostics)).toEqual([]);
      expect(plan.digest).toEqual(expect.any(String));
      return plan.digest;
    };
    return { draft, make, digest };
  }

  test.each(names)('%s moves the digest, alone and beside other changes', async (name) => {
    const { given, isAlone } = changes[name] ?? {};
    const isIndependent = (other: string) => other !== name && changes[other]?.given !== name;
    const property = fc.asyncProperty(others, async (beside) => {
      const { make, digest } = await changed([...(isAlone ? [] : beside.filter(isIndependent)), given ?? '']);
      const before = await digest();
      await make(name);
      expect(await digest()).not.toBe(before);
    });
    await fc.assert(property, { seed: SEED + names.indexOf(name), numRuns: 1 + casesOf(20), examples: [[[]]] });
  });

  test('the order of the steps and their descriptions leave the digest as it is', async () => {
    const property = fc.asyncProperty(others, fc.gen(), fc.lorem(), async (chosen, draw, desc) => {
      const { draft, digest } = await changed(chosen);
      const before = await digest();
      const steps = Object.keys(draft.steps);
      for (const step of Object.values(draft.steps)) Object.assign(step, { desc });
      expect(await digest(draw(fc.shuffledSubarray, steps, { minLength: steps.length }))).toBe(before);
    });
    await fc.assert(property, { seed: SEED, numRuns: casesOf(100) });
  });
}

test('a prune does not take its guard from whichever step comes first', async () => {
  const cloud = await openGoogle();
  const draft = googleDraft(cloud);
  for (const name of ['a guard', 'a prune']) ON_GOOGLE[name]?.edit?.(draft);
  const digestFrom = async (first: string) => {
    write(cloud, draft, [...new Set([first, ...Object.keys(draft.steps)])]);
    return (await cloud.plan('--no-save')).plan.digest;
  };
  expect(await digestFrom('other')).toBe(await digestFrom('same'));
});

describe('on Google', () => describeCloud(rewinding(openGoogle), googleDraft, ON_GOOGLE));
describe('on Yandex', () => describeCloud(copying(openYandex), yandexDraft, ON_YANDEX));
