import { expect, test } from 'vitest';
import { hasChanges } from '../../src/core/documents/plan.ts';
import { digestOf, House, reportOf } from '../support/in-memory/house.ts';
import { type Death, MortalProcess } from '../support/in-memory/mortal.ts';
import { box, playbookOf, ref, shelf } from '../support/in-memory/playbooks.ts';

const playbook = playbookOf([
  shelf('old', { parent: 'organizations/1', note: 'n' }),
  box('reader', { title: ref('old', 'resource.name') }, { dependsOn: ['old'] }),
]);
const options = { replaces: ['old'] };

async function reviewed() {
  const house = new House();
  await house.applied(playbook);
  return { house, run: { options, confirm: digestOf(await house.plan(playbook, { options })) } };
}

const around = (at: Death['at'], times: number): Death[] =>
  Array.from({ length: times * 2 }, (_, index) => ({
    at,
    nth: Math.floor(index / 2) + 1,
    when: index % 2 ? 'after' : 'before',
  }));

test.each([...around('append', 6), ...around('write', 3)])(
  'resumes a kill $when $at $nth, and replaces once',
  async (death) => {
    const { house, run } = await reviewed();
    const mortal = new MortalProcess(death);
    void house.apply(playbook, run, house.ports({ log: mortal.log(house.log), pool: mortal.pool(house.pool) }));
    await mortal.died;
    house.log.held.clear();
    await house.applied(playbook, run);
    expect((await house.applied(playbook, run)).summary).toMatchObject({ noop: 2 });
    expect(hasChanges((await house.plan(playbook)).plan)).toBe(false);
    const log = await house.log.read('cloud');
    const facts = (await log.factsOf(run.confirm)).map(({ step, outcome }) => `${step} ${outcome}`);
    expect(facts).toEqual(['old deleted', 'old changed', 'reader changed']);
    expect(log.openIntents).toEqual([]);
  },
);

test('still creates when the first interrupt comes during the delete', async () => {
  const { house, run } = await reviewed();
  const stop = new AbortController();
  const ports = house.ports({ emit: ({ type }) => void (type === 'step_start' && stop.abort()) });
  const { steps } = reportOf(await house.apply(playbook, { ...run, settings: { stop: stop.signal } }, ports));
  expect(steps.map(({ outcome }) => outcome)).toEqual(['changed', 'skipped']);
});

test('refuses to resume with a create that was not reviewed', async () => {
  const { house, run } = await reviewed();
  const abort = new AbortController();
  const ports = house.ports({ emit: ({ type }) => void (type === 'fact' && abort.abort()) });
  const { steps } = reportOf(await house.apply(playbook, { ...run, settings: { abort: abort.signal } }, ports));
  expect(steps[0]?.diagnostics.at(-1)?.code).toBe('PARTLY_DONE');
  const edited = playbookOf([
    shelf('old', { parent: 'organizations/1', note: 'edited' }),
    box('reader', { title: ref('old', 'resource.name') }, { dependsOn: ['old'] }),
  ]);
  expect(await house.apply(edited, run)).toMatchObject({ kind: 'refused', differences: [{ field: 'desired.note' }] });
});

test('refuses to resume a delete that had no effect once somebody has edited the old resource', async () => {
  const { house, run } = await reviewed();
  house.cloud.mishap('mem:store:shelf:organizations/1/old', { kind: 'lose', applied: false });
  await house.applied(playbook, run);
  for (const [id, old] of house.cloud.shelves) house.cloud.shelves.set(id, { ...old, note: 'theirs', etag: 2 });
  expect(await house.apply(playbook, run)).toMatchObject({ kind: 'refused' });
  expect([...house.cloud.shelves.values()]).toMatchObject([{ note: 'theirs' }]);
});
