import { expect, test } from 'vitest';
import { at, boxFact, changesOf, codesOf, House, outcomesOf } from '../../support/in-memory/house.ts';
import {
  box,
  boxUrn,
  dropBox,
  grant,
  grantUrn,
  playbookOf,
  ref,
  type StepMaker,
} from '../../support/in-memory/playbooks.ts';

const DESTROY = { verb: 'destroy' } as const;
const TOP = box('top');
const INNER = grant('g', { box: 'top' });
const SIBLING = grant('ours', { box: 'top', member: 'user:b' });

/** A house whose stack created the given steps, plus the grant `g` whose fact has the fields in `said`. */
async function houseWhere(said: object, made: readonly StepMaker[] = [TOP]): Promise<House> {
  const house = new House();
  await house.applied(playbookOf([...made, INNER]));
  const fact = boxFact('g', {
    urn: grantUrn('top'),
    resource_type: 'grant',
    desired: { box: 'top', role: 'reader', member: 'user:a' },
  });
  house.log.remember({ ...fact, verb: 'delete', outcome: 'absent', forgotten: true }, { ...fact, ...said });
  return house;
}

test("another stack's protected resource keeps its container, declared or not", async () => {
  const house = await houseWhere({ stack: 'other', protect: true });
  for (const [rest, by] of [
    [[], grantUrn('top')],
    [[INNER], 'g'],
  ] as const) {
    const { plan } = await house.plan(playbookOf([TOP, ...rest]), DESTROY);
    expect(at(plan, 'top').held).toBe(`needed by ${by}, which is protected`);
  }
});

test("another stack's resource that the playbook declares is blocked, and so is its container", async () => {
  const house = await houseWhere({ stack: 'other' }, [TOP, SIBLING]);
  const playbook = playbookOf([TOP, INNER, SIBLING]);
  const result = await house.plan(playbook, DESTROY);
  const { plan } = result;
  expect(changesOf(result)).toEqual({ top: 'blocked', g: 'blocked', ours: 'blocked' });
  expect(codesOf(at(plan, 'g').diagnostics)).toEqual(['NOT_OURS']);
  expect(at(plan, 'top').diagnostics[0]?.detail).toContain('it contains g, which is not ours');
  house.cloud.forgetCalls();
  const report = await house.applied(playbook, DESTROY);
  expect(report.summary).toMatchObject({ blocked: 3 });
  expect(house.cloud.written).toEqual([]);
});

test("another stack's unprotected, undeclared resource is deleted with its container", async () => {
  const house = await houseWhere({ stack: 'other' });
  const result = await house.plan(playbookOf([TOP]), DESTROY);
  expect(changesOf(result)).toEqual({ top: 'delete' });
  expect(at(result.plan, 'top').diagnostics).toMatchObject([
    { code: 'NOT_OURS', severity: 'warning', detail: expect.stringContaining(`${grantUrn('top')} (stack other)`) },
  ]);
  const explicit = await house.plan(playbookOf([dropBox('top')]));
  expect(at(explicit.plan, 'drop_top')).toMatchObject({ change: 'delete', diagnostics: [{ code: 'NOT_OURS' }] });
  const own = await houseWhere({});
  expect(at((await own.plan(playbookOf([dropBox('top')]))).plan, 'drop_top').diagnostics).toMatchObject([
    { code: 'CONTENTS_GO', severity: 'note', detail: expect.stringContaining(grantUrn('top')) },
  ]);
  expect(at((await own.plan(playbookOf([TOP, INNER]), DESTROY)).plan, 'top').diagnostics).toEqual([]);
});

test('a found resource keeps its container, declared or not, unless found resources are included', async () => {
  const house = await houseWhere({ origin: 'found' });
  for (const rest of [[], [INNER]]) {
    const playbook = playbookOf([TOP, ...rest]);
    const { plan } = await house.plan(playbook, DESTROY);
    expect(at(plan, 'top').held).toContain('found as declared, not made by this stack');
    const all = await house.plan(playbook, { ...DESTROY, options: { includeFound: true } });
    expect(at(all.plan, 'top')).toMatchObject({ change: 'delete', held: null });
  }
});

test.each([
  ['noop', 'found as declared, not made by this stack'],
  ['changed', null],
] as const)('a resource that another tool first recorded as %s, without an origin', async (outcome, held) => {
  const house = new House();
  house.cloud.addBox('top');
  const { origin: _, ...fact } = boxFact('top', { outcome });
  house.log.remember(fact);
  const { plan } = await house.plan(playbookOf([TOP]), DESTROY);
  expect(at(plan, 'top')).toMatchObject({ change: 'delete', held });
});

