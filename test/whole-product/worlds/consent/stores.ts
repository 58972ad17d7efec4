// The resources that hold data. Each is the step `blue`, and a database lies inside the step `parent`.
import { PROJECT, PROJECT_ID, REGION, ZONE } from '../../simulation/kinds/google-kind.ts';
import { google, type Step, yandex } from '../uses.ts';

export interface Store {
  /** Steps that stay as they are. */
  readonly ground?: readonly Step[];
  readonly parent?: Step;
  /** A step inside the parent that the store needs. */
  readonly owner?: Step;
  named(name: string): Step;
  /** The input that turns the cloud's own protection on: the parent's, if there is one. */
  readonly guard?: object;
  /** An edit of an immutable field. */
  readonly edit?: object;
}

const zone_id = 'ru-central1-a';
const SQL_SETTINGS = { edition: 'ENTERPRISE', tier: 'db-custom-1-3840' };
const EUROPE = `${PROJECT}/locations/europe`;

function bootingFrom(family: string) {
  const initializeParams = { sourceImage: `projects/debian-cloud/global/images/family/${family}` };
  return { disks: [{ boot: true, autoDelete: true, initializeParams }] };
}

export const STORES = {
  bucket: {
    named: (name) => ({
      step: name,
      action: 'google.storage.buckets.ensure',
      input: { name, project: PROJECT_ID, location: 'EU' },
    }),
    edit: { location: 'US' },
  },
  machine: {
    ground: [google('main', 'compute.networks', `${PROJECT}/global`, { autoCreateSubnetworks: true })],
    named: (name) =>
      google(name, 'compute.instances', `${PROJECT}/zones/${ZONE}`, {
        machineType: 'e2-small',
        networkInterfaces: [{ network: `${PROJECT}/global/networks/main` }],
        ...bootingFrom('debian-11'),
      }),
    guard: { deletionProtection: true },
    edit: bootingFrom('debian-12'),
  },
  database: {
    parent: google('parent', 'sqladmin.instances', PROJECT, {
      region: REGION,
      databaseVersion: 'POSTGRES_16',
      settings: SQL_SETTINGS,
    }),
    named: (name) => google(name, 'sqladmin.instances.databases', `${PROJECT}/instances/parent`),
    guard: { settings: { ...SQL_SETTINGS, deletionProtectionEnabled: true } },
  },
  key: {
    ground: [google('main', 'cloudkms.keyRings', EUROPE)],
    named: (name) =>
      google(name, 'cloudkms.keyRings.cryptoKeys', `${EUROPE}/keyRings/main`, { purpose: 'ENCRYPT_DECRYPT' }),
  },
  'yandex-secret': { named: (name) => yandex(name, 'lockbox.secret'), guard: { deletion_protection: true } },
  'yandex-disk': {
    named: (name) => yandex(name, 'compute.disk', { zone_id, size_gib: 10, blank: true, type: 'network-ssd' }),
    edit: { type: 'network-hdd' },
  },
  'yandex-database': {
    ground: [
      yandex('main', 'vpc.network'),
      yandex('subnet', 'vpc.subnet', { zone_id, ipv4_cidr: '10.1.0.0/24', network_dependency: 'main' }),
    ],
    parent: yandex('parent', 'postgresql.cluster', {
      network_dependency: 'main',
      hosts: [{ zone_id, subnet_dependency: 'subnet' }],
      version: 16,
      resource_preset_id: 's3-c2-m8',
      disk_size_gib: 10,
    }),
    owner: yandex('app', 'postgresql.user', { cluster_dependency: 'parent' }),
    named: (name) =>
      yandex(name, 'postgresql.database', { cluster_dependency: 'parent', owner: 'app', lc_collate: 'C' }),
    guard: { deletion_protection: true },
    edit: { lc_collate: 'en_US.UTF-8' },
  },
  'yandex-key': { named: (name) => yandex(name, 'kms.key') },
} satisfies Record<string, Store>;
