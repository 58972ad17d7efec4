import { expect, it } from 'vitest';
import { describeShipped, shippedModules } from '../../src/playbook/modules/describe.ts';
import { KEY } from '../providers/yandex/support/steps.ts';
import { expectExit } from '../support/cloud/google.ts';
import { google, type Step } from '../support/cloud/playbooks.ts';
import { bucket, ensure, findings, openEmptyShop, PROJECT } from '../support/scenes/policies.ts';

const YANDEX = {
  stack: 'shop',
  settings: { folder_id: 'b1g0000000000000000a' },
  identity: { project: 'shop', owner: 'ops' },
};

async function planned(steps: readonly Step[], defaults = {}) {
  const cloud = await openEmptyShop();
  cloud.write({ steps, defaults });
  return await cloud.plan('--offline', '--policy', 'infra/baseline');
}

const firewall = (step: string, input: object) => ensure(step, 'compute.firewalls', { network: 'default', ...input });
const tcp = (...ports: string[]) => ({ allowed: [{ IPProtocol: 'tcp', ports }] });
const sql = (step: string, settings: object, more = {}) =>
  ensure(step, 'sqladmin.instances', { settings: { tier: 'db-f1-micro', ...settings }, ...more });
const bind = (step: string, resource: string, role: string, member = 'allUsers') =>
  google(step, 'iam.bindings.ensure', { resource, role, member });
const policyRule = (step: string, priority: number, action: string) =>
  google(step, 'compute.firewallPolicies.rules.ensure', {
    policy: `projects/${PROJECT}/global/firewallPolicies/all`,
    priority,
    action,
    match: { srcIpRanges: ['0.0.0.0/0'], layer4Configs: [{ ipProtocol: 'tcp', ports: ['3389'] }] },
  });

it("finds each of its dangers in Google's kinds, and nothing else", async () => {
  const { plan } = await planned([
    bucket('private'),
    bucket('acl', { acl: [{ entity: 'allUsers', role: 'READER' }] }),
    bucket('predefined', {}, { options: { predefinedAcl: 'publicRead' } }),
    bind('readers', 'gs://acme-private', 'roles/storage.objectViewer'),
    bind(
      'invokers',
      `//run.googleapis.com/projects/${PROJECT}/locations/europe-west1/services/web`,
      'roles/run.invoker',
    ),
    bind('editor', `projects/${PROJECT}`, 'roles/editor', 'user:eve@acme.example'),
    google('dataset', 'bigquery.datasets.ensure', {
      name: `projects/${PROJECT}/datasets/d`,
      access: [{ role: 'READER', specialGroup: 'allAuthenticatedUsers' }],
    }),
    firewall('no_source', { name: 'a', ...tcp('22') }),
    firewall('range', { sourceRanges: ['::/0'], ...tcp('5000-6000') }),
    firewall('halves', { sourceRanges: ['0.0.0.0/1', '128.0.0.0/1'], ...tcp('22') }),
    firewall('web', { sourceRanges: ['0.0.0.0/0'], ...tcp('443') }),
    firewall('tagged', { sourceTags: ['bastion'], ...tcp('22') }),
    policyRule('rdp', 1, 'allow'),
    policyRule('denied', 2, 'deny'),
    sql('unsaved', {}),
    sql('replica', {}, { masterInstanceName: 'acme-unsaved' }),
    sql('open', {
      backupConfiguration: { enabled: true },
      ipConfiguration: { authorizedNetworks: [{ value: '0.0.0.0/0' }] },
    }),
    google('hmac', 'storage.hmacKeys.ensure', {
      parent: `projects/${PROJECT}`,
      serviceAccountEmail: `robot@${PROJECT}.iam.gserviceaccount.com`,
    }),
    google('key', 'iam.serviceAccounts.keys.ensure', {
      parent: `projects/${PROJECT}/serviceAccounts/robot@${PROJECT}.iam.gserviceaccount.com`,
      keyAlgorithm: 'KEY_ALG_RSA_2048',
    }),
  ]);
  expect(findings(plan).map((line) => line.replace(' VIOLATED', ''))).toEqual([
    'acl no-public-bucket',
    'dataset no-public-dataset',
    'editor no-basic-role',
    'halves no-open-ports',
    'hmac no-service-account-key',
    'key no-service-account-key',
    'no_source no-open-ports',
    'open no-public-sql',
    'predefined no-public-bucket',
    'range no-open-ports',
    'rdp no-open-ports',
    'readers no-public-bucket',
    'unsaved sql-backups',
  ]);
});

