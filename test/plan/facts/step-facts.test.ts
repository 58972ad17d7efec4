import { expect, test } from 'vitest';
import { hasChanges } from '../../../src/core/documents/plan.ts';
import { at, boxFact, House, outcomesOf } from '../../support/in-memory/house.ts';
import { box, boxUrn, dropBox, playbookOf, type StepMaker, shelf, stepOf } from '../../support/in-memory/playbooks.ts';

test('a matching resource that is in no log will be recorded as found', async () => {
  const house = new House();
  house.cloud.addBox('alpha');
  expect(at((await house.plan(playbookOf([box('alpha')]))).plan, 'alpha')).toMatchObject({
    change: 'none',
    record: 'own',
  });
});

test('a change of protection alone is recorded, and needs a digest of its own', async () => {
  const house = new House();
  house.cloud.addBox('alpha', { id: 'folders/7' });
  house.log.remember(boxFact('alpha', { resource_id: 'folders/7' }));
  const playbook = playbookOf([box('alpha', {}, { protect: true })]);
  const { plan } = await house.plan(playbook);
  expect(at(plan, 'alpha')).toMatchObject({ change: 'none', record: 'protect' });
  await house.applied(playbook);
  expect((await house.plan(playbook)).plan.digest).not.toBe(plan.digest);
});

test('a changed declaration that already matches the cloud is recorded', async () => {
  const house = new House();
  house.cloud.addBox('alpha', { id: 'folders/7', title: 't' });
  house.log.remember(boxFact('alpha', { resource_id: 'folders/7' }));
  expect(at((await house.plan(playbookOf([box('alpha', { title: 't' })]))).plan, 'alpha').record).toBe('own');
});

test('a deleted thing that the log still owns gets a tombstone', async () => {
  const house = new House();
  house.log.remember(boxFact('alpha'));
  const { plan } = await house.plan(playbookOf([dropBox('alpha'), dropBox('never')]));
  expect(at(plan, 'drop_alpha')).toMatchObject({ change: 'none', record: 'tombstone' });
  expect(at(plan, 'drop_never')).toMatchObject({ change: 'none', record: null });
});

test('the same resource under another URN is recorded as renamed', async () => {
  const house = new House();
  const live = house.cloud.addShelf('organizations/1', 'new');
  house.log.remember({
    ...boxFact('x'),
    urn: 'mem:store:shelf:organizations/1/old',
    resource_type: 'shelf',
    resource_id: live.id,
    desired: { parent: 'organizations/1', title: 'old' },
  });
  expect(at((await house.plan(playbookOf([shelf('new')]))).plan, 'new')).toMatchObject({
    change: 'none',
    record: 'rename',
  });
});

test('a held step records nothing', async () => {
  const house = new House();
  house.cloud.addBox('alpha');
  house.cloud.addBox('beta');
  const { plan } = await house.plan(
    playbookOf([box('alpha', {}, { dryRun: true }), box('beta', {}, { reconcile: 'report' })]),
  );
  expect(plan.steps.map((step) => step.record)).toEqual([null, null]);
});

test('a fact names the credential, and never a token', async () => {
  const house = new House();
  const auth = { type: 'mem', credential: 'admin', scopes: [], token: 'hunter2', tokenEnv: null };
  await house.applied(playbookOf([box('alpha', {}, { auth })]));
  expect(house.log.facts).toMatchObject([{ credential: 'admin' }]);
  expect(JSON.stringify([house.log.rows, house.events])).not.toContain('hunter2');
});

test('a delete fact has neither protection nor origin', async () => {
  const house = new House();
  house.cloud.addBox('alpha', { id: 'folders/7' });
  house.log.remember(boxFact('alpha', { protect: false }));
  const report = await house.applied(playbookOf([dropBox('alpha')]));
  expect(at(report, 'drop_alpha').outcome).toBe('deleted');
  const fact = house.log.facts.at(-1);
  expect(fact).toMatchObject({ verb: 'delete', outcome: 'deleted', resource_id: 'folders/7', step: 'drop_alpha' });
  expect(fact).not.toHaveProperty('protect');
  expect(fact).not.toHaveProperty('origin');
  const after = await house.plan(playbookOf([dropBox('alpha')]));
  expect(hasChanges(after.plan)).toBe(false);
});

test('an update records the origin: found for a pre-existing resource, created for ours', async () => {
  const house = new House();
  house.cloud.addBox('found', { title: 'x' });
  house.cloud.addBox('ours', { title: 'x' });
  house.log.remember(boxFact('ours', { origin: 'created' }));
  await house.applied(playbookOf([box('found', { title: 'y' }), box('ours', { title: 'y' })]));
  expect(house.log.facts.slice(1).map((fact) => [fact.urn, fact.origin])).toEqual([
    [boxUrn('found'), 'found'],
    [boxUrn('ours'), 'created'],
  ]);
});

