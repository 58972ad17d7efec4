import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applyAsAdmin, openAs, PROJECT, preflight, UNPAID } from '../../preflight/support/preflight.ts';

it('a new image needs two small roles, though the playbook does not name the account', async () => {
  const cloud = await openAs({ lacks: ['run.services.update', 'iam.serviceAccounts.actAs'] });
  const name = `${PROJECT}/locations/europe-west1/services/web`;
  const web = (image: string) => google('web', 'run.services.ensure', { name, template: { containers: [{ image }] } });
  const account = google('robot', 'iam.serviceAccounts.ensure', { project: 'acme-web', account_id: 'the-robot' });
  await applyAsAdmin(cloud, [account]);
  const template = { containers: [{ image: 'web:1' }], serviceAccount: 'the-robot@acme-web.iam.gserviceaccount.com' };
  await fetch(`${cloud.emulator.url}/v2/${PROJECT}/locations/europe-west1/services?serviceId=web`, {
    method: 'POST',
    headers: { authorization: 'Bearer someone-else', 'x-forwarded-host': 'run.googleapis.com' },
    body: JSON.stringify({ template }),
  });
  const { first } = await preflight(cloud, [web('web:2')]);
  const roles = ['roles/run.developer', 'roles/iam.serviceAccountUser'];
  expect(first).toMatchObject({ answer: 'no', role: roles[0], roles });
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--preflight']);
  expect(stdout.replace(/\s+/g, ' ')).toContain(`(${roles.join(', ')})`);
});

it("switching a service's check of invokers needs the right to set its policy, and a new image does not", async () => {
  const cloud = await openAs({ lacks: ['run.services.setIamPolicy'] }, UNPAID);
  const name = `${PROJECT}/locations/europe-west1/services/web`;
  const web = (image: string, more = {}) =>
    google('web', 'run.services.ensure', { name, template: { containers: [{ image }] }, ...more });
  const open = { invokerIamDisabled: true };
  const refused = { answer: 'no', missing: ['run.services.setIamPolicy'], role: 'roles/run.admin' };
  expect((await preflight(cloud, [web('web:1', open)])).first).toMatchObject(refused);
  expect((await preflight(cloud, [web('web:1', { invokerIamDisabled: false })])).answers).toEqual({ web: 'yes' });
  await applyAsAdmin(cloud, [web('web:1', open)]);
  expect((await preflight(cloud, [web('web:2', open)])).answers).toEqual({ web: 'yes' });
  expect((await preflight(cloud, [web('web:1', { invokerIamDisabled: false })])).first).toMatchObject(refused);
});
