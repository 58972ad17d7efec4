import { expect, it } from 'vitest';
import { type Cloud, stepAt } from '../../../../support/cloud/google.ts';
import { payloads, secret, version } from '../../../../support/cloud/keys.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const INSTANCE = `${PROJECT}/instances/main`;
const instance = google('db', 'sqladmin.instances.ensure', { name: INSTANCE, settings: { tier: 'db-f1-micro' } });
const certificate = (commonName: string, revision = 1) =>
  google('client', 'sqladmin.instances.sslCerts.ensure', { parent: INSTANCE, commonName }, { revision });
const stored = (commonName: string, revision = 1) => [
  instance,
  secret,
  certificate(commonName, revision),
  version('{{ steps.client.resource.certPrivateKey }}'),
];

const commonNames = ({ state }: Cloud) =>
  Object.entries(state.resources).flatMap(([name, one]) => (name.includes('/sslCerts/') ? [one['commonName']] : []));

async function refusal(cloud: Cloud) {
  return stepAt((await cloud.plan()).plan, 'client').diagnostics.find(({ severity }) => severity === 'error');
}

it('stores the private key, and shows only the certificates', async () => {
  const cloud = await openProject();
  cloud.declare(stored('app'));
  const { stdout } = await cloud.converge();
  const [privateKey = ''] = payloads(cloud);
  expect(privateKey).toContain('BEGIN RSA PRIVATE KEY');
  expect(stdout + JSON.stringify([cloud.rows, commonNames(cloud)])).not.toContain(privateKey.split('\n')[1]);
  const steps: { address: string; resource: object }[] = JSON.parse(stdout).steps;
  expect(stepAt({ steps }, 'client').resource).toHaveProperty('cert', expect.stringContaining('BEGIN CERTIFICATE'));
  expect(stepAt({ steps }, 'db').resource).toHaveProperty('serverCaCert.cert');
  expect((await applySteps(cloud, stored('app'))).writes).toEqual([]);
});

it('makes no certificate whose key no step stores', async () => {
  const cloud = await openProject();
  cloud.declare([instance, certificate('app')]);
  expect(await refusal(cloud)).toMatchObject({
    code: 'KEY_NOT_STORED',
    hint: expect.stringContaining('certPrivateKey'),
  });
});

it('rotates under another common name, and deletes the old certificate last', async () => {
  const cloud = await openProject(1);
  await applySteps(cloud, stored('app'));
  cloud.declare(stored('app', 2));
  expect(await refusal(cloud)).toMatchObject({ code: 'ALREADY_EXISTS', hint: expect.stringContaining('commonName') });
  const { writes } = await applySteps(cloud, stored('app-2', 2));
  expect(writes.map(({ method }) => method)).toEqual(['POST', 'POST', 'DELETE']);
  expect([commonNames(cloud), payloads(cloud).length]).toEqual([['app-2'], 2]);
});

it("refuses the common name of somebody else's certificate", async () => {
  const cloud = await openProject();
  await applySteps(cloud, [instance]);
  await cloud.outOfBand('POST', `/v1/${INSTANCE}/sslCerts`, { commonName: 'app' }, 'sqladmin');
  cloud.declare(stored('app'));
  expect(await refusal(cloud)).toMatchObject({ code: 'ALREADY_EXISTS' });
});

it('deletes the certificate of a create whose response was lost, with the next rotation', async () => {
  const cloud = await openProject();
  cloud.declare(stored('app'));
  cloud.emulator.addFault({ method: 'POST', path: 'sslCerts', nth: 1, action: { kind: 'resetAfter' } });
  await cloud.converge();
  expect(await refusal(cloud)).toMatchObject({ code: 'ALREADY_EXISTS' });
  await applySteps(cloud, stored('app-2'));
  expect(commonNames(cloud)).toEqual(['app-2']);
});

it('stores nothing if the operation of the create fails', async () => {
  const cloud = await openProject(1);
  cloud.declare(stored('app'));
  cloud.emulator.addFault({
    path: 'sslCerts',
    method: 'POST',
    nth: 1,
    action: { kind: 'lroError', error: { code: 9, message: 'no' } },
  });
  expect(stepAt((await cloud.converge()).report, 'client').outcome).toBe('failed');
  expect(payloads(cloud)).toEqual([]);
  await applySteps(cloud, stored('app'));
});

it('stores the private key although the operation cannot be read', async () => {
  const cloud = await openProject(1);
  await applySteps(cloud, [instance]);
  cloud.emulator.addFault({
    path: '/operations/',
    action: { kind: 'respond', status: 403, body: { error: { code: 403, message: 'no' } } },
  });
  await applySteps(cloud, stored('app'));
  expect(payloads(cloud)).toHaveLength(1);
});
