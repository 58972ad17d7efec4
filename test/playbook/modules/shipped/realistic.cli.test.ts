import { expect, it } from 'vitest';
import { shippedModules } from '../../../../src/playbook/modules/describe.ts';
import { ACCOUNT, type Cloud, ORG } from '../../../support/cloud/google.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { applyInOneRun, SLOW } from '../../../support/scenes/realistic.ts';

const SITE = { project: 'acme-shop', region: 'europe-west1' };
const APIS = ['compute', 'container', 'dns', 'iam', 'run', 'secretmanager', 'servicenetworking', 'sqladmin'];
const ALERTS = { alert_channels: '{{ steps.project.outputs.alert_channels }}' };

/** Every module for Google, with its optional parts. */
const WORKFLOW = [
  {
    step: 'project',
    use: 'infra/project',
    with: {
      project: SITE.project,
      parent: ORG,
      billing_account: ACCOUNT,
      services: APIS,
      grants: { 'roles/viewer': ['group:web@acme.example'] },
      budget: 100,
      alert_emails: ['on-call@acme.example'],
    },
  },
  {
    step: 'network',
    use: 'infra/network',
    with: { ...SITE, nat: true, allow: [{ name: 'ssh', from: '192.0.2.0/24', ports: [22] }] },
  },
  { step: 'db', use: 'infra/postgres', with: { ...SITE, ...ALERTS, databases: ['orders', 'stock'] } },
  {
    step: 'app',
    use: 'infra/run-service',
    with: {
      ...SITE,
      ...ALERTS,
      image: 'shop:1',
      access: 'load-balancer',
      database: '{{ steps.db.outputs.connection }}',
    },
  },
  {
    step: 'worker',
    use: 'infra/run-service',
    with: {
      ...SITE,
      name: 'worker',
      image: 'worker:1',
      access: 'internal',
      roles: ['roles/pubsub.publisher'],
      invokers: ['serviceAccount:{{ steps.app.outputs.account }}'],
    },
  },
  {
    step: 'web',
    use: 'infra/https-load-balancer',
    with: { ...SITE, service: '{{ steps.app.outputs.name }}', domain: 'shop.acme.example', create_dns_zone: true },
  },
  { step: 'cluster', use: 'infra/gke-cluster', with: SITE },
];

function writeModules(cloud: Cloud, workflow: readonly object[] = WORKFLOW): void {
  const defaults = { stack: 'shop', ...cloud.defaults };
  cloud.writeText('modules.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow }));
}

it('uses every shipped module for Google', () => {
  const forGoogle = shippedModules().filter((name) => !name.includes('yandex'));
  expect(new Set(WORKFLOW.map(({ use }) => use))).toEqual(new Set(forGoogle));
});

it("applies the modules in one run, within a new account's quotas", SLOW, async () => {
  const cloud = await openRealisticCloud();
  writeModules(cloud);
  await applyInOneRun(cloud, 'modules.yaml');
});

it('applies the landing zone in one run, and the modules in one run under its policies', SLOW, async () => {
  const cloud = await openRealisticCloud({ holdsPolls: true });
  cloud.useFixture('landing-zone');
  const start = cloud.clock.now();
  await applyInOneRun(cloud, '--all');
  expect(cloud.clock.now() - start).toBeLessThanOrEqual(530_000);
  expect(cloud.writes).not.toEqual([]);

  // The landing zone has linked the five projects that a new account may have.
  await cloud.outOfBand('POST', '/_emulator/knobs', { billingProjectCap: 6 });
  cloud.writeText('infra.yaml', 'exclusive: true\n');
  writeModules(cloud);
  await applyInOneRun(cloud, 'modules.yaml');

  const open = {
    step: 'open',
    use: 'infra/run-service',
    with: { ...SITE, name: 'open', image: 'a', access: 'public' },
  };
  writeModules(cloud, [...WORKFLOW, open]);
  const { plan } = await cloud.planOf('modules.yaml');
  const refused = await cloud.run(['apply', 'modules.yaml', '--confirm', plan.digest ?? '']);
  expect(refused.code).toBe(7);
  expect(refused.stdout).toContain('constraints/run.allowedIngress');
});

it('applies services with new accounts in one run, in a project that has long had its APIs', SLOW, async () => {
  const services = APIS.map((api) => `${api}.googleapis.com`);
  const cloud = await openRealisticCloud({ seed: { projects: [{ projectId: SITE.project, parent: ORG, services }] } });
  const app = { ...SITE, image: 'shop:1' };
  writeModules(cloud, [
    { step: 'plain', use: 'infra/run-service', with: { ...app, name: 'plain' } },
    { step: 'granted', use: 'infra/run-service', with: { ...app, name: 'granted', roles: ['roles/pubsub.publisher'] } },
  ]);
  await applyInOneRun(cloud, 'modules.yaml');
});
