import { expect, it } from 'vitest';
import { actionNamed } from '../../../../../src/providers/google/actions.ts';
import { expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensure, openStrict, tryDestroy } from '../support/one-step.ts';

const REGION = `${PROJECT}/locations/europe-west1`;

it('finds a domain mapping by its name, on the host of its region', async () => {
  const cloud = await openStrict();
  const spec = { routeName: 'web' };
  cloud.write({ steps: ensure('run.domainmappings', { parent: REGION, metadata: { name: 'acme.example' }, spec }) });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stderr).toContain('/domainmappings/{domainmapping}');
  const input = { name: `${REGION}/domainmappings/acme.example`, metadata: { namespace: 'acme-logs' }, spec };
  const { writes } = await applySteps(cloud, ensure('run.domainmappings', input));
  expect(writes).toMatchObject([{ body: { kind: 'DomainMapping', metadata: { name: 'acme.example' } } }]);
  const read = actionNamed('google.run.domainmappings.describe')?.action.request?.({ name: input.name });
  expect(read?.service).toBe('europe-west1-run.googleapis.com');
  expectExit(await tryDestroy(cloud), 0);
});

it('keeps the service of a protected domain mapping', async () => {
  const cloud = await openStrict();
  const template = { containers: [{ image: 'docker.io/acme/app:1' }] };
  const mapping = { name: `${REGION}/domainmappings/acme.example`, spec: { routeName: 'web' } };
  await applySteps(cloud, [
    google('service', 'run.services.ensure', { name: `${REGION}/services/web`, template }),
    google('mapping', 'run.domainmappings.ensure', mapping, { protect: true }),
  ]);
  cloud.resetRequests();
  expectExit(await tryDestroy(cloud), 2);
  expect(cloud.writes).toEqual([]);
});