test('keeps found resources unless they are included', async () => {
  const house = new House();
  house.cloud.addBox('found');
  const playbook = playbookOf([box('found'), box('made')]);
  await house.applied(playbook);
  const kept = await house.plan(playbook, DESTROY);
  expect(changesOf(kept)).toEqual({ found: 'held delete', made: 'delete' });
  const all = await house.plan(playbook, { ...DESTROY, options: { includeFound: true } });
  expect(changesOf(all)).toEqual({ found: 'delete', made: 'delete' });
});

test('keeps protected resources and their dependencies, and deletes the rest', async () => {
  const house = new House();
  const playbook = playbookOf([
    box('top'),
    box('kept', { parent: ref('top', 'resource.id') }, { protect: true }),
    box('free', { parent: ref('top', 'resource.id') }),
  ]);
  await house.applied(playbook);
  const report = await house.applied(playbook, DESTROY);
  expect(outcomesOf(report)).toEqual({ top: 'held', kept: 'held', free: 'deleted' });
  expect(at(report, 'top').held).toContain('needed by kept');
  expect([...house.cloud.boxes.keys()].sort()).toEqual(['kept', 'top']);
});

test('keeps the contents of a protected resource', async () => {
  const house = new House();
  const playbook = playbookOf([box('top', {}, { protect: true }), grant('g', { box: 'top' })]);
  await house.applied(playbook);
  expect(outcomesOf(await house.applied(playbook, DESTROY))).toEqual({ top: 'held', g: 'held' });
  expect([...house.cloud.grants]).toEqual([grantUrn('top')]);
});

test('a resource protected by a fact keeps its container, even if no step declares it', async () => {
  const house = new House();
  const inner = grant('g', { box: 'top' }, { protect: true });
  await house.applied(playbookOf([box('top'), box('free'), inner]));
  for (const rest of [[], [grant('g', { box: 'top' }, { dryRun: true })]]) {
    const { plan } = await house.plan(playbookOf([box('top'), box('free'), ...rest]), DESTROY);
    expect(at(plan, 'top').held).toBe(`needed by ${grantUrn('top')}, which is protected`);
    expect(at(plan, 'free')).toMatchObject({ change: 'delete', held: null });
  }
});

test('keeps the contents of a protected container that no step declares', async () => {
  const house = new House();
  await house.applied(playbookOf([box('top', {}, { protect: true }), grant('g', { box: 'top' })]));
  for (const playbook of [
    playbookOf([grant('g', { box: 'top' })]),
    playbookOf([box('top', {}, { dryRun: true }), grant('g', { box: 'top' })]),
  ]) {
    const { plan } = await house.plan(playbook, DESTROY);
    expect(at(plan, 'g').held).toBe(`kept with ${boxUrn('top')}, which is protected`);
  }
});

test('keeps a resource whose protection is declared but not yet applied', async () => {
  const house = new House();
  await house.applied(playbookOf([box('a', {}, { protect: false })]));
  const { plan } = await house.plan(playbookOf([box('a', {}, { protect: true })]), DESTROY);
  expect(at(plan, 'a')).toMatchObject({ change: 'delete', held: 'protected' });
});

test('keeps the contents of a container whose protection is declared but not yet applied', async () => {
  const house = new House();
  await house.applied(playbookOf([TOP, INNER]));
  await house.applied(playbookOf([box('top', {}, { protect: true }), INNER]), DESTROY);
  expect([...house.cloud.grants]).toEqual([grantUrn('top')]);
});

test('a container kept for one resource keeps its other contents, except those with protect: false', async () => {
  const house = new House();
  const other = grant('other', { box: 'top', member: 'user:b' });
  const free = grant('free', { box: 'top', member: 'user:c' }, { protect: false });
  const playbook = playbookOf([box('top'), grant('g', { box: 'top' }, { protect: true }), other, free]);
  await house.applied(playbook);
  const { plan } = await house.plan(playbook, DESTROY);
  expect(at(plan, 'top').held).toContain('needed by g');
  expect(at(plan, 'other').held).toBe('kept with top');
  expect(at(plan, 'free')).toMatchObject({ change: 'delete', held: null });
});
