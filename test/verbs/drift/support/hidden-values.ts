// Steps that declare values which a report hides or sums up, such as variables and ACLs. The fixtures have few.
import { createHash } from 'node:crypto';
import { type Json, type JsonObject, objectOf } from '../../../../src/core/values/value.ts';
import type { FakeYcState } from '../../../../src/emulator/yc/world/state.ts';
import type { Case } from './any-adoption.ts';
import { editsAt, type FixtureCloud, type Owned } from './edits.ts';
import { placeOf } from './google.ts';
import { editOf } from './yandex.ts';

/** The playbook has the value of `main`. The two changes by hand have the others. */
type Author = 'main' | 'spare' | 'stranger';

const url = (who: Author) => `https://${who}.example/pay`;
const script = (who: Author) => `#!/bin/sh\ncurl ${url(who)}`;
const sshKey = (who: Author) => `ssh-ed25519 ${btoa(`\0\0\0\x0bssh-ed25519\0\0\0\x20${who.padEnd(32, 'x')}`)}`;
export const compose = (who: Author) => `services:\n  app:\n    image: cr.yandex/crpexample/app:${who}\n`;
const idOf = (who: Author) => `aje${who.padEnd(17, '0')}`;

const MAIN = url('main');
const IMAGE = 'us-docker.pkg.dev/cloudrun/container/hello';
const CONTAINERS = [{ image: IMAGE, env: [{ name: 'PAYMENTS', value: MAIN }], command: ['/bin/App'], args: [MAIN] }];

function step(name: string, kind: string, input: JsonObject, keys: JsonObject = {}): JsonObject {
  return { step: name, action: `${kind}.ensure`, ...keys, input: { name, ...input } };
}

export const GOOGLE_STEPS = [
  {
    step: 'project',
    use: 'infra/project',
    with: {
      project: 'acme-shop',
      parent: 'organizations/123456789012',
      billing_account: '0A1B2C-3D4E5F-6A7B8C',
      services: ['cloudscheduler', 'compute', 'run'],
    },
  },
  step('net', 'google.compute.networks', { autoCreateSubnetworks: true }),
  step(
    'web',
    'google.compute.instances',
    {
      zone: 'europe-west1-b',
      machineType: 'e2-small',
      networkInterfaces: [{ network: 'net' }],
      disks: [
        { boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } },
      ],
      metadata: {
        items: [
          { key: 'payments', value: MAIN },
          { key: 'ssh-keys', value: `ann:${sshKey('main')} ann` },
          { key: 'startup-script', value: script('main') },
        ],
      },
    },
    { replace_on: ['metadata.items[startup-script]', 'machineType'], protect: false, allow_restart: true },
  ),
  step('app', 'google.run.services', { template: { containers: CONTAINERS } }),
  step('batch', 'google.run.jobs', { template: { template: { containers: CONTAINERS } } }),
  step('nightly', 'google.cloudscheduler.jobs', {
    schedule: '0 1 * * *',
    httpTarget: { uri: MAIN, httpMethod: 'POST', headers: { 'X-Origin': MAIN }, body: btoa(MAIN) },
  }),
];

const zone_id = 'ru-central1-a';

export const YANDEX_STEPS = [
  step('net', 'yandex.vpc.network', {}),
  step('subnet', 'yandex.vpc.subnet', { zone_id, ipv4_cidr: '10.1.0.0/24', network_dependency: 'net' }),
  step('boot', 'yandex.compute.disk', { zone_id, size_gib: 10, image_id: 'fd8example0000000000' }),
  step(
    'web',
    'yandex.compute.instance',
    {
      zone_id,
      cores: 2,
      memory_gib: 2,
      subnet_dependency: 'subnet',
      boot_disk_dependency: 'boot',
      ssh_public_key: sshKey('main'),
      docker_compose_file: 'compose.yml',
      docker_compose_sha256: createHash('sha256').update(compose('main')).digest('hex'),
    },
    { replace_on: ['cores'], protect: false, allow_restart: true },
  ),
  step('app', 'yandex.serverless.container', {
    image: 'cr.yandex/crpexample/app:main',
    environment: { PAYMENTS: MAIN },
    command: ['/bin/App'],
    args: [MAIN],
  }),
  step('job', 'yandex.serverless.function', {
    runtime: 'nodejs22',
    entrypoint: 'index.run',
    package_bucket_name: 'code',
    package_object_name: 'job.zip',
    package_sha256: 'a'.repeat(64),
    environment: { PAYMENTS: MAIN },
  }),
  step('files', 'yandex.storage.bucket', { acl: 'private' }),
];

