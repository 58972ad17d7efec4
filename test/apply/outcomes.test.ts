import { expect, test } from 'vitest';
import { hasChanges } from '../../src/core/documents/plan.ts';
import { phrase } from '../../src/core/steps/reason-phrases.ts';
import { at, digestOf, House, outcomesOf, refusalOf } from '../support/in-memory/house.ts';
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

test('a tree is built in order, each result used by the next, and then there is nothing left to do', async () => {
  const house = new House();
  const playbook = playbookOf([
    grant('g', { box: 'leaf' }),
    shelf('s', { parent: ref('leaf', 'resource.id'), note: textWith('in ', { address: 'top', path: 'resource.id' }) }),
    box('leaf', { parent: ref('top', 'resource.id') }),
    box('top', { title: 'T' }),
  ]);
  const report = await house.applied(playbook);
  expect(outcomesOf(report)).toEqual({ top: 'changed', leaf: 'changed', s: 'changed', g: 'changed' });
  const [top, leaf] = [house.cloud.boxes.get('top'), house.cloud.boxes.get('leaf')];
  expect(leaf?.parent).toBe(top?.id);
  expect([...house.cloud.shelves.values()]).toMatchObject([{ parent: leaf?.id, note: `in ${top?.id}` }]);
  expect([...house.cloud.grants]).toEqual([grantUrn('leaf')]);
  expect(at(report, 'leaf').resource).toMatchObject({ id: leaf?.id });
  const again = await house.plan(playbook);
  expect(hasChanges(again.plan)).toBe(false);
});

test('updates, moves and restorations are made and reported as changed', async () => {
  const house = new House();
  house.cloud.retention = true;
  const top = house.cloud.addBox('top');
  house.cloud.addBox('edit', { title: 'old', labels: { theirs: '1' } });
  house.cloud.addBox('move');
  house.cloud.addBox('back', { state: 'DELETE_REQUESTED' });
  const playbook = playbookOf([
    box('edit', { title: 'new', labels: { mine: '1' } }),
    box('move', { parent: top.id }),
    box('back', { undelete: true }),
  ]);
  expect(outcomesOf(await house.applied(playbook))).toEqual({ back: 'changed', edit: 'changed', move: 'changed' });
  expect(house.cloud.boxes.get('edit')).toMatchObject({ title: 'new', labels: { theirs: '1', mine: '1' } });
  expect(house.cloud.boxes.get('move')?.parent).toBe(top.id);
  expect(house.cloud.boxes.get('back')?.state).toBe('ACTIVE');
  expect(hasChanges((await house.plan(playbook)).plan)).toBe(false);
});

test('steps that need no write: noop, read, held, skipped; nothing is sent', async () => {
  const house = new House();
  house.cloud.addBox('same');
  const report = await house.applied(
    playbookOf([
      box('same'),
      readBox('look', 'same'),
      box('dry', {}, { dryRun: true }),
      box('told', {}, { reconcile: 'report' }),
      box('off', {}, { skip: { kind: 'routing', why: phrase('only_routes') } }),
      dropBox('gone'),
      readBox('dry_look', 'same', { dryRun: true }),
    ]),
  );
  expect(outcomesOf(report)).toEqual({
    same: 'noop',
    look: 'read',
    dry: 'held',
    told: 'held',
    off: 'skipped',
    drop_gone: 'absent',
    dry_look: 'held',
  });
  expect(report.summary).toMatchObject({ noop: 1, read: 1, held: 3, skipped: 1, absent: 1, changed: 0 });
  expect(house.cloud.writes).toEqual([]);
});

test('a blocked step does not stop independent steps', async () => {
  const house = new House();
  house.cloud.addBox('going', { state: 'DELETE_REQUESTED' });
  const report = await house.applied(
    playbookOf([box('going'), box('after', {}, { dependsOn: ['going'] }), box('free')]),
  );
  expect(outcomesOf(report)).toEqual({ going: 'blocked', after: 'blocked', free: 'changed' });
  expect(house.cloud.written).toEqual([boxUrn('free')]);
});

test('a read that waits for a change runs after it and feeds its dependants', async () => {
  const house = new House();
  house.cloud.addBox('top', { title: 'old' });
  const report = await house.applied(
    playbookOf([
      box('top', { title: 'new' }),
      readBox('look', 'top', { dependsOn: ['top'] }),
      box('child', { title: ref('look', 'resource.title') }),
    ]),
  );
  expect(outcomesOf(report)).toEqual({ top: 'changed', look: 'read', child: 'changed' });
  expect(house.cloud.boxes.get('child')?.title).toBe('new');
});

test('a resource that appeared between plan and write is refused, with a hint to adopt it', async () => {
  const house = new House();
  const gate = house.cloud.hold(boxUrn('alpha'));
  const running = house.applied(playbookOf([box('alpha')]));
  await gate.reached;
  house.cloud.addBox('alpha');
  gate.open();
  const report = await running;
  expect(at(report, 'alpha').outcome).toBe('failed');
  expect(at(report, 'alpha').diagnostics).toMatchObject([{ code: 'ALREADY_EXISTS' }]);
  expect(house.log.outcomes).toMatchObject([{ status: 'failed', code: 'ALREADY_EXISTS' }]);
  expect(house.log.facts).toEqual([]);
});

test('without auth the apply is refused with the auth error, and nothing is sent', async () => {
  const house = new House();
  const playbook = playbookOf([box('alpha', {}, { auth: null }), box('beta')]);
  const refusal = refusalOf(await house.apply(playbook, { confirm: '0'.repeat(64) }));
  expect(refusal.diagnostics).toMatchObject([{ code: 'AUTH_REQUIRED', severity: 'error', address: 'alpha' }]);
  expect(house.cloud.writes).toEqual([]);
  expect(house.log.rows).toEqual([]);
});

test('events cover the run from lock to summary, each step once', async () => {
  const house = new House();
  const playbook = playbookOf([box('alpha'), box('beta', {}, { dryRun: true })]);
  const confirm = digestOf(await house.plan(playbook));
  house.events.length = 0;
  await house.applied(playbook, { confirm });
  expect(house.events.map((event) => event.type)).toEqual([
    'lock_acquired',
    'plan_start',
    'step_planned',
    'step_planned',
    'plan_summary',
    'step_outcome',
    'step_start',
    'fact',
    'step_outcome',
    'summary',
  ]);
});
