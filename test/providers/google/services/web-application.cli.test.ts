import { expect, it } from 'vitest';
import { google } from '../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../support/cloud/resources.ts';
import { openWatched } from '../../../support/scenes/secrets.ts';

const SERVICE = `${PROJECT}/locations/europe-west1/services/web`;
const service = (...env: object[]) =>
  google('web', 'run.services.ensure', { name: SERVICE, template: { containers: [{ image: 'web:1', env }] } });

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

it.each([
  [{ cloudRun: { service: '{{ steps.web.resource.name }}' } }, true],
  [{ cloudRun: { service: SERVICE } }, true],
  [{ cloudFunction: { function: `${PROJECT}/locations/europe-west1/functions/web` } }, true],
  [{ cloudRun: { service: "{{ steps.web.resource.name | split('/') | last }}" } }, false],
  [{ cloudRun: { service: 'web' } }, false],
])('warns if the endpoint group for %j has a full name', async (fields, warns) => {
  const { write, run } = await openWatched();
  const name = `${PROJECT}/regions/europe-west1/networkEndpointGroups/web`;
  write([
    service(),
    google('group', 'compute.networkEndpointGroups.ensure', { name, networkEndpointType: 'SERVERLESS', ...fields }),
  ]);
  const { code, text } = await run('plan', 'playbook.yaml', '--offline');
  expect([code, text.includes('only the last part')]).toEqual([0, warns]);
});

it('compares a variable that is written as a boolean, beside one from a secret', async () => {
  const { write, run, applyWatched } = await openWatched();
  const fromSecret = { name: 'DSN', valueSource: { secretKeyRef: { secret: 'dsn', version: 'latest' } } };
  write([service({ name: 'IS_WORKER', value: true }, fromSecret)]);
  await applyWatched();
  expect((await run('plan', 'playbook.yaml')).text).not.toContain('record the edited step');
  expect((await run('drift', 'playbook.yaml', '-v')).text).not.toContain('SECRET_NOT_COMPARED');
});

it("records the account of Cloud Build's builds as its service identity", async () => {
  const { cloud, write, applyWatched } = await openWatched();
  const input = { project_id: 'acme-logs', service: 'cloudbuild.googleapis.com' };
  write([google('builds', 'serviceusage.serviceIdentities.ensure', input)]);
  await applyWatched();
  expect(JSON.stringify(cloud.rows)).toMatch(/\/\d+@cloudbuild\.gserviceaccount\.com/);
});
