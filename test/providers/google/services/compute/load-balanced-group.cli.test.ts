import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWatched } from '../../../../support/scenes/secrets.ts';

const REGION = `${PROJECT}/regions/europe-west1`;

it('leaves a backend service alone when its managed group is updated', async () => {
  const { write, applyWatched } = await openWatched();
  const steps = (targetSize: number) => [
    google('group', 'compute.instanceGroupManagers.ensure', {
      name: `${REGION}/instanceGroupManagers/web`,
      targetSize,
    }),
    google('backend', 'compute.backendServices.ensure', {
      name: `${REGION}/backendServices/web`,
      backends: [{ group: '{{ steps.group.resource.instanceGroup }}' }],
    }),
  ];
  write(steps(1));
  await applyWatched();
  write(steps(2));
  expect((await applyWatched()).summary).toMatchObject({ update: 1 });
});

it.each([
  [{ httpsHealthCheck: { port: 443 } }, undefined],
  [{ type: 'TCP', grpcTlsHealthCheck: {} }, 'GRPC_WITH_TLS'],
  [{ type: 'HTTP', httpHealthCheck: {} }, undefined],
])('warns unless the type of the health check %j fits its settings', async (fields, type) => {
  const { write, run } = await openWatched();
  write([google('check', 'compute.healthChecks.ensure', { name: `${REGION}/healthChecks/web`, ...fields })]);
  const { code, text } = await run('plan', 'playbook.yaml', '--offline');
  expect([code, /write type: (\w+)/.exec(text)?.[1]]).toEqual([0, type]);
});

it("records the address of Cloud SQL's agent, which is not named after its API", async () => {
  const { cloud, write, applyWatched } = await openWatched();
  const input = { project_id: 'acme-logs', service: 'sqladmin.googleapis.com' };
  write([google('agent', 'serviceusage.serviceIdentities.ensure', input)]);
  await applyWatched();
  expect(JSON.stringify(cloud.rows)).toContain('@gcp-sa-cloud-sql.iam.gserviceaccount.com');
});
