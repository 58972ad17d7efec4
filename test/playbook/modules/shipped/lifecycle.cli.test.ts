import { expect, it } from 'vitest';
import { KEY } from '../../../providers/yandex/support/steps.ts';
import { ACCOUNT, ORG, openCloudInside, stepAt } from '../../../support/cloud/google.ts';
import { EMPTY, ONE_EACH, openYcCloudInside, outcomes } from '../../../support/cloud/yandex.ts';
import { change, destroy, live, planDestroy, STRICT, writePlaybook } from './support/shipped.ts';

const SITE = { project: 'acme-shop', region: 'europe-west1' };
const NETWORK = { step: 'network', use: 'infra/network', with: SITE };
const APIS = ['compute', 'container', 'dns', 'iam', 'run', 'secretmanager', 'servicenetworking', 'sqladmin'];
const TEAM = 'group:web@acme.example';

/** An applied module at the step `it`. Each edit lies over its first inputs. */
async function openModule(name: string, inputs: object, others: readonly object[] = []) {
  const services = APIS.map((api) => `${api}.googleapis.com`);
  const projects = [{ projectId: SITE.project, parent: ORG, services, billingAccount: ACCOUNT }];
  const cloud = await openCloudInside({ knobs: STRICT, seed: { projects } });
  const edit = (more: object, keys = {}) => {
    writePlaybook(cloud, {
      workflow: [...others, { step: 'it', use: `infra/${name}`, with: { ...inputs, ...more }, ...keys }],
    });
    return change(cloud);
  };
  await edit({});
  return { cloud, edit };
}

it('project', async () => {
  const inputs = { project: 'acme-new', parent: ORG, billing_account: ACCOUNT, budget: 100, services: ['run'] };
  const { cloud, edit } = await openModule('project', inputs);
  expect(cloud.enabledServices('acme-new')).toContain('run.googleapis.com');
  expect(stepAt(await planDestroy(cloud), 'it/project').held).not.toBeNull();
  const more = {
    budget: 200,
    labels: { env: 'dev' },
    grants: { 'roles/viewer': [TEAM] },
    alert_emails: ['a@acme.example'],
  };
  expect(await edit(more, { protect: false })).toMatchObject({
    'it/project': 'update',
    'it/budget[monthly]': 'update',
    'it/channels[a@acme.example]': 'create',
  });
  expect(cloud.membersOf('projects/acme-new', 'roles/viewer')).toEqual([TEAM]);
  await destroy(cloud);
  expect(cloud.projectOf('acme-new').state).toBe('DELETE_REQUESTED');
});

it('network', async () => {
  const { cloud, edit } = await openModule('network', SITE);
  const allow = [
    { name: 'ssh', from: '192.0.2.0/24', ports: [22] },
    { name: 'none', from: '0.0.0.0/0', ports: [] },
  ];
  expect(await edit({ cidr: '10.0.0.0/19', nat: true, allow })).toEqual({
    'it/subnet': 'update',
    'it/nat[main]': 'create',
    'it/allow[ssh]': 'create',
  });
  expect(live(cloud, '/main-ssh')).toMatchObject({ allowed: [{ IPProtocol: 'tcp', ports: ['22'] }] });
  await edit({ cidr: '10.0.0.0/19' });
  expect([live(cloud, '/main-ssh'), live(cloud, '/routers/main')]).toEqual([undefined, undefined]);
  await destroy(cloud);
  expect(live(cloud, '/networks/main')).toBeUndefined();
});

it('postgres', async () => {
  const { cloud, edit } = await openModule('postgres', { ...SITE, network: '{{ steps.network.outputs.network }}' }, [
    NETWORK,
  ]);
  expect(live(cloud, '/instances/main')).toMatchObject({ ipAddresses: [{ type: 'PRIVATE' }] });
  expect(live(cloud, '-password')).toMatchObject({
    replication: { userManaged: { replicas: [{ location: SITE.region }] } },
  });
  const unprotected = (await planDestroy(cloud)).steps.filter(({ held }) => held === null);
  expect(unprotected.map(({ address }) => address)).toEqual(['network/subnet']);
  const flags = { log_connections: true, log_lock_waits: false, log_temp_files: 0, max_parallel_workers: 1 };
  const more = { disk_gb: 50, tier: 'db-c4a-highmem-2', rotation: 2, flags, deletion_protection: false };
  expect(await edit(more, { protect: false })).toEqual({
    'it/instance': 'update',
    'it/password': 'update',
    'it/user': 'update',
  });
  expect(live(cloud, '/instances/main')).toMatchObject({
    settings: { edition: 'ENTERPRISE_PLUS', databaseFlags: ['on', 'off', '0', '1'].map((value) => ({ value })) },
  });
  await destroy(cloud);
  expect([live(cloud, '/instances/main'), live(cloud, '-password')]).toEqual([undefined, undefined]);
});

