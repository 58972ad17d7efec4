import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { enable, google, grant, project } from '../../../../support/cloud/playbooks.ts';
import { openWatched } from '../../../../support/scenes/secrets.ts';

it('is generated once, after its API and before the grants of its project', async () => {
  const cloud = await openCloudInside();
  const input = { project_id: 'acme-logs', service: 'pubsub.googleapis.com' };
  cloud.write({
    steps: [
      grant('g', { project_id: 'acme-logs', role: 'roles/browser', member: 'user:a@acme.example' }),
      google('agent', 'serviceusage.serviceIdentities.ensure', input),
      enable('api', input),
      project('p', { project_id: 'acme-logs', parent: ORG }),
    ],
  });
  const { report } = await cloud.converge();
  expect(stepAt(report, 'agent').resource).toMatchObject({
    member: expect.stringMatching(/^serviceAccount:service-\d+@gcp-sa-pubsub/),
  });
  expect(cloud.writes.slice(1).map((write) => write.split(':')[1])).toEqual([
    'enable',
    'generateServiceIdentity',
    'setIamPolicy',
  ]);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);

  cloud.write({ steps: [google('agent', 'serviceusage.serviceIdentities.delete', input)] });
  expect(stepAt((await cloud.converge()).report, 'agent').outcome).toBe('absent');
});

it("records the address of Cloud SQL's agent, which is not named after its API", async () => {
  const { cloud, write, applyWatched } = await openWatched();
  const input = { project_id: 'acme-logs', service: 'sqladmin.googleapis.com' };
  write([google('agent', 'serviceusage.serviceIdentities.ensure', input)]);
  await applyWatched();
  expect(JSON.stringify(cloud.rows)).toContain('@gcp-sa-cloud-sql.iam.gserviceaccount.com');
});

it("records the account of Cloud Build's builds as its service identity", async () => {
  const { cloud, write, applyWatched } = await openWatched();
  const input = { project_id: 'acme-logs', service: 'cloudbuild.googleapis.com' };
  write([google('builds', 'serviceusage.serviceIdentities.ensure', input)]);
  await applyWatched();
  expect(JSON.stringify(cloud.rows)).toMatch(/\/\d+@cloudbuild\.gserviceaccount\.com/);
});
