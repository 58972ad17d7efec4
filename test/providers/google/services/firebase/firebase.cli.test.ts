import { expect, test } from 'vitest';
import { complaintsOf, emulatedFolder } from '../../../../support/cloud/emulated-life.ts';
import { expectExit, ORG } from '../../../../support/cloud/google.ts';
import { google, project } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const firebase = google('firebase', 'firebase.projects.ensure', { name: PROJECT });
const refusal = (code: number, status: string, message: string) =>
  ({ kind: 'respond', status: code, body: { error: { code, status, message } } }) as const;

test("a bare 403 of addFirebase names Firebase's terms", async () => {
  const cloud = await openProject();
  const action = refusal(403, 'PERMISSION_DENIED', 'The caller does not have permission');
  cloud.emulator.addFault({ method: 'POST', path: ':addFirebase', action });
  cloud.declare([firebase]);
  const { report } = await cloud.converge();
  expect(report.steps[0]?.diagnostics).toMatchObject([
    { code: 'PERMISSION_DENIED', hint: expect.stringContaining('accept the terms') },
  ]);
});

test('an operation that Google has deleted is settled by a read', async () => {
  const cloud = await openProject();
  cloud.emulator.addFault({ method: 'GET', path: '/operations/', action: refusal(404, 'NOT_FOUND', 'Not found.') });
  expect((await applySteps(cloud, [firebase])).writes).toHaveLength(1);
});

test('a deleted operation that has added nothing is no success, and the next apply adds Firebase', async () => {
  const cloud = await openProject();
  const error = { code: 13, message: 'Internal error.' };
  cloud.emulator.addFault({ method: 'POST', path: ':addFirebase', nth: 1, action: { kind: 'lroError', error } });
  cloud.emulator.addFault({ method: 'GET', path: '/operations/', action: refusal(404, 'NOT_FOUND', 'Not found.') });
  cloud.declare([firebase]);
  expect((await cloud.converge()).report.steps).toMatchObject([{ outcome: 'uncertain' }]);
  expect((await applySteps(cloud, [firebase])).writes).toHaveLength(1);
});

test("Firebase's label on the project is no drift", async () => {
  const cloud = await openProject();
  const logs = project('logs', { project_id: 'acme-logs', parent: ORG, labels: { team: 'shop' } });
  await applySteps(cloud, [logs]);
  await applySteps(cloud, [logs, firebase]);
  const projects = Object.values<{ labels: unknown }>(Object(cloud.emulator.snapshot()).projects);
  expect(projects.map(({ labels }) => labels)).toContainEqual({ team: 'shop', firebase: 'enabled' });
  expectExit(await cloud.drift('--strict'), 0);
});

test('on the emulator, Firebase does not wait for the project that the same apply has made', async () => {
  const folder = emulatedFolder();
  folder.write(`
apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: shop, project: acme-shop, reconcile: enforce }
workflow:
  - { step: project, action: google.cloudresourcemanager.projects.ensure, input: { project_id: acme-shop } }
  - { step: apis, action: google.serviceusage.services.enable, input: { project_id: acme-shop, services: [firebase] } }
  - { step: firebase, action: google.firebase.projects.ensure, input: { name: projects/acme-shop } }
  - { step: auth, action: google.identitytoolkit.config.ensure, input: { name: projects/acme-shop/config } }
`);
  const applied = await folder.run('apply', '--confirm', (await folder.plan()).digest ?? '');
  expectExit(applied, 0);
  expect(applied.stdout + applied.stderr).not.toContain('waiting up to');
});

test("a removed Firebase step is not needed by the project's other resources", async () => {
  const cloud = await openProject();
  const topic = google('orders', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` });
  await applySteps(cloud, [topic, firebase]);
  cloud.declare([topic]);
  const { plan } = await cloud.plan('--prune');
  expect(JSON.stringify(plan)).not.toContain('needed by');
  expect(JSON.stringify(plan)).toContain('the cloud has no way to delete it');
});

test('plain Firebase Authentication is a warning until the step is applied, and then a note', async () => {
  const cloud = await openProject();
  const body = { name: 'projects/123456789012/config', subtype: 'FIREBASE_AUTH' };
  cloud.emulator.addFault({ method: 'GET', path: '/config', action: { kind: 'respond', status: 200, body } });
  const auth = google('auth', 'identitytoolkit.config.ensure', { name: `${PROJECT}/config` });
  const { plan, writes } = await applySteps(cloud, [auth]);
  expect(complaintsOf(plan)).toEqual([expect.stringContaining('IDENTITY_PLATFORM_OFF')]);
  expect(writes).toEqual([]);
  const later = (await cloud.plan()).plan;
  expect(later.steps[0]?.diagnostics).toMatchObject([{ code: 'IDENTITY_PLATFORM_OFF', severity: 'note' }]);
});