it("finds them in Yandex's kinds", async () => {
  const step = (name: string, kind: string, input: object): Step => ({
    step: name,
    action: `yandex.${kind}.ensure`,
    input,
  });
  const group = (name: string, rule: object) =>
    step(name, 'vpc.security_group', {
      name,
      network_dependency: 'net',
      rules: [{ direction: 'ingress', cidr: '0.0.0.0/0', ...rule }],
    });
  const withPolicy = (name: string, Effect: string, Principal: unknown) =>
    step(name, 'storage.bucket', { name, policy: { Statement: [{ Effect, Principal, Action: 's3:GetObject' }] } });
  const toAll = (name: string, role: string) =>
    step(name, 'iam.grant', { role, subject: 'system:allUsers', folder_id: YANDEX.settings.folder_id });
  const publicHost = (name: string, input: object) =>
    step(name, 'postgresql.cluster', {
      name,
      network_dependency: 'net',
      version: 16,
      resource_preset_id: 's2.micro',
      disk_size_gib: 10,
      hosts: [{ zone_id: 'ru-central1-a', subnet_id: 'e9b0000000000000000a', assign_public_ip: true }],
      ...input,
    });
  const placed = { zone_id: 'ru-central1-a', subnet_id: 'e9b0000000000000000a', cores: 2, memory_gib: 4 };
  const machine = (name: string, input: object) => [
    step(`${name}_boot`, 'compute.disk', {
      name,
      zone_id: placed.zone_id,
      size_gib: 20,
      image_family: 'ubuntu-2404-lts',
    }),
    step(name, 'compute.instance', {
      name,
      ...placed,
      boot_disk_dependency: `${name}_boot`,
      ssh_public_key: KEY,
      ...input,
    }),
  ];
  const nodes = (name: string, input: object) =>
    step(name, 'kubernetes.node_group', {
      name,
      ...placed,
      cluster_id: 'cat0000000000000000a',
      fixed_size: 1,
      ...input,
    });
  const { plan } = await planned(
    [
      step('net', 'vpc.network', { name: 'net' }),
      step('ip', 'vpc.address', { name: 'ip', zone_id: placed.zone_id }),
      ...machine('vm_dynamic', { nat: true }),
      ...machine('vm_reserved', { address_dependency: 'ip' }),
      ...machine('vm_listed', { nat: true, security_group_ids: ['enp0000000000000000a', 'enp0000000000000000b'] }),
      ...machine('vm_guarded', { nat: true, security_group_id: 'enp0000000000000000a' }),
      ...machine('vm_private', {}),
      nodes('workers', { nat: true }),
      nodes('inner', {}),
      group('ssh', { protocol: 'tcp', port: 22 }),
      group('any', { protocol: 'any' }),
      group('web', { protocol: 'tcp', port: 443 }),
      step('open', 'storage.bucket', { name: 'open', public_read: true }),
      step('closed', 'storage.bucket', { name: 'closed' }),
      step('acl', 'storage.bucket', { name: 'acl', acl: 'authenticated-read' }),
      step('private', 'storage.bucket', { name: 'private', acl: 'private' }),
      withPolicy('allowed', 'Allow', { CanonicalUser: ['*'] }),
      withPolicy('denied', 'Deny', '*'),
      withPolicy('named', 'Allow', { CanonicalUser: 'aje0000000000000000a' }),
      toAll('readers', 'storage.viewer'),
      toAll('invokers', 'functions.functionInvoker'),
      publicHost('bare', {}),
      publicHost('guarded', { security_group_ids: ['enp0000000000000000b'] }),
      step('robot', 'iam.service_account', { name: 'robot' }),
      step('secret', 'lockbox.secret', { name: 'secret' }),
      step('admin', 'iam.grant', { role: 'admin', service_account_dependency: 'robot', lockbox_dependency: 'secret' }),
      step('key', 'iam.access_key', { service_account_dependency: 'robot', lockbox_dependency: 'secret' }),
    ],
    YANDEX,
  );
  expect(findings(plan).map((line) => line.replace(' VIOLATED', ''))).toEqual([
    'acl no-public-bucket',
    'admin no-basic-role',
    'allowed no-public-bucket',
    'any no-open-ports',
    'bare no-public-sql',
    'key no-service-account-key',
    'open no-public-bucket',
    'readers no-public-bucket',
    'ssh no-open-ports',
    'vm_dynamic no-open-ports',
    'vm_reserved no-open-ports',
    'workers no-open-ports',
  ]);
});

const NETWORK = `projects/${PROJECT}/global/networks/main`;
const REQUIRED: Readonly<Record<string, unknown>> = {
  project: PROJECT,
  id: PROJECT,
  name: 'shop',
  region: 'europe-west1',
  parent: 'folders/123',
  billing_account: '0A1B2C-3D4E5F-6A7B8C',
  network: NETWORK,
  subnet: `projects/${PROJECT}/regions/europe-west1/subnetworks/main`,
  image: 'gcr.io/acme/shop:1',
  service: 'shop',
  domain: 'shop.acme.example',
  network_id: 'enp0000000000000000a',
  hosts: [{ zone_id: 'ru-central1-a', subnet_id: 'e9b0000000000000000a' }],
  ssh_public_keys: [`ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)} ops`],
};

it.each(shippedModules())('is passed by %s with its defaults', async (use) => {
  const inputs = describeShipped(use).inputs.filter(
    ({ name, required }) => required || /^(project|region)$/.test(name),
  );
  const given = Object.fromEntries(inputs.map(({ name }) => [name, REQUIRED[name]]));
  const result = await planned([{ step: 'one', use, with: given }], use.includes('yandex') ? YANDEX : {});
  expectExit(result, 0);
  expect(findings(result.plan).filter((line) => !line.includes(' deferred '))).toEqual([]);
});
