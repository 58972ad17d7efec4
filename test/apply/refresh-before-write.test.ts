import { join } from 'node:path';
import { expect, test } from 'vitest';
import { diagnostic } from '../../src/core/diagnostics.ts';
import { openLog, temporaryFolder } from '../eventlog/support/log.ts';
import { at, boxFact, codesOf, House, outcomesOf, reportOf } from '../support/in-memory/house.ts';
import {
  box,
  boxUrn,
  dropBox,
  playbookOf,
  readBox,
  ref,
  type StepMaker,
  textWith,
} from '../support/in-memory/playbooks.ts';

/** Applies `steps` after a slow first write, during which the clock advances and the cloud may change. */
async function afterAWhile(house: House, steps: readonly StepMaker[], meanwhile: () => void, milliseconds = 6000) {
  const gate = house.cloud.hold(boxUrn('first'));
  const running = house.applied(playbookOf([box('first'), ...steps]));
  await gate.reached;
  house.cloud.forgetCalls();
  house.clock.advance(milliseconds);
  meanwhile();
  gate.open();
  return await running;
}

const AFTER = { dependsOn: ['first'] };

test.each([
  [5000, ['write']],
  [5001, ['observe', 'write']],
])('a plain create trusts the read of the plan for five seconds (%i ms)', async (milliseconds, calls) => {
  const house = new House();
  const report = await afterAWhile(house, [box('a', {}, AFTER)], () => undefined, milliseconds);
  expect(outcomesOf(report)).toEqual({ first: 'changed', a: 'changed' });
  expect(house.cloud.calls.map((call) => call.kind)).toEqual(calls);
});

test.each([0, 6000])('an update reads once more before its write, after %i ms', async (milliseconds) => {
  const house = new House();
  house.cloud.addBox('a', { title: 'x' });
  const report = await afterAWhile(house, [box('a', { title: 'y' }, AFTER)], () => undefined, milliseconds);
  expect(outcomesOf(report)).toEqual({ first: 'changed', a: 'changed' });
  expect(house.cloud.calls).toEqual([
    { kind: 'observe', what: [boxUrn('a')] },
    { kind: 'write', what: [boxUrn('a')] },
  ]);
});

test('a delete is refused if its resource was edited just after the plan', async () => {
  const house = new House();
  await house.applied(playbookOf([box('a', { title: 'x' })]));
  const report = await afterAWhile(house, [dropBox('a', AFTER)], () => house.cloud.changeBox('a', { title: 'z' }), 0);
  expect(codesOf(report.steps.flatMap(({ diagnostics }) => diagnostics))).toContain('STALE');
  expect(house.cloud.written).toEqual([]);
});

test('a resource that only a read of the apply names is read before its create, however fresh the plan', async () => {
  const house = new House();
  house.cloud.addBox('first-copy');
  const name = textWith({ address: 'look', path: 'resource.boxName' }, '-copy');
  const report = await afterAWhile(house, [readBox('look', 'first', AFTER), box('copy', { name })], () => undefined, 0);
  expect(at(report, 'copy').outcome).toBe('noop');
  expect(house.cloud.written).not.toContain(boxUrn('first-copy'));
});

test('a change to an unmanaged field stops nothing', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'x' });
  const report = await afterAWhile(house, [box('a', { title: 'y' }, AFTER)], () =>
    house.cloud.changeBox('a', { labels: { theirs: '1' } }),
  );
  expect(at(report, 'a').outcome).toBe('changed');
});

test('a changed managed field refuses the step and stops its dependants, without a write', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'x' });
  const report = await afterAWhile(house, [box('a', { title: 'y' }, AFTER), box('b', {}, { dependsOn: ['a'] })], () =>
    house.cloud.changeBox('a', { title: 'z' }),
  );
  expect(outcomesOf(report)).toEqual({ first: 'changed', a: 'refused', b: 'blocked' });
  expect(codesOf(at(report, 'a').diagnostics)).toEqual(['STALE']);
  expect(house.cloud.boxes.get('a')?.title).toBe('z');
  expect(house.log.intents).toHaveLength(1);
});

