import { expect, test } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../support/e2e/cloud.ts';
import { google } from '../../../support/e2e/playbooks.ts';
import { applySteps } from '../../../support/e2e/resources.ts';

const steps = (team: string) => [
  google('address', 'compute.addresses.ensure', { name: 'projects/acme-web/global/addresses/site', labels: { team } }),
  google('rule', 'compute.firewalls.ensure', {
    name: 'projects/acme-web/global/firewalls/site',
    allowed: [{ IPProtocol: 'tcp' }],
    sourceRanges: ['{{ steps.address.resource.address }}/32'],
  }),
];

test('destroy still deletes a resource whose planned update turned out needless', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-web', parent: ORG }] } });
  await applySteps(cloud, steps('a'));
  cloud.write({ steps: steps('b'), defaults: { stack: 'prod' } });
  const applied = await cloud.converge();
  expectExit(applied, 0);
  expect(stepAt(applied.report, 'rule')).toMatchObject({ change: 'update', outcome: 'noop' });
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).summary).toMatchObject({ delete: 2, held: 0 });
});