test('a resource that another stack created counts as found, whether it is changed or only recorded', async () => {
  const house = new House();
  house.cloud.addBox('edit', { title: 'x' });
  house.cloud.addBox('same');
  house.log.remember(boxFact('edit', { stack: 'other' }), boxFact('same', { stack: 'other' }));
  await house.applied(playbookOf([box('edit', { title: 'y' }, { stack: 'mine' }), box('same', {}, { stack: 'mine' })]));
  const { model } = await house.log.read('cloud');
  expect(model.owned.get(boxUrn('edit'))).toMatchObject({ stack: 'mine', origin: 'found' });
  expect(model.owned.get(boxUrn('same'))).toMatchObject({ stack: 'mine', origin: 'found' });
});

/** Applies, then checks that exactly the planned records were written and none remain. */
async function recorded(house: House, steps: readonly StepMaker[], run: Parameters<House['applied']>[1] = {}) {
  const before = house.log.rows.length;
  const report = await house.applied(playbookOf(steps), run);
  expect(house.cloud.writes).toEqual([]);
  const rows = house.log.rows.slice(before);
  expect(rows.every((row) => row.type === 'provider.fact')).toBe(true);
  expect(hasChanges((await house.plan(playbookOf(steps), run)).plan)).toBe(false);
  return { report, facts: house.log.facts.slice(-rows.length) };
}

test('a first ownership: one noop fact that says found', async () => {
  const house = new House();
  house.cloud.addBox('a', { id: 'folders/7' });
  const { report, facts } = await recorded(house, [box('a', {}, { stack: 's' })]);
  expect(outcomesOf(report)).toEqual({ a: 'noop' });
  expect(facts).toMatchObject([
    { verb: 'ensure', outcome: 'noop', origin: 'found', stack: 's', resource_id: 'folders/7', step: 'a' },
  ]);
  expect(at(report, 'a').provider_fact).toEqual(facts[0]);
  expect(facts[0]?.execution_id).toBe(report.execution_id);
  expect(facts[0]?.digest).toBe(report.digest);
});

test('protection alone: one noop fact, and the origin stays', async () => {
  const house = new House();
  house.cloud.addBox('a', { id: 'folders/7' });
  house.log.remember(boxFact('a', { resource_id: 'folders/7' }));
  const { facts } = await recorded(house, [box('a', {}, { protect: true })]);
  expect(facts).toMatchObject([{ verb: 'ensure', outcome: 'noop', protect: true }]);
  const { model } = await house.log.read('cloud');
  expect(model.owned.get(boxUrn('a'))?.origin).toBe('created');
  expect(model.protection.get(boxUrn('a'))).toBe(true);
});

test('protecting an adopted resource: one adopted fact, and the origin stays', async () => {
  const house = new House();
  house.cloud.addBox('a', { id: 'folders/7' });
  house.log.remember(boxFact('a', { resource_id: 'folders/7' }));
  const { facts, report } = await recorded(house, [box('a', {}, { protect: true, reconcile: 'adopt' })]);
  expect(outcomesOf(report)).toEqual({ a: 'noop' });
  expect(facts).toMatchObject([{ verb: 'adopt', outcome: 'adopted', protect: true, origin: 'created' }]);
});

test('a tombstone for a resource that someone else deleted', async () => {
  const house = new House();
  house.log.remember(boxFact('a', { resource_id: 'folders/7' }));
  const { facts, report } = await recorded(house, [dropBox('a')]);
  expect(outcomesOf(report)).toEqual({ drop_a: 'absent' });
  expect(facts).toMatchObject([{ verb: 'delete', outcome: 'absent', urn: boxUrn('a') }]);
});

test('a new URN for the same resource: the new one is owned, then the old one released', async () => {
  const house = new House();
  const live = house.cloud.addShelf('organizations/1', 'new');
  const old = 'mem:store:shelf:organizations/1/old';
  house.log.remember({
    ...boxFact('x'),
    urn: old,
    resource_type: 'shelf',
    resource_id: live.id,
    desired: { parent: 'organizations/1', title: 'old' },
    protect: true,
  });
  const { facts } = await recorded(house, [shelf('new')]);
  const fresh = 'mem:store:shelf:organizations/1/new';
  expect(facts).toMatchObject([
    { urn: fresh, verb: 'ensure', outcome: 'changed', renamed_from: old, origin: 'created' },
    { urn: old, verb: 'delete', outcome: 'absent', renamed_to: fresh, desired: { title: 'old' } },
  ]);
  const { model } = await house.log.read('cloud');
  expect([...model.owned.keys()]).toEqual([fresh]);
  expect(model.protection.get(fresh)).toBe(true);
});

