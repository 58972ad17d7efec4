import { expect, test } from 'vitest';
import { itemsOfProject, rulesOfOthers } from '../../../../../src/providers/google/services/compute/overrides.ts';
import { readsFrom } from '../support/reads.ts';

const MACHINE = { name: 'projects/shop/zones/z/instances/web', body: {} };
const POLICY = 'locations/global/firewallPolicies/7';

test("a project's scripts and serial console reach its machines, and other items don't", async () => {
  const opening = ['startup-script', 'windows-shutdown-script-ps1', 'serial-port-enable'];
  const items = [...opening, 'serial-port-logging-enable', 'team'].map((key) => ({ key }));
  const found = await itemsOfProject(
    MACHINE,
    readsFrom(() => ({ commonInstanceMetadata: { items } })),
  );
  expect(found).toMatchObject(
    opening.map((key) => ({ reason: 'project_metadata', of: `projects/shop/metadata/${key}` })),
  );
});

test.each([
  [403, [{ reason: 'unread_metadata', why: expect.anything() }]],
  [404, []],
])("a %i for the project's metadata gives %j", async (status, omissions) => {
  expect(
    await itemsOfProject(
      MACHINE,
      readsFrom(() => status),
    ),
  ).toMatchObject(omissions);
});

test.each([
  [[10, 2147483647], []],
  [[5, 10], [{ reason: 'added_rules', path: 'rules', of: POLICY }]],
])('a policy with the rules %j, of which 10 has a step, gives %j', (priorities, omissions) => {
  const name = `${POLICY}/rules/10`;
  const live = { name, body: {}, holder: { rules: priorities.map((priority) => ({ priority })) } };
  expect(rulesOfOthers(live, [{ name }], ({ priority }) => priority === 2147483647)).toEqual(omissions);
});
