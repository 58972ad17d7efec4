import { expect, test } from 'vitest';
import { phrase } from '../../../src/core/steps/reason-phrases.ts';
import { withHeldDependants } from '../../../src/plan/deletion/phases.ts';
import type { StepRun } from '../../../src/plan/step-run.ts';
import { at, House } from '../../support/in-memory/house.ts';
import { box, boxUrn, dropBox, playbookOf } from '../../support/in-memory/playbooks.ts';

test('a delete step runs after the creates, although it is written first and depends on none', async () => {
  const house = new House();
  house.cloud.addBox('old');
  await house.applied(playbookOf([dropBox('old'), box('z')]));
  expect(house.cloud.written).toEqual([boxUrn('z'), boxUrn('old')]);
});

test('a blocked step holds a removal, and the removals that wait for that one', async () => {
  const house = new House();
  for (const name of ['first', 'second']) house.cloud.addBox(name);
  house.cloud.addBox('broken', { state: 'DELETE_REQUESTED' });
  const second = dropBox('second', { dependsOn: ['drop_first'], stack: 'other' });
  const { plan } = await house.plan(playbookOf([box('broken'), dropBox('first'), second]));
  expect(at(plan, 'drop_first').held).toBe('broken is blocked');
  expect(at(plan, 'drop_second').held).toBe('broken is blocked');
});

test('a hold passes to a delete that waits for the held removal, and never to a replacement', () => {
  const runOf = (address: string, kind: string, change: string, ...dependsOn: string[]) =>
    ({ address, kind, change, held: null, item: { dependsOn } }) as unknown as StepRun;
  const held = runOf('held', 'delete', 'delete');
  const runs = [held, runOf('next', 'delete', 'delete', 'held'), runOf('replaced', 'ensure', 'replace', 'held')];
  const holds = withHeldDependants(
    new Map([[held, { why: phrase('successor_blocked', 'broken'), hint: 'Fix it.' }]]),
    runs,
  );
  expect([...holds.keys()].map(({ address }) => address)).toEqual(['held', 'next']);
});

test("another stack's blocked step holds no removal", async () => {
  const house = new House();
  house.cloud.addBox('old');
  house.cloud.addBox('broken', { state: 'DELETE_REQUESTED' });
  const { plan } = await house.plan(
    playbookOf([box('broken', {}, { stack: 'dev' }), dropBox('old', { stack: 'prod' })]),
  );
  expect(at(plan, 'drop_old')).toMatchObject({ change: 'delete', held: null });
});
