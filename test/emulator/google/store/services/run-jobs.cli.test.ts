import { expect, test } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith } from '../../../../support/cloud/resources.ts';

test('an update removes the labels that it leaves out', async () => {
  const defaults = { project: 'acme-logs', region: 'europe-west1', dropped_fields: 'clear' };
  const job = (more: object) => [
    google('job', 'run.jobs.ensure', {
      name: 'job',
      template: { template: { containers: [{ image: 'app:1' }] } },
      ...more,
    }),
  ];
  const cloud = await openProjectWith(job({ labels: { a: 'x', b: 'y' } }), defaults);
  const live = () => cloud.outOfBand('GET', '/v2/projects/acme-logs/locations/europe-west1/jobs/job', undefined, 'run');
  await applySteps(cloud, job({ labels: { a: 'x' } }), defaults);
  expect(await live()).toHaveProperty('labels', { a: 'x' });
  await applySteps(cloud, job({}), defaults);
  expect(await live()).not.toHaveProperty('labels.a');
});
