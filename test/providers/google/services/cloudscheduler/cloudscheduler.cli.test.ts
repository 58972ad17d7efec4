import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const REGION = `${PROJECT}/locations/europe-west1`;

it('creates a Scheduler job paused, and resumes it', async () => {
  const cloud = await openProject();
  const methodsFor = async (state: string) => {
    const job = google('job', 'cloudscheduler.jobs.ensure', { name: `${REGION}/jobs/nightly`, state });
    return (await applySteps(cloud, [job])).writes.map(({ path }) => path.replace(/.*[:/]/, ''));
  };
  expect(await methodsFor('PAUSED')).toEqual(['jobs', 'pause']);
  expect(await methodsFor('ENABLED')).toEqual(['resume']);
});
