import { expect, test } from 'vitest';
import { hasChanges } from '../../src/core/documents/plan.ts';
import { DeferredTemplate, deferred } from '../../src/core/values/value.ts';
import { at, boxFact, digestOf, House, outcomesOf, refusalOf } from '../support/in-memory/house.ts';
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
  textWith,
} from '../support/in-memory/playbooks.ts';

const TREE = playbookOf([
  box('top', { title: 'T' }),
  box('mid', { parent: ref('top', 'resource.id') }),
  shelf('s', { parent: ref('mid', 'resource.id') }),
  grant('g', { box: 'top' }),
  box('same'),
  dropBox('old'),
  readBox('look', 'top', { dependsOn: ['top'] }),
  box('leaf', { title: ref('look', 'resource.title') }),
]);

function site(): House {
  const house = new House();
  house.cloud.addBox('same');
  house.cloud.addBox('old');
  return house;
}

/** Applies with one write at a time and interrupts before the write of `urn`. */
async function upTo(house: House, urn: string, playbook = TREE): Promise<string> {
  const confirm = digestOf(await house.plan(playbook));
  const stop = new AbortController();
  const gate = house.cloud.hold(urn);
  const running = house.applied(playbook, { confirm, settings: { parallelism: 1, stop: stop.signal } });
  await gate.reached;
  stop.abort();
  gate.open();
  await running;
  return confirm;
}

test('an apply interrupted at any step resumes under the same digest', async () => {
  for (const urn of [boxUrn('top'), boxUrn('old'), grantUrn('top'), boxUrn('mid'), boxUrn('leaf')]) {
    const house = site();
    const confirm = await upTo(house, urn);
    const report = await house.applied(TREE, { confirm });
    expect(report.summary).toMatchObject({ failed: 0, blocked: 0, refused: 0, skipped: 0 });
    expect(house.cloud.written).toHaveLength(new Set(house.cloud.written).size);
    expect(house.log.facts.every((fact) => fact.digest === confirm)).toBe(true);
    expect(hasChanges((await house.plan(TREE)).plan)).toBe(false);
  }
});

test('a digest that is done may be confirmed again: nothing is sent, nothing is written', async () => {
  const house = site();
  const confirm = digestOf(await house.plan(TREE));
  await house.applied(TREE, { confirm });
  const [rows, writes] = [house.log.rows.length, house.cloud.writes.length];
  const report = await house.applied(TREE, { confirm });
  expect(outcomesOf(report)).toEqual({
    top: 'noop',
    mid: 'noop',
    s: 'noop',
    g: 'noop',
    same: 'noop',
    drop_old: 'absent',
    look: 'read',
    leaf: 'noop',
  });
  expect(house.log.rows).toHaveLength(rows);
  expect(house.cloud.writes).toHaveLength(writes);
});

test('resumes whichever field of a result a step refers to', async () => {
  const playbook = playbookOf([
    box('top', { title: 'T' }),
    box('a', { title: ref('top', 'resource.title') }, { dependsOn: ['top'] }),
    box('b', { title: ref('top', 'urn') }),
    box('c', { title: textWith('<', { address: 'top', path: 'resource.etag' }, '>') }),
    box('d', { labels: { of: ref('top', 'resource.name') } }),
  ]);
  const house = new House();
  const confirm = await upTo(house, boxUrn('top'), playbook);
  expect(outcomesOf(await house.applied(playbook, { confirm }))).toEqual({
    top: 'noop',
    a: 'changed',
    b: 'changed',
    c: 'changed',
    d: 'changed',
  });
});

test('refuses to resume after another change, names it, and keeps the finished steps', async () => {
  const house = site();
  const confirm = await upTo(house, boxUrn('top'));
  house.cloud.changeBox('same', { parent: 'organizations/2' });
  const refusal = refusalOf(await house.apply(TREE, { confirm }));
  expect(new Set(refusal.differences.map((difference) => difference.address))).toEqual(new Set(['same']));
  expect(house.cloud.written).toEqual([boxUrn('top')]);
});

test('a step that was done and then changed by someone else is refused', async () => {
  const house = site();
  const confirm = await upTo(house, boxUrn('top'));
  house.cloud.changeBox('top', { title: 'theirs' });
  const refusal = refusalOf(await house.apply(TREE, { confirm }));
  expect(refusal.differences).toContainEqual(expect.objectContaining({ address: 'top', field: 'change' }));
});

