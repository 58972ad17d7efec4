import { expect, it } from 'vitest';
import { ORG, openCloudInside } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';

it.each([
  ['pubsub.topics', { name: 'projects/acme-shop/topics/events' }, {}],
  ['compute.networks', { name: 'projects/acme-shop/global/networks/main' }, {}],
  ['cloudresourcemanager.projects', { project_id: 'acme-new' }, { parent: ORG }],
])('prune keeps a resource that a step still describes: %s', async (kind, identity, fields) => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  const defaults = { stack: 'app' };
  cloud.write({ defaults, steps: [google('made', `${kind}.ensure`, { ...identity, ...fields }, { protect: false })] });
  await cloud.applied();
  cloud.write({ defaults, steps: [google('look', `${kind}.describe`, identity)] });
  cloud.resetRequests();
  expect((await cloud.converge('--prune')).stdout).toContain('look reads it');
  expect(cloud.writes).toEqual([]);
});
