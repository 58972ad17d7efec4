import { expect, it } from 'vitest';
import { stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../support/cloud/resources.ts';
import { disable } from '../support/cloud/responses.ts';

it.each([
  ['their-project', 'create'],
  ['acme-logs', 'blocked'],
])('a plan that enables an API in %s, which is off in the quota project, says %s', async (project_id, change) => {
  const cloud = await openProject();
  const enable = google('api', 'serviceusage.services.enable', { project_id, service: 'pubsub.googleapis.com' });
  const orders = google('orders', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` });
  cloud.write({ steps: [enable, { ...orders, depends_on: ['api'] }] });
  disable(cloud, '/topics', 'pubsub.googleapis.com', cloud.projectOf('their-project').name.replace('projects/', ''));
  expect(stepAt((await cloud.plan()).plan, 'orders').change).toBe(change);
});
