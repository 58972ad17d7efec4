import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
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

it("clears a health check's former protocol", async () => {
  const check = await openWorkload('compute.healthChecks', 'global/healthChecks/web', {
    type: 'TCP',
    tcpHealthCheck: { port: 80 },
  });
  const { bodies } = await check.apply({ type: 'HTTP', tcpHealthCheck: undefined, httpHealthCheck: { port: 80 } });
  expect(bodies).toMatchObject([{ tcpHealthCheck: null }]);
});

it.each([
  [{}, false],
  [{ type: 'SELF_MANAGED' }, true],
  [{ type: 'MANAGED' }, false],
])('warns unless a certificate with domains and %j is managed', async (fields, warns) => {
  const { write, run } = await openWatched();
  const input = { name: `${PROJECT}/global/sslCertificates/web`, managed: { domains: ['acme.example'] }, ...fields };
  write([google('certificate', 'compute.sslCertificates.ensure', input)]);
  const { code, text } = await run('plan', 'playbook.yaml', '--offline');
  expect([code, text.includes('write type: MANAGED')]).toEqual([0, warns]);
});
