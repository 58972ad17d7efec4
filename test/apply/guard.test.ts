import { expect, test } from 'vitest';
import { codesOf, digestOf, House, outcomesOf, refusalOf } from '../support/in-memory/house.ts';
import { box, ORG_GUARD, playbookOf, ref, stepOf } from '../support/in-memory/playbooks.ts';

test('an apply sends nothing if the organisation has got another name than the pinned one', async () => {
  const house = new House();
  const guard = {
    requireOrg: '1',
    requireOrgDisplayName: 'acme.example',
    requireBillingAccount: null,
    requireCloudId: null,
    requireFolder: null,
  };
  const playbook = playbookOf([box('child', {}, { guard }), box('free')]);
  const confirm = digestOf(await house.plan(playbook));
  house.cloud.organizations.set('organizations/1', 'other.example');
  expect(codesOf(refusalOf(await house.apply(playbook, { confirm })).diagnostics)).toEqual(['GUARD']);
  expect(house.cloud.writes).toEqual([]);
});

test.each([
  ['organizations/1', 'changed'],
  ['organizations/2', 'refused'],
])('a place that the run creates without a guard in %s is checked before the write: %s', async (parent, outcome) => {
  const house = new House();
  const child = box('child', { parent: ref('top', 'resource.name') }, { guard: ORG_GUARD });
  const report = await house.applied(playbookOf([box('top', { parent }), child]));
  expect(outcomesOf(report)).toEqual({ top: 'changed', child: outcome });
});

test('a read in a place that turns out to be outside the guard is refused, and nothing is made of it', async () => {
  const house = new House();
  house.cloud.addBox('theirs');
  const input = { name: 'theirs', parent: ref('top', 'resource.name') };
  const steps = [
    box('top', { parent: 'organizations/2' }),
    stepOf('look', 'mem.store.boxes.describe', input, { guard: ORG_GUARD }),
    box('copy', { title: ref('look', 'resource.id') }),
  ];
  expect(outcomesOf(await house.applied(playbookOf(steps)))).toEqual({
    top: 'changed',
    look: 'refused',
    copy: 'blocked',
  });
});

test('a place that the run creates under the same guard is not read again', async () => {
  const house = new House();
  const guarded = { guard: ORG_GUARD };
  const steps = [box('top', {}, guarded), box('child', { parent: ref('top', 'resource.name') }, guarded)];
  expect(outcomesOf(await house.applied(playbookOf(steps)))).toEqual({ top: 'changed', child: 'changed' });
  const checked = house.cloud.calls.flatMap(({ kind, what }) => (kind === 'guard' ? what : []));
  expect([...new Set(checked)]).toEqual(['organizations/1']);
});

test('exec writes nothing in a folder of another organisation', async () => {
  const house = new House();
  await house.applied(playbookOf([box('theirs', { parent: 'organizations/2' })]));
  const parent =
    (await house.plan(playbookOf([box('theirs', { parent: 'organizations/2' })]))).plan.steps[0]?.resource_id ?? '';
  house.cloud.forgetCalls();
  const report = await house.exec(playbookOf([box('child', { parent }, { guard: ORG_GUARD, dryRun: false })]));
  expect(JSON.stringify(report)).toContain('does not lie under organizations/1');
  expect(house.cloud.writes).toEqual([]);
});
