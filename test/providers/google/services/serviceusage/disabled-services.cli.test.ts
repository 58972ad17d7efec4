import { expect, it } from 'vitest';
import { ACCOUNT, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { enable, google, link, project } from '../../../../support/cloud/playbooks.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';

const SERVICES = ['compute.googleapis.com', 'container.googleapis.com'];
const DISABLE = /services\/([a-z]+)\.googleapis\.com:disable$/;

const disable = (name: string, more: Readonly<Record<string, unknown>> = {}) =>
  google(
    `no_${name}`,
    'serviceusage.services.disable',
    { project_id: 'acme-web', service_name: `${name}.googleapis.com` },
    {},
    more,
  );

const withServices = rewinding(async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      project('web', { project_id: 'acme-web', parent: ORG }),
      link('billing', { project_id: 'acme-web', billing_account: ACCOUNT }),
      enable('apis', { project_id: 'acme-web', services: SERVICES }),
    ],
  });
  await cloud.applied();
  cloud.resetRequests();
  return cloud;
});

it('a service is disabled after its dependant, in any step order', async () => {
  const cloud = await withServices();
  cloud.write({ steps: [disable('compute'), disable('container')], defaults: { prune: false } });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'no_compute').depends_on).toEqual(['no_container']);
  expect(stepAt(plan, 'no_compute').diagnostics).toMatchObject([
    { severity: 'warning', code: 'STOPS_WORKLOADS' },
    { severity: 'note', code: 'SERVICE_HAS_DEPENDENTS' },
  ]);
  expectExit(await cloud.apply(plan.digest), 0);
  const order = cloud.writes.flatMap((request) => DISABLE.exec(request)?.[1] ?? []);
  expect(order).toEqual(['container', 'compute']);
});

it('an explicit order in the playbook takes precedence', async () => {
  const cloud = await withServices();
  cloud.write({ steps: [disable('compute'), disable('container', { depends_on: ['no_compute'] })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'no_compute').depends_on).toEqual([]);
  expect(stepAt(plan, 'no_container').depends_on).toEqual(['no_compute']);
});

it('a service in use is disabled only with --allow-used-services, and the plan says so', async () => {
  const cloud = await openCloudInside({
    seed: { projects: [{ projectId: 'acme-web', parent: ORG, services: ['dns.googleapis.com'] }] },
    knobs: { servicesInUse: ['projects/acme-web/services/dns.googleapis.com'] },
  });
  cloud.write({ steps: [disable('dns')] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'no_dns').diagnostics[0]?.detail).toContain('Google may refuse');
  expect((await cloud.apply(plan.digest)).stdout).toContain('SERVICE_IN_USE');
  expect(cloud.enabledServices('acme-web')).toContain('dns.googleapis.com');
  expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '', '--allow-used-services']), 5);
  const allowed = await cloud.plan('--allow-used-services');
  expectExit(await cloud.run(['apply', '--confirm', allowed.plan.digest ?? '']), 0);
  expect(cloud.enabledServices('acme-web')).not.toContain('dns.googleapis.com');
});

it('plan, destroy and exec warn of steps that stop workloads', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-web', parent: ORG }] } });
  cloud.write({ steps: [link('billing', { project_id: 'acme-web', billing_account: ACCOUNT })] });
  await cloud.applied();
  expect((await cloud.run(['destroy', 'playbook.yaml', '--format', 'json'])).stdout).toContain('STOPS_WORKLOADS');
  cloud.write({ steps: [google('unlink', 'cloudbilling.projects.unlink', { project_id: 'acme-web' })] });
  expect(stepAt((await cloud.plan()).plan, 'unlink').diagnostics).toMatchObject([{ code: 'STOPS_WORKLOADS' }]);
  expect((await cloud.exec()).stderr).toContain('STOPS_WORKLOADS');
});

it('a dry step of exec warns that workloads will stop', async () => {
  const cloud = await withServices();
  cloud.write({ steps: [disable('container')] });
  expect(await cloud.exec()).toMatchObject({ code: 0, stderr: expect.stringContaining('warning[STOPS_WORKLOADS]') });
});

it('deleting a project with billing is marked as stopping workloads', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-web', parent: ORG }] } });
  cloud.write({ steps: [link('billing', { project_id: 'acme-web', billing_account: ACCOUNT })] });
  await cloud.converge();
  cloud.write({ steps: [google('gone', 'cloudresourcemanager.projects.delete', { project_id: 'acme-web' })] });
  expect((await cloud.run(['plan', 'playbook.yaml', '--no-prune'])).stdout).toContain(
    'Restarts, stops and outages (1):',
  );
});
