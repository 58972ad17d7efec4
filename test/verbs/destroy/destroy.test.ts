import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import {
  at,
  boxFact,
  changesOf,
  codesOf,
  digestOf,
  House,
  outcomesOf,
  refusalOf,
} from '../../support/in-memory/house.ts';
import { MortalProcess } from '../../support/in-memory/mortal.ts';
import {
  box,
  boxUrn,
  dropBox,
  grant,
  grantUrn,
  playbookOf,
  readBox,
  ref,
  shelf,
} from '../../support/in-memory/playbooks.ts';

const DESTROY = { verb: 'destroy' } as const;

const SITE = playbookOf([
  box('top'),
  box('mid', {}, { dependsOn: ['top'] }),
  grant('g', { box: 'mid' }),
  box('last', {}, { dependsOn: ['mid'] }),
]);

test("deletes the stack's resources, dependants first, and nothing stays owned", async () => {
  const house = new House();
  await house.applied(SITE);
  house.cloud.forgetCalls();
  const report = await house.applied(SITE, DESTROY);
  expect(report.command).toBe('destroy');
  expect(outcomesOf(report)).toEqual({ top: 'deleted', mid: 'deleted', g: 'absent', last: 'deleted' });
  expect(house.cloud.written).toEqual([boxUrn('last'), boxUrn('mid'), boxUrn('top')]);
  expect((await house.log.read('cloud')).model.owned.size).toBe(0);
  const again = await house.plan(SITE, DESTROY);
  expect(again.plan.steps.every((step) => step.change === 'none')).toBe(true);
});

test('blocks unowned resources and those of another stack', async () => {
  const house = new House();
  house.cloud.addBox('stranger');
  house.cloud.addBox('theirs');
  house.log.remember(boxFact('theirs', { stack: 'other' }));
  const result = await house.plan(playbookOf([box('stranger'), box('theirs')]), DESTROY);
  expect(changesOf(result)).toEqual({ stranger: 'blocked', theirs: 'blocked' });
  for (const step of result.plan.steps) expect(codesOf(step.diagnostics)).toEqual(['NOT_OURS']);
});

test('reads, explicit deletes and held steps take no part', async () => {
  const house = new House();
  await house.applied(playbookOf([box('made'), box('dry')]));
  const playbook = playbookOf([box('made'), box('dry', {}, { dryRun: true }), readBox('look', 'made'), dropBox('old')]);
  expect(changesOf(await house.plan(playbook, DESTROY))).toEqual({
    made: 'delete',
    dry: 'skipped',
    look: 'skipped',
    drop_old: 'skipped',
  });
});

test("contents stay owned when their container's deletion fails", async () => {
  const house = new House();
  const playbook = playbookOf([box('top'), grant('g', { box: 'top' })]);
  await house.applied(playbook);
  house.cloud.mishap(boxUrn('top'), { kind: 'fail', why: diagnostic('LIEN', 'a lien.') });
  const report = await house.applied(playbook, DESTROY);
  expect(at(report, 'top').outcome).toBe('failed');
  expect([...house.cloud.grants]).toEqual([grantUrn('top')]);
  const { model } = await house.log.read('cloud');
  expect([...model.owned.keys()].sort()).toEqual([boxUrn('top'), grantUrn('top')].sort());
});

test('an interrupted destroy resumes under the same digest', async () => {
  const house = new House();
  await house.applied(SITE);
  const confirm = digestOf(await house.plan(SITE, DESTROY));
  const stop = new AbortController();
  const gate = house.cloud.hold(boxUrn('last'));
  const running = house.applied(SITE, { ...DESTROY, confirm, settings: { stop: stop.signal } });
  await gate.reached;
  stop.abort();
  gate.open();
  await running;
  expect(house.cloud.boxes.size).toBe(2);
  const report = await house.applied(SITE, { ...DESTROY, confirm });
  expect(report.summary).toMatchObject({ failed: 0, blocked: 0, refused: 0 });
  expect(house.cloud.boxes.size).toBe(0);
  expect((await house.log.read('cloud')).model.owned.size).toBe(0);
});