it('run-service', async () => {
  const name = 'projects/acme-shop/secrets/stripe';
  const others = [
    {
      step: 'key',
      action: 'google.secretmanager.secrets.ensure',
      protect: false,
      input: { name, replication: { automatic: {} } },
    },
    {
      step: 'first',
      action: 'google.secretmanager.secrets.versions.ensure',
      input: { secret: name, generate: { length: 32 } },
    },
  ];
  const env = { WORKERS: 4, SOURCE: '{{ steps.first.resource.version }}' };
  const { cloud, edit } = await openModule('run-service', { ...SITE, image: 'shop:1', env }, others);
  const isOpen = () => JSON.stringify(live(cloud, '/services/app')).includes('"invokerIamDisabled":true');
  expect(isOpen()).toBe(false);
  await edit({ access: 'internal' });
  expect([isOpen(), live(cloud, '/services/app')]).toMatchObject([false, { ingress: 'INGRESS_TRAFFIC_INTERNAL_ONLY' }]);
  await edit({ image: 'shop:2', access: 'public', env_from: { STRIPE: 'stripe' }, roles: ['roles/pubsub.publisher'] });
  expect(isOpen()).toBe(true);
  await edit({ image: 'shop:3', deployed_elsewhere: true, cpu: 4, invokers: [TEAM] });
  expect(isOpen()).toBe(false);
  expect(live(cloud, '/services/app')).toMatchObject({
    template: { containers: [{ image: 'shop:2', env: [{ value: '4' }, { value: '1' }] }] },
  });
  await destroy(cloud);
  expect(live(cloud, '/services/app')).toBeUndefined();
});

it('https-load-balancer', async () => {
  const app = { step: 'app', use: 'infra/run-service', with: { ...SITE, image: 'shop:1', access: 'load-balancer' } };
  const inputs = { ...SITE, service: '{{ steps.app.outputs.name }}', domain: 'acme.example', create_dns_zone: true };
  const { cloud, edit } = await openModule('https-load-balancer', inputs, [app]);
  expect(await edit({ aliases: ['www.acme.example', 'not-acme.example'] })).toEqual({
    'it/certificates[not-acme.example]': 'create',
    'it/certificates[www.acme.example]': 'create',
    'it/https_proxy': 'update',
    'it/records[www.acme.example]': 'create',
  });
  await destroy(cloud);
  expect(live(cloud, '/web')).toBeUndefined();
});

it('gke-cluster', async () => {
  const { cloud, edit } = await openModule('gke-cluster', SITE, [NETWORK]);
  expect(live(cloud, '/clusters/main')).toMatchObject({ privateClusterConfig: { enablePrivateNodes: true } });
  const pools = [
    { name: 'workers', max_nodes: 5, machine_type: 'e2-standard-4' },
    { name: 'batch', min_nodes: 0, spot: true },
  ];
  expect(await edit({ pools, authorized_networks: ['192.0.2.0/24'] }, { protect: false })).toEqual({
    'it/cluster': 'update',
    'it/pools[workers]': 'update',
    'it/pools[batch]': 'create',
  });
  await destroy(cloud);
  expect(live(cloud, '/clusters/main')).toBeUndefined();
});

it('yandex-machine', async () => {
  const cloud = await openYcCloudInside();
  const write = (more: object, keys = {}, step = 'it') => {
    const workflow = [
      {
        step,
        use: 'infra/yandex-machine',
        with: { name: 'web', ssh_public_keys: [KEY], public: true, cores: 4, ...more },
        ...keys,
      },
    ];
    const rest = `workflow: ${JSON.stringify(workflow)}\noutputs: { ip: "{{ steps.${step}.outputs.address }}" }\n`;
    cloud.gateway((text) => text.slice(0, text.indexOf('workflow:')).replace('noetl.io/v2', 'infra/v1') + rest);
  };
  const edit = (...changes: Parameters<typeof write>) => {
    write(...changes);
    return change(cloud);
  };
  await edit({});
  expect(cloud.counts).toEqual(ONE_EACH);
  expect((await cloud.run(['output', 'playbook.yaml', 'ip'])).stdout).toMatch(/^[\d.]+\n$/);
  expect(stepAt(await planDestroy(cloud), 'it/disk').held).not.toBeNull();
  // A whole core needs at least 1 GiB.
  expect(stepAt((await cloud.plan()).plan, 'it/machine').input).toMatchObject({ cores: 4, memory_gib: 4 });
  write({}, {}, 'site');
  const renamed = await cloud.plan('--prune');
  expect(renamed.stdout).toContain('beside `use`');
  expect(renamed.plan.steps.filter(({ change, held }) => change === 'delete' && held === null)).toEqual([]);
  expect(await edit({}, { logical_id: 'it' }, 'site')).toEqual({});
  write({ public: false });
  expect(outcomes(await cloud.converge('--prune'))).toMatchObject({ 'it/machine': 'changed' });
  expect(cloud.counts).toEqual({ ...ONE_EACH, address: 0 });
  expect(await edit({})).toEqual({ 'it/address[public]': 'create', 'it/machine': 'update' });
  const allow = [{ from: '192.0.2.0/24', ports: [22, 443] }];
  expect(await edit({ disk_gib: 30, allow, protect_disk: false }, { protect: false })).toEqual({
    'it/disk': 'update',
    'it/firewall': 'update',
  });
  await destroy(cloud);
  expect(cloud.counts).toEqual(EMPTY);
});
