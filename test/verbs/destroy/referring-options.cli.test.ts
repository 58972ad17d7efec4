import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { confirmed } from '../../support/cloud/ownership.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';

test("destroy deletes a resource whose options have another step's result", async () => {
  const cloud = await openProject();
  const template = { name: `${PROJECT}/global/instanceTemplates/web`, properties: { machineType: 'e2-small' } };
  const machine = { name: `${PROJECT}/zones/europe-west1-b/instances/web` };
  const options = { sourceInstanceTemplate: '{{ steps.template.resource.selfLink }}' };
  await applySteps(cloud, [
    google('template', 'compute.instanceTemplates.ensure', template),
    google('machine', 'compute.instances.ensure', machine, { options, protect: false }),
  ]);
  cloud.resetRequests();
  expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
  expect(cloud.emulator.requests.filter(({ method }) => method === 'DELETE')).toHaveLength(2);
});