test('refuses a resource that changed since the review', async () => {
  const house = new House();
  await house.applied(SITE);
  const confirm = digestOf(await house.plan(SITE, DESTROY));
  house.cloud.changeBox('top', { title: 'in use' });
  refusalOf(await house.apply(SITE, { ...DESTROY, confirm }));
  expect(house.cloud.boxes.size).toBe(3);
});

test('a resource whose URN depends on its parent is found through the log', async () => {
  const house = new House();
  const playbook = playbookOf([box('top'), shelf('s', { parent: ref('top', 'resource.name') })]);
  await house.applied(playbook);
  const report = await house.applied(playbook, DESTROY);
  expect(report.summary).toMatchObject({ failed: 0, blocked: 0 });
  expect((await house.log.read('cloud')).model.owned.size).toBe(0);
});

test('resumes after a crash between deleting a container and releasing its contents', async () => {
  const site = playbookOf([
    box('outer'),
    box('other'),
    box('last', {}, { dependsOn: ['other'] }),
    grant('inner', { box: 'outer' }, { dependsOn: ['other'] }),
  ]);
  for (let nth = 1; nth <= 12; nth += 1) {
    const house = new House();
    await house.applied(site);
    const confirm = digestOf(await house.plan(site, DESTROY));
    const mortal = new MortalProcess({ at: 'append', nth, when: 'after' });
    const ports = house.ports({ log: mortal.log(house.log), pool: mortal.pool(house.pool) });
    await Promise.race([house.apply(site, { ...DESTROY, confirm }, ports), mortal.died]);
    house.log.held.clear();
    const report = await house.applied(site, { ...DESTROY, confirm });
    expect(report.summary, `cut after append ${nth}`).toMatchObject({ failed: 0, blocked: 0, refused: 0, skipped: 0 });
    expect((await house.log.read('cloud')).model.owned.size).toBe(0);
    expect(house.cloud.boxes.size).toBe(0);
  }
});

test('a released resource that still exists is read, and is not ours', async () => {
  const house = new House();
  await house.applied(playbookOf([box('a'), box('b')]));
  house.log.remember(
    boxFact('a', { verb: 'delete', outcome: 'absent', forgotten: true }),
    boxFact('b', { verb: 'delete', outcome: 'deleted' }),
  );
  house.cloud.boxes.delete('b');
  const { plan } = await house.plan(playbookOf([box('a'), box('b')]), DESTROY);
  expect(at(plan, 'a')).toMatchObject({ change: 'blocked', present: true });
  expect(codesOf(at(plan, 'a').diagnostics)).toEqual(['NOT_OURS']);
  expect(at(plan, 'b')).toMatchObject({ change: 'none', present: false });
});

test('the contents of a blocked container are blocked too', async () => {
  const house = new House();
  const playbook = playbookOf([box('top'), grant('g', { box: 'top' })]);
  await house.applied(playbook);
  house.cloud.hidden.add('top');
  expect(changesOf(await house.plan(playbook, DESTROY))).toEqual({ top: 'blocked', g: 'blocked' });
});

test('a partial destroy resolves names through the rest of the playbook', async () => {
  const house = new House();
  const playbook = playbookOf([box('top'), shelf('s', { parent: ref('top', 'resource.name') })]);
  const empty = await house.plan(playbook, DESTROY);
  expect(changesOf(empty)).toEqual({ top: 'none', s: 'none' });
  await house.applied(playbook);
  for (const options of [{ targets: ['s'] }, { excludes: ['s'] }]) {
    const { plan } = await house.plan(playbook, { ...DESTROY, options });
    expect(plan.summary).toMatchObject({ blocked: 0 });
  }
  const { plan } = await house.plan(playbook, { ...DESTROY, options: { targets: ['s'] } });
  expect(at(plan, 's')).toMatchObject({ change: 'delete' });
});
