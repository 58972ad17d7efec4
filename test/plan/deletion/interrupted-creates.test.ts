import { expect, test } from 'vitest';
import { at, boxFact, House, outcomesOf } from '../../support/in-memory/house.ts';
import { box, boxUrn, playbookOf, ref, shelf } from '../../support/in-memory/playbooks.ts';

const DESTROY = { verb: 'destroy' } as const;

test('destroy keeps the resource of an interrupted create if its step protects it', async () => {
  const house = new House();
  const mid = box('mid', { parent: ref('top', 'resource.name') }, { protect: true });
  const playbook = playbookOf([box('top'), mid]);
  house.cloud.mishap(boxUrn('mid'), { kind: 'lose', applied: true });
  await house.applied(playbook);
  const report = await house.applied(playbook, DESTROY);
  expect(outcomesOf(report)).toEqual({ top: 'held', mid: 'held' });
  const { openIntents, model } = await house.log.read('cloud');
  expect(openIntents).toEqual([]);
  expect([...model.owned.keys()]).toContain(boxUrn('mid'));
});

test('an interrupted create counts even if its resource was destroyed earlier', async () => {
  const house = new House();
  const playbook = playbookOf([box('a')]);
  house.log.remember(boxFact('a'), boxFact('a', { verb: 'delete', outcome: 'deleted' }));
  house.cloud.mishap(boxUrn('a'), { kind: 'lose', applied: true });
  await house.applied(playbook);
  expect(outcomesOf(await house.applied(playbook, DESTROY))).toEqual({ a: 'deleted' });
});

test('destroy settles an interrupted change of a resource that is kept, or deleted with its container', async () => {
  const house = new House();
  const playbookWith = (title: string) =>
    playbookOf([
      box('top'),
      box('kept', { title }, { protect: true }),
      shelf('s', { parent: ref('top', 'resource.name'), note: title }),
    ]);
  await house.applied(playbookWith('old'));
  house.cloud.mishap(boxUrn('kept'), { kind: 'lose', applied: true });
  house.cloud.mishap(`mem:store:shelf:${house.cloud.boxes.get('top')?.id}/s`, { kind: 'lose', applied: true });
  expect(outcomesOf(await house.applied(playbookWith('new')))).toMatchObject({ kept: 'uncertain', s: 'uncertain' });
  const report = await house.applied(playbookWith('new'), DESTROY);
  expect(outcomesOf(report)).toEqual({ top: 'deleted', kept: 'held', s: 'absent' });
  expect((await house.log.read('cloud')).openIntents).toEqual([]);
});

test('a change that may still run blocks the deletion until it is settled', async () => {
  const house = new House();
  await house.applied(playbookOf([box('a', { title: 'old' })]));
  house.cloud.mishap(boxUrn('a'), { kind: 'pending', operation: 'operations/1' });
  const playbook = playbookOf([box('a', { title: 'new' })]);
  await house.applied(playbook);
  const { plan } = await house.plan(playbook, DESTROY);
  expect(at(plan, 'a')).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'OUTCOME_UNKNOWN' }] });
});
