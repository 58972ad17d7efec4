import { expect, test, vi } from 'vitest';
import { diagnostic } from '../../src/core/diagnostics.ts';
import type { PlanResult } from '../../src/plan/engine-ports.ts';
import { boxFact, digestOf, House, outcomesOf, refusalOf } from '../support/in-memory/house.ts';
import { box, dropBox, playbookOf } from '../support/in-memory/playbooks.ts';

const PLAYBOOK = playbookOf([box('alpha', { title: 'new' }), box('beta'), dropBox('old')]);

function houseWithAlpha(): House {
  const house = new House();
  house.cloud.addBox('alpha', { title: 'was' });
  house.cloud.addBox('old');
  return house;
}

test('names a live field that changed since the review, with its old and new value', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  house.cloud.changeBox('alpha', { title: 'moved' });
  const refusal = refusalOf(await house.apply(PLAYBOOK, { confirm }));
  expect(refusal.diagnostics).toMatchObject([{ code: 'DIGEST_STALE' }]);
  expect(refusal.diagnostics[0]?.detail).toContain('Nothing was sent');
  expect(refusal.differences).toEqual([{ address: 'alpha', field: 'actual.title', then: 'was', now: 'moved' }]);
  expect(house.cloud.writes).toEqual([]);
  expect(house.log.rows).toEqual([]);
});

test('a refusal tells of the expired lease that the apply has broken', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  house.cloud.addBox('beta');
  const log = await house.log.read('cloud');
  const broken = diagnostic('LEASE_EXPIRED', 'The lease had expired, and was broken.');
  vi.spyOn(house.log, 'read').mockResolvedValue({ ...log, diagnostics: [broken] });
  const { diagnostics } = refusalOf(await house.apply(PLAYBOOK, { confirm }));
  expect(diagnostics.map(({ code }) => code)).toEqual(['DIGEST_STALE', 'LEASE_EXPIRED']);
});

test('names the etag when an unmanaged field of a resource to delete has changed', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  house.cloud.changeBox('old', { title: 'in use' });
  const refusal = refusalOf(await house.apply(PLAYBOOK, { confirm }));
  expect(refusal.differences).toEqual([{ address: 'drop_old', field: 'etag', then: '1', now: '2' }]);
});

test('names a step whose type of change differs', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  house.cloud.addBox('beta');
  const refusal = refusalOf(await house.apply(PLAYBOOK, { confirm }));
  expect(refusal.differences).toContainEqual({ address: 'beta', field: 'change', then: 'create', now: 'none' });
});

test('reminds of --replace for a reviewed replacement, and not for a value of that name', async () => {
  const house = new House();
  const playbook = playbookOf([box('alpha', { title: 'replace' })]);
  await house.applied(playbook);
  const hintAfter = async (reviewed: PlanResult, now = playbook) =>
    JSON.stringify(refusalOf(await house.apply(now, { confirm: digestOf(reviewed) })).diagnostics[0]?.hint);
  expect(await hintAfter(await house.plan(playbook, { options: { replaces: ['alpha'] } }))).toContain('--replace');
  expect(await hintAfter(await house.plan(playbook), playbookOf([box('alpha', { title: 'new' })]))).not.toContain(
    '--replace',
  );
});

test('names the differences, although the cloud refuses the credentials of a held step', async () => {
  const house = houseWithAlpha();
  house.cloud.unreadable.set('held', diagnostic('AUTHENTICATION', 'the token has expired.'));
  const playbook = playbookOf([box('alpha', { title: 'new' }), box('held', {}, { dryRun: true })]);
  const confirm = digestOf(await house.plan(playbook));
  house.cloud.changeBox('alpha', { title: 'moved' });
  expect(refusalOf(await house.apply(playbook, { confirm }))).toMatchObject({
    diagnostics: [{ code: 'DIGEST_STALE' }],
    differences: [{ address: 'alpha' }],
  });
});

test('names added and removed steps', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  const other = playbookOf([box('alpha', { title: 'new' }), dropBox('old'), box('gamma')]);
  const refusal = refusalOf(await house.apply(other, { confirm }));
  expect(refusal.differences).toEqual([
    { address: 'beta', field: 'step', then: 'planned', now: '(none)' },
    { address: 'gamma', field: 'step', then: '(none)', now: 'planned' },
  ]);
});

test('an edited playbook is named by address and field', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  const edited = playbookOf([box('alpha', { title: 'newer' }, { protect: true }), box('beta'), dropBox('old')]);
  const refusal = refusalOf(await house.apply(edited, { confirm }));
  expect(refusal.differences).toEqual([
    { address: 'alpha', field: 'protect', then: '(none)', now: 'true' },
    { address: 'alpha', field: 'desired.title', then: 'new', now: 'newer' },
  ]);
});

test('names a change in the log that alters the planned record', async () => {
  const house = new House();
  house.cloud.addBox('alpha', { id: 'folders/7' });
  const playbook = playbookOf([box('alpha')]);
  const confirm = digestOf(await house.plan(playbook));
  house.log.remember(boxFact('alpha', { resource_id: 'folders/7' }));
  const refusal = refusalOf(await house.apply(playbook, { confirm }));
  expect(refusal.differences).toEqual([{ address: 'alpha', field: 'record', then: 'own', now: '(none)' }]);
  expect(refusal.diagnostics).toMatchObject([{ code: 'DIGEST_STALE' }, { code: 'RECORD_MISMATCH', severity: 'note' }]);
  expect(refusal.diagnostics[1]?.detail).toContain('alpha');
});

test('an unknown digest is refused without a list of differences', async () => {
  const house = houseWithAlpha();
  const refusal = refusalOf(await house.apply(PLAYBOOK, { confirm: 'a'.repeat(64) }));
  expect(refusal).toMatchObject({ differences: [], diagnostics: [{ code: 'DIGEST_STALE' }] });
});

test('a stored plan that was tampered with proves nothing', async () => {
  const house = houseWithAlpha();
  const reviewed = await house.plan(PLAYBOOK);
  const confirm = digestOf(reviewed);
  house.cloud.changeBox('alpha', { title: 'moved' });
  const tampered = { ...reviewed, digestInput: { ...reviewed.digestInput, stacks: ['x'] } };
  expect(refusalOf(await house.apply(PLAYBOOK, { confirm, reviewed: tampered })).differences).toEqual([]);
});

test('a digest is bound to its verb', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  refusalOf(await house.apply(PLAYBOOK, { confirm, verb: 'destroy' }));
  expect(house.cloud.writes).toEqual([]);
});

test('an emulator digest is not valid on the cloud', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK, { options: { emulator: true } }));
  refusalOf(await house.apply(PLAYBOOK, { confirm }));
  expect(house.cloud.writes).toEqual([]);
});

test('a digest is valid again once the cloud returns to the planned state', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  house.cloud.changeBox('alpha', { title: 'moved' });
  refusalOf(await house.apply(PLAYBOOK, { confirm }));
  house.cloud.changeBox('alpha', { title: 'was' });
  expect(outcomesOf(await house.applied(PLAYBOOK, { confirm }))).toEqual({
    alpha: 'changed',
    beta: 'changed',
    drop_old: 'deleted',
  });
});

test('the plan is stored before the first write, so that an interrupted apply can resume elsewhere', async () => {
  const house = houseWithAlpha();
  const confirm = digestOf(await house.plan(PLAYBOOK));
  house.stored.clear();
  const gate = house.cloud.hold('mem:store:box:alpha');
  const running = house.applied(PLAYBOOK, { confirm });
  await gate.reached;
  expect([...house.stored.keys()]).toEqual([confirm]);
  gate.open();
  await running;
});