test('another field that began to differ is refused as well', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'x', labels: { mine: '1' } });
  const report = await afterAWhile(house, [box('a', { title: 'y', labels: { mine: '1' } }, AFTER)], () =>
    house.cloud.changeBox('a', { labels: { mine: '2' } }),
  );
  expect(at(report, 'a').outcome).toBe('refused');
});

test('refuses a create whose resource now exists, and does not recreate a resource that disappeared', async () => {
  const house = new House();
  house.cloud.addBox('gone', { title: 'x' });
  const report = await afterAWhile(
    house,
    [box('taken', { title: 'y' }, AFTER), box('gone', { title: 'y' }, AFTER)],
    () => {
      house.cloud.addBox('taken', { title: 'z' });
      house.cloud.boxes.delete('gone');
    },
  );
  expect(outcomesOf(report)).toEqual({ first: 'changed', taken: 'refused', gone: 'refused' });
});

test('a resource that now matches needs no write, is recorded, and leaves nothing for the next plan', async () => {
  const house = new House();
  house.cloud.addBox('edit', { title: 'x' });
  const steps = [
    box('edit', { title: 'y' }, AFTER),
    box('made', {}, AFTER),
    box('use', { parent: ref('made', 'resource.id') }),
  ];
  const report = await afterAWhile(house, steps, () => {
    house.cloud.changeBox('edit', { title: 'y' });
    house.cloud.addBox('made', { id: 'folders/9' });
  });
  expect(outcomesOf(report)).toEqual({ first: 'changed', edit: 'noop', made: 'noop', use: 'changed' });
  expect(house.cloud.boxes.get('use')?.parent).toBe('folders/9');
  const { model } = await house.log.read('cloud');
  expect(model.owned.get(boxUrn('made'))).toMatchObject({ origin: 'found', resourceId: 'folders/9' });
  const again = await house.plan(playbookOf([box('first'), ...steps]));
  expect(again.plan.steps.map((step) => [step.change, step.record])).toEqual(
    again.plan.steps.map(() => ['none', null]),
  );
});

test('something that cannot be read any more fails, and is not written blindly', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'x' });
  const report = await afterAWhile(house, [box('a', { title: 'y' }, AFTER)], () =>
    house.cloud.unreadable.set('a', diagnostic('UNAVAILABLE', '503')),
  );
  expect(at(report, 'a')).toMatchObject({ outcome: 'failed', diagnostics: [{ code: 'UNAVAILABLE' }] });
  expect(house.cloud.written).not.toContain(boxUrn('a'));
});

test('a delete of something that changed in any way is refused', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const report = await afterAWhile(house, [dropBox('a', AFTER)], () => house.cloud.changeBox('a', { title: 'in use' }));
  expect(at(report, 'drop_a').outcome).toBe('refused');
  expect(house.cloud.boxes.has('a')).toBe(true);
});

test('a delete is refused if only the etag changed, whatever else the run created', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const report = await afterAWhile(house, [dropBox('a', AFTER)], () => house.cloud.changeBox('a', {}));
  expect(outcomesOf(report)).toEqual({ first: 'changed', drop_a: 'refused' });
  expect(at(report, 'drop_a').diagnostics).toMatchObject([
    { code: 'STALE', detail: expect.stringContaining('etag changed') },
  ]);
});

test("an earlier delete does not excuse somebody's change of the next resource", async () => {
  const house = new House();
  for (const name of ['first', 'a']) house.cloud.addBox(name);
  const gate = house.cloud.hold(boxUrn('first'));
  const running = house.applied(playbookOf([dropBox('first'), dropBox('a', { dependsOn: ['drop_first'] })]));
  await gate.reached;
  house.clock.advance(6000);
  house.cloud.changeBox('a', {});
  gate.open();
  expect(at(await running, 'drop_a').outcome).toBe('refused');
  expect(house.cloud.boxes.has('a')).toBe(true);
});

