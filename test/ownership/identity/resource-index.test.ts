import { expect, test } from 'vitest';
import { at, boxFact, changesOf, codesOf, House, outcomesOf } from '../../support/in-memory/house.ts';
import { box, boxUrn, dropGrant, grant, grantUrn, playbookOf } from '../../support/in-memory/playbooks.ts';

const ID = 'folders/7';
const SITE = playbookOf([box('alpha'), grant('g', { box: 'alpha' })]);

/** A live, owned box with a grant that the log records under the box's id. */
function houseWith(fields: Parameters<typeof boxFact>[1] = {}): House {
  const house = new House();
  house.cloud.addBox('alpha', { id: ID });
  house.cloud.grants.add(grantUrn('alpha'));
  house.log.remember(boxFact('alpha', { resource_id: ID }), {
    ...boxFact('alpha', fields),
    urn: grantUrn(ID),
    resource_type: 'grant',
    desired: { box: ID, role: 'reader', member: 'user:a' },
  });
  return house;
}

const ownedBy = async (house: House) => [...(await house.log.read('cloud')).model.owned.keys()];

test('a resource owned under an alias moves to the declared URN without a request', async () => {
  const house = houseWith();
  expect(at((await house.plan(SITE)).plan, 'g')).toMatchObject({ change: 'none', record: 'rename', diagnostics: [] });
  await house.applied(SITE);
  expect(house.cloud.written).toEqual([]);
  expect(await ownedBy(house)).toEqual([boxUrn('alpha'), grantUrn('alpha')]);
  expect(house.log.facts.slice(-2)).toMatchObject([
    { urn: grantUrn('alpha'), renamed_from: grantUrn(ID), origin: 'created' },
    { urn: grantUrn(ID), outcome: 'absent', renamed_to: grantUrn('alpha') },
  ]);
  expect(at((await house.plan(SITE)).plan, 'g')).toMatchObject({ change: 'none', record: null });
});

test('URNs that the log does not link stay separate resources', async () => {
  const house = houseWith();
  house.log.remember(boxFact('alpha', { verb: 'delete', outcome: 'absent', resource_id: 'folders/8' }));
  expect(at((await house.plan(SITE)).plan, 'g').record).toBe('own');

  // The live box has neither entry's id, so the id that they share is no link to it.
  house.log.remember(...['alpha', 'beta'].map((name) => boxFact(name, { resource_id: 'folders/8' })));
  await house.applied(SITE);
  expect(await ownedBy(house)).toContain(boxUrn('beta'));
});

test("a forgotten resource's id still links its aliases", async () => {
  const house = houseWith();
  house.log.remember(boxFact('alpha', { verb: 'delete', outcome: 'absent', resource_id: ID, forgotten: true }));
  expect(at((await house.plan(SITE)).plan, 'g').record).toBe('rename');
});

test('destroy releases both URNs, whether the grant is deleted alone or with its box', async () => {
  for (const [playbook, outcome] of [
    [SITE, 'absent'],
    [playbookOf([grant('g', { box: 'alpha' })]), 'deleted'],
  ] as const) {
    const house = houseWith();
    const report = await house.applied(playbook, { verb: 'destroy' });
    expect(outcomesOf(report)['g']).toBe(outcome);
    expect(await ownedBy(house)).not.toContain(grantUrn(ID));
  }
});

test('a grant that is gone is released under its alias too', async () => {
  const house = houseWith();
  house.cloud.grants.clear();
  const drop = playbookOf([dropGrant('drop', { box: 'alpha' })]);
  expect(at((await house.plan(drop)).plan, 'drop')).toMatchObject({ change: 'none', record: 'tombstone' });
  await house.applied(drop);
  expect(await ownedBy(house)).toEqual([boxUrn('alpha')]);
});

test('protection under one URN also covers its alias', async () => {
  const house = houseWith({ protect: true });
  const drop = playbookOf([dropGrant('drop', { box: 'alpha' })]);
  expect(changesOf(await house.plan(drop))).toEqual({ drop: 'held delete' });
  expect(changesOf(await house.plan(SITE, { verb: 'destroy' }))).toEqual({ alpha: 'held delete', g: 'held delete' });
});

test("another stack's ownership counts under either URN", async () => {
  const house = houseWith({ stack: 'net' });
  expect(codesOf(at((await house.plan(SITE)).plan, 'g').diagnostics)).toEqual(['OTHER_STACK']);
  const going = await house.plan(playbookOf([grant('g', { box: 'alpha' })]), { verb: 'destroy' });
  expect(codesOf(at(going.plan, 'g').diagnostics)).toEqual(['NOT_OURS']);
  const adopting = (options: object) => house.plan(SITE, { verb: 'adopt', options });
  expect(at((await adopting({})).plan, 'g').change).toBe('blocked');
  expect(at((await adopting({ takeOver: ['net'] })).plan, 'g').change).toBe('adopt');
});
