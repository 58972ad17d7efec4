import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { notesOf } from '../../support/edits.ts';

it("names the step's own option in an update, although no rule knows it", async () => {
  const cloud = await openProject();
  const bucket = (team: string) => [
    google(
      'it',
      'storage.buckets.ensure',
      { project: 'acme-logs', name: 'acme-up', location: 'US', labels: { team } },
      { options: { predefinedAcl: 'private' } },
    ),
  ];
  expect(notesOf(stepAt((await applySteps(cloud, bucket('shop'))).plan, 'it'))).toEqual([]);
  cloud.write({ steps: bucket('web'), defaults: { stack: 'prod' } });
  const shown = await cloud.run(['plan', 'playbook.yaml']);
  expectExit(shown, 0);
  expect(shown.stdout).toContain('The request also has predefinedAcl: private.');
});

it('names a member that infra adds to a create, and none that follows from the declared fields', async () => {
  const cloud = await openProject();
  const steps = [
    google('db', 'spanner.instances.ensure', { name: `${PROJECT}/instances/main`, config: 'c', displayName: 'Main' }),
    google('check', 'compute.healthChecks.ensure', { name: `${PROJECT}/global/healthChecks/a`, httpHealthCheck: {} }),
  ];
  cloud.write({ steps, defaults: { stack: 'prod' } });
  expect((await cloud.plan()).plan.steps.flatMap(notesOf)).toEqual([
    'The request also has nodeCount: 1, because the step declares no capacity.',
  ]);
});