function ofContainer(path: string, who: Author): readonly JsonObject[] {
  return [
    { [`${path}.env.0.value`]: url(who) },
    { [`${path}.env.1`]: { name: 'PROXY', value: url(who) } },
    { [`${path}.command`]: [`/bin/${who}`] },
    { [`${path}.args`]: [url(who)] },
    // Only the variable changes twice.
    { [`${path}.image`]: `${IMAGE}:2`, [`${path}.env.0.value`]: url(who) },
  ];
}

/** Each deploy has an id of its own. */
function deploy(who: Author, path: string, value: Json): JsonObject {
  return { 'deployments.LAST.id': idOf(who), [`deployments.LAST.${path}`]: value };
}

/** By the type of resource: the values of each case, at their paths in the emulator's record. */
const CHANGES: Readonly<Record<string, (who: Author) => readonly JsonObject[]>> = {
  'compute.instances': (who) => [
    { 'metadata.items.0.value': url(who) },
    { 'metadata.items.1.value': `ann:${sshKey(who)} ann` },
    { 'metadata.items.1.value': `ann:${sshKey('main')} ann\nbob:${sshKey(who)} bob` },
    { 'metadata.items.2.value': script(who) },
    { machineType: who === 'spare' ? 'e2-medium' : 'e2-micro' },
  ],
  'run.services': (who) => ofContainer('template.containers.0', who),
  'run.jobs': (who) => ofContainer('template.template.containers.0', who),
  'cloudscheduler.jobs': (who) => [{ 'httpTarget.headers.X-Origin': url(who) }, { 'httpTarget.body': btoa(url(who)) }],
  instance: (who) => [
    { 'metadata.docker-compose': compose(who) },
    { cores: who === 'spare' ? 4 : 8 },
    { 'metadata.ssh-keys': `ann:${sshKey(who)}` },
  ],
  serverless_container: (who) => [
    deploy(who, 'image.environment.PAYMENTS', url(who)),
    deploy(who, 'image.environment.PROXY', url(who)),
    deploy(who, 'image.command.command', [`/bin/${who}`]),
    deploy(who, 'image.args.args', [url(who)]),
  ],
  serverless_function: (who) => [deploy(who, 'environment.PAYMENTS', url(who)), deploy(who, 'description', '')],
  storage_bucket: (who) => {
    const reader = { grant_type: 'GRANT_TYPE_ACCOUNT', grantee_id: idOf(who), permission: 'PERMISSION_READ' };
    const everybody = { grant_type: 'GRANT_TYPE_ALL_USERS', permission: 'PERMISSION_READ' };
    return [{ 'acl.grants': [reader] }, { 'acl.grants': [reader, everybody] }];
  },
};

export function hiddenValues(fixture: FixtureCloud, owned: readonly Owned[]): readonly Case[] {
  const state = fixture.state();
  return owned.flatMap((one) => {
    const editsOf = (values: JsonObject = {}) =>
      one.urn.startsWith('yandex:')
        ? Object.entries(values).map((change) => editOf(one, change, state as unknown as FakeYcState))
        : editsAt(['resources', ...(placeOf(one.resource_id, objectOf(state['resources'])) ?? [])], values);
    const changesBy = CHANGES[one.resource_type] ?? (() => []);
    return changesBy('spare').map((values, at) => ({
      urn: one.urn,
      name: Object.keys(values).join(),
      first: editsOf(values),
      second: editsOf(changesBy('stranger')[at]),
    }));
  });
}
