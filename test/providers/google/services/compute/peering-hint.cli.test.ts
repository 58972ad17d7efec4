import { expect, it } from 'vitest';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensure } from '../../support/secondaries.ts';

it("names the step for a network's peerings", async () => {
  const cloud = await openProject();
  cloud.declare([ensure('net', 'compute.networks', `${PROJECT}/global/networks/hub`, { peerings: [{ name: 'a' }] })]);
  const { failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect(failure.diagnostics[0]?.hint).toContain('google.compute.networks.peerings.ensure');
});