test('a delete is refused if it would remove more than the plan showed', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const linked = { ...diagnostic('BILLING_LINKED', 'The project is linked to A.'), severity: 'warning' as const };
  const report = await afterAWhile(house, [dropBox('a', AFTER)], () => house.cloud.blockers.set('a', linked));
  expect(at(report, 'drop_a').outcome).toBe('refused');
  expect(at(report, 'drop_a').diagnostics[0]).toMatchObject({
    code: 'STALE',
    detail: expect.stringContaining('(BILLING_LINKED)'),
  });
});

test('a delete of another resource under the same name is refused', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const report = await afterAWhile(
    house,
    [dropBox('a', AFTER)],
    () => void house.cloud.addBox('a', { id: 'folders/9' }),
  );
  expect(at(report, 'drop_a').outcome).toBe('refused');
});

test('a folder that was filled meanwhile is not deleted', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const report = await afterAWhile(house, [dropBox('a', AFTER)], () =>
    house.cloud.blockers.set('a', diagnostic('FOLDER_NOT_EMPTY', 'a project lies in it.')),
  );
  expect(at(report, 'drop_a').outcome).toBe('refused');
  expect(codesOf(at(report, 'drop_a').diagnostics)).toEqual(['STALE', 'FOLDER_NOT_EMPTY']);
});

test('a resource that is already gone is reported and logged as absent', async () => {
  const house = new House();
  house.cloud.addBox('a');
  house.log.remember(boxFact('a'));
  const report = await afterAWhile(house, [dropBox('a', AFTER)], () => house.cloud.boxes.delete('a'));
  expect(at(report, 'drop_a').outcome).toBe('absent');
  expect((await house.log.read('cloud')).model.owned.has(boxUrn('a'))).toBe(false);
});

test('an update proceeds when a dependency in the same run changed its resource', async () => {
  const house = new House();
  const report = await afterAWhile(house, [box('a', { title: ref('first', 'resource.id') }, AFTER)], () => undefined);
  expect(at(report, 'a').outcome).toBe('changed');
});

test('a resource that two stacks of a slow run share is created once', async () => {
  const house = new House();
  const stacks = ['one', 'two'];
  const sharers = stacks.map((stack) => box('a', {}, { address: `${stack}:a`, stack, selectedStack: stack }));
  const running = house.apply(
    { ...playbookOf(sharers), selectedStacks: new Set(stacks) },
    {},
    house.ports({
      emit: ({ type }) => void (type === 'plan_summary' && house.clock.advance(6000)),
    }),
  );
  expect(outcomesOf(reportOf(await running))).toEqual({ 'one:a': 'changed', 'two:a': 'noop' });
  expect(house.cloud.written).toEqual([boxUrn('a')]);
});

test('a resource that has appeared does not count as done while another run deletes it', async () => {
  const house = new House();
  const path = join(await temporaryFolder(), 'log.jsonl');
  const start = (...steps: StepMaker[]) => house.apply(playbookOf(steps), {}, house.ports({ log: openLog(path) }));
  const [first, deletion] = [house.cloud.hold(boxUrn('first')), house.cloud.hold(boxUrn('a'))];
  const ours = start(box('first', {}, { stack: 'ours' }), box('a', {}, { ...AFTER, stack: 'ours' }));
  await first.reached;
  house.cloud.addBox('a');
  const theirs = start(dropBox('a', { stack: 'theirs' }));
  await deletion.reached;
  house.clock.advance(6000);
  first.open();
  const report = reportOf(await ours);
  deletion.open();
  await theirs;
  expect(outcomesOf(report)).toEqual({ first: 'changed', a: 'refused' });
});