test('a fact that the log already has is not written again', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const playbook = playbookOf([box('a')]);
  await house.applied(playbook);
  const rows = house.log.rows.length;
  await house.applied(playbook);
  expect(house.log.rows).toHaveLength(rows);
});

test('an import: one adopted fact with the live values, and drift against the playbook afterwards', async () => {
  const house = new House();
  house.cloud.addBox('a', { id: 'folders/7', title: 'live', labels: { mine: 'live', theirs: 'x' } });
  const { facts, report } = await recorded(house, [
    box('a', { title: 'declared', labels: { mine: 'declared' } }, { reconcile: 'adopt', stack: 's', protect: true }),
  ]);
  expect(outcomesOf(report)).toEqual({ a: 'adopted' });
  expect(facts).toMatchObject([
    { verb: 'adopt', outcome: 'adopted', origin: 'adopted', stack: 's', resource_id: 'folders/7', protect: true },
  ]);
  expect(facts[0]?.desired).toMatchObject({ name: 'a', parent: 'organizations/1', title: 'live' });
});

test('a take-over writes two facts: one stack releases the resource, the other adopts it', async () => {
  const house = new House();
  house.cloud.addBox('a', { id: 'folders/7' });
  house.log.remember(boxFact('a', { stack: 'other', resource_id: 'folders/7' }));
  const { facts } = await recorded(house, [box('a', {}, { reconcile: 'adopt', stack: 'mine' })], {
    options: { takeOver: ['other'] },
  });
  expect(facts).toMatchObject([
    { verb: 'delete', outcome: 'absent', stack: 'other', forgotten: true },
    { verb: 'adopt', outcome: 'adopted', stack: 'mine' },
  ]);
  expect(facts[0]).not.toHaveProperty('protect');
  expect((await house.log.read('cloud')).model.owned.get(boxUrn('a'))?.stack).toBe('mine');
});

test('an adoption gives its live values to other steps', async () => {
  const house = new House();
  const top = house.cloud.addBox('top');
  const report = await house.applied(
    playbookOf([box('top', {}, { reconcile: 'adopt' }), shelf('s', { parent: 'by-name/top' })]),
  );
  expect(outcomesOf(report)).toEqual({ top: 'adopted', s: 'changed' });
  expect([...house.cloud.shelves.values()]).toMatchObject([{ parent: top.id }]);
});

test('a renaming update writes both names', async () => {
  const house = new House();
  const live = house.cloud.addShelf('organizations/1', 'old');
  const old = 'mem:store:shelf:organizations/1/old';
  house.log.remember({
    ...boxFact('x'),
    urn: old,
    resource_type: 'shelf',
    resource_id: live.id,
    desired: { parent: 'organizations/1', title: 'old' },
  });
  house.cloud.addBox('top', { id: 'folders/50' });
  // After this out-of-band rename the shelf is found under its new URN, and only its note differs.
  house.cloud.shelves.set(live.id, { ...live, title: 'new' });
  const report = await house.applied(playbookOf([shelf('new', { note: 'n' })]));
  expect(outcomesOf(report)).toEqual({ new: 'changed' });
  expect(house.log.facts.slice(1)).toMatchObject([
    { verb: 'ensure', outcome: 'changed', renamed_from: old },
    { urn: old, verb: 'delete', renamed_to: 'mem:store:shelf:organizations/1/new' },
  ]);
});

test('a delete under an alias ends ownership of both URNs', async () => {
  const house = new House();
  const live = house.cloud.addShelf('organizations/1', 'new');
  const old = 'mem:store:shelf:organizations/1/old';
  house.log.remember({
    ...boxFact('x'),
    urn: old,
    resource_type: 'shelf',
    resource_id: live.id,
    desired: { parent: 'organizations/1', title: 'old' },
  });
  await house.applied(
    playbookOf([stepOf('drop', 'mem.store.shelves.delete', { parent: 'organizations/1', title: 'new' })]),
  );
  const { model } = await house.log.read('cloud');
  expect(model.owned.size).toBe(0);
  expect(house.log.facts.slice(1).map((fact) => [fact.urn, fact.outcome])).toEqual([
    [old, 'deleted'],
    ['mem:store:shelf:organizations/1/new', 'deleted'],
  ]);
});
