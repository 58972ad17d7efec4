import { expect, test } from 'vitest';
import { House } from '../../support/in-memory/house.ts';
import { box, boxUrn, playbookOf, readBox, ref, type StepMaker } from '../../support/in-memory/playbooks.ts';

/** The `depends_on` in the fact of the step `it`. */
async function recordedBy(...steps: readonly StepMaker[]) {
  const house = new House();
  await house.applied(playbookOf(steps));
  return (house.log.facts.find(({ step }) => step === 'it') ?? expect.unreachable()).depends_on;
}

test('a fact lists the resources that its step depends on or refers to, sorted', async () => {
  const it = box('it', { title: ref('a', 'resource.name') }, { dependsOn: ['b'] });
  expect(await recordedBy(box('b'), box('a'), box('other'), it)).toEqual([boxUrn('a'), boxUrn('b')]);
});

test('a read step counts as the resources behind it', async () => {
  const look = readBox('look', 'a', { dependsOn: ['a'] });
  expect(await recordedBy(box('a'), look, box('it', {}, { dependsOn: ['look'] }))).toEqual([boxUrn('a')]);
});

test('a parent is left out, because the provider infers it from the fact', async () => {
  expect(await recordedBy(box('a'), box('it', { parent: ref('a', 'resource.id') }))).toBeUndefined();
});

test('a fact lists at most 200', async () => {
  const dependsOn = Array.from({ length: 201 }, (_, index) => `b${index}`);
  expect(await recordedBy(...dependsOn.map((name) => box(name)), box('it', {}, { dependsOn }))).toHaveLength(200);
});