test('refuses to resume when someone else has created a planned resource', async () => {
  const house = site();
  const confirm = await upTo(house, boxUrn('top'));
  house.cloud.addBox('mid', { parent: house.cloud.boxes.get('top')?.id ?? '' });
  refusalOf(await house.apply(TREE, { confirm }));
});

test("refuses to resume when a waiting expression's input has changed that was known at the review", async () => {
  const required = [
    { address: 'top', path: 'resource.id' },
    { address: 'look', path: 'resource.title' },
  ];
  const origin = { text: 'joined', fingerprint: 'joined', required };
  const joined = new DeferredTemplate(origin, (lookup) => {
    const parts = required.map((one) => lookup(one));
    return parts.includes(undefined) ? undefined : parts.join();
  });
  const playbook = playbookOf([
    box('top'),
    readBox('look', 'same'),
    box('leaf', { title: deferred(joined, required) }),
  ]);
  const house = site();
  const confirm = await upTo(house, boxUrn('top'), playbook);
  house.cloud.changeBox('same', { title: 'theirs' });
  refusalOf(await house.apply(playbook, { confirm }));
  house.cloud.changeBox('same', { title: null });
  expect(at(await house.applied(playbook, { confirm }), 'leaf').outcome).toBe('changed');
});

test('an edited playbook is refused', async () => {
  const house = site();
  const confirm = await upTo(house, boxUrn('top'));
  refusalOf(await house.apply(playbookOf([box('top', { title: 'T' }), box('more')]), { confirm }));
});

test('without the reviewed plan there is nothing to compare with, so it is refused', async () => {
  const house = site();
  const confirm = await upTo(house, boxUrn('top'));
  refusalOf(await house.apply(TREE, { confirm, reviewed: null }));
});

test('resumes under the same digest once a failure is fixed', async () => {
  const house = site();
  const confirm = digestOf(await house.plan(TREE));
  house.cloud.mishap(boxUrn('mid'), { kind: 'stale' });
  const first = await house.applied(TREE, { confirm });
  expect(at(first, 's').outcome).toBe('blocked');
  const second = await house.applied(TREE, { confirm });
  expect(second.summary).toMatchObject({ changed: 2, blocked: 0 });
});

test('a half-finished adoption resumes', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'live' });
  const playbook = playbookOf([
    box('a', { title: 'x' }, { reconcile: 'adopt' }),
    box('b', {}, { dependsOn: ['a'] }),
    box('c', {}, { dependsOn: ['b'] }),
  ]);
  const confirm = await upTo(house, boxUrn('b'), playbook);
  expect(outcomesOf(await house.applied(playbook, { confirm }))).toEqual({ a: 'noop', b: 'noop', c: 'changed' });
});

test('half-written records resume', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const playbook = playbookOf([
    box('a', {}, { protect: true }),
    box('b', {}, { dependsOn: ['a'] }),
    box('c', {}, { dependsOn: ['b'] }),
  ]);
  const confirm = await upTo(house, boxUrn('b'), playbook);
  expect(outcomesOf(await house.applied(playbook, { confirm }))).toEqual({ a: 'noop', b: 'noop', c: 'changed' });
});

test('checks quickly whether a wide and deep plan can resume', async () => {
  const names = (layer: number) => Array.from({ length: 6 }, (_, index) => `l${layer}_${index}`);
  const layers = Array.from({ length: 14 }, (_, layer) =>
    names(layer).map((name) => box(name, {}, layer === 0 ? {} : { dependsOn: names(layer - 1) })),
  );
  const playbook = playbookOf([...layers.flat(), box('done')]);
  const house = new House();
  const confirm = digestOf(await house.plan(playbook));
  const made = house.cloud.addBox('done');
  const last = house.cloud.addBox('l13_0');
  house.log.remember(
    boxFact('done', { resource_id: made.id, digest: confirm, step: 'done' }),
    boxFact('l13_0', { resource_id: last.id }),
  );
  const before = process.cpuUsage();
  const refusal = refusalOf(await house.apply(playbook, { confirm }));
  expect(refusal.differences.map((difference) => difference.address)).toContain('l13_0');
  expect(process.cpuUsage(before).user / 1e6).toBeLessThan(3);
});
