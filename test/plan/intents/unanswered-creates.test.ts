import { expect, test } from 'vitest';
import { at, codesOf, digestOf, House, outcomesOf, refusalOf } from '../../support/in-memory/house.ts';
import { box, boxUrn, playbookOf } from '../../support/in-memory/playbooks.ts';

const ONE = playbookOf([box('a', { title: 'T' })]);

/** A create that happened, whose answer was lost, and whose box can't be seen yet. */
async function hidden(): Promise<House> {
  const house = new House();
  const confirm = digestOf(await house.plan(ONE));
  house.cloud.mishap(boxUrn('a'), { kind: 'lose', applied: true });
  await house.applied(ONE, { confirm });
  house.cloud.hidden.add('a');
  return house;
}

const openIn = async (house: House) => (await house.log.read('cloud')).openIntents;

test('a refused digest does not close a create whose resource is not yet visible', async () => {
  const house = await hidden();
  refusalOf(await house.apply(ONE, { confirm: 'a'.repeat(64) }));
  expect(await openIn(house)).toHaveLength(1);
  house.cloud.hidden.clear();
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'noop' });
  expect((await house.log.read('cloud')).model.owned.get(boxUrn('a'))?.origin).toBe('created');
});

test("a resent create's intent supersedes the old one", async () => {
  const house = await hidden();
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'changed' });
  expect(house.log.outcomes.map(({ intent_sequence, status }) => [intent_sequence, status])).toEqual([
    [1, 'uncertain'],
    [1, 'failed'],
    [3, 'done'],
  ]);
  expect(await openIn(house)).toEqual([]);
});

test('a resource that becomes visible during the run is attributed to the earlier create', async () => {
  const house = await hidden();
  const both = playbookOf([box('first'), box('a', { title: 'T' }, { dependsOn: ['first'] })]);
  const gate = house.cloud.hold(boxUrn('first'));
  const running = house.applied(both);
  await gate.reached;
  house.cloud.hidden.clear();
  house.clock.advance(6000);
  gate.open();
  expect(at(await running, 'a').outcome).toBe('noop');
  expect(await openIn(house)).toEqual([]);
  expect((await house.log.read('cloud')).model.owned.get(boxUrn('a'))?.origin).toBe('created');
});

test("a create is logged as failed if the resource that becomes visible during the run is somebody else's", async () => {
  const house = await hidden();
  const gate = house.cloud.hold(boxUrn('first'));
  const running = house.applied(playbookOf([box('first'), box('a', { title: 'T' }, { dependsOn: ['first'] })]));
  await gate.reached;
  house.cloud.hidden.clear();
  house.cloud.madeByOthers.add('a');
  house.clock.advance(6000);
  gate.open();
  expect(at(await running, 'a').outcome).toBe('noop');
  expect(house.log.outcomes.findLast(({ intent_sequence }) => intent_sequence === 1)?.status).toBe('failed');
  expect((await house.log.read('cloud')).model.owned.get(boxUrn('a'))?.origin).toBe('found');
});

test('destroy is incomplete while a create is uncertain', async () => {
  const house = await hidden();
  const { plan } = await house.plan(ONE, { verb: 'destroy' });
  expect(at(plan, 'a').change).toBe('blocked');
  expect(codesOf(at(plan, 'a').diagnostics)).toEqual(['OUTCOME_UNKNOWN']);
});
