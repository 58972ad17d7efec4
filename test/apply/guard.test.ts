import { expect, test } from 'vitest';
import { codesOf, digestOf, House, refusalOf } from '../support/in-memory/house.ts';
import { box, playbookOf } from '../support/in-memory/playbooks.ts';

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
