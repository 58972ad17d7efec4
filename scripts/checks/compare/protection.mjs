// The scenarios that apply one sort of protection, and then try each way to delete, with each word of consent.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inFolder, PLAYBOOK, stagesOf } from './stages.mjs';

const PROJECT = 'projects/acme-data';
const ZONE = `${PROJECT}/zones/europe-west1-b`;
const RING = `${PROJECT}/locations/europe/keyRings/main`;
const zone_id = 'ru-central1-a';
const [KEPT, FREE] = [{ protect: true }, { protect: false }];

const google = (step, kind, input) => ({
  step,
  action: `google.${kind}.ensure`,
  auth: { type: 'bearer', token_env: 'INFRA_COMPARE_TOKEN' },
  input,
});
const yandex = (step, kind, input) => ({
  step,
  action: `yandex.${kind}.ensure`,
  auth: { type: 'yc_profile' },
  settings: { folder_id: 'b1gexamplefolder0001' },
  identity: { project: 'acme', owner: 'team' },
  input,
});
const project = google('project', 'cloudresourcemanager.projects', {
  project_id: 'acme-data',
  parent: 'organizations/123456789012',
});
const network = yandex('network', 'vpc.network', { name: 'main' });
const bootingFrom = (family) => [
  {
    boot: true,
    autoDelete: true,
    initializeParams: { sourceImage: `projects/debian-cloud/global/images/family/${family}` },
  },
];

/**
 * The steps of `base` always stay. Those of `data` are `store`, and its `contents` if it has any.
 * `guard` is the store's input for the cloud's own protection, and `immutable` has inputs that force a replacement.
 */
const SUBJECTS = {
  'google/sql': {
    base: [project],
    data: [
      google('store', 'sqladmin.instances', {
        name: `${PROJECT}/instances/main`,
        region: 'europe-west1',
        databaseVersion: 'POSTGRES_16',
        settings: { edition: 'ENTERPRISE', tier: 'db-custom-1-3840' },
      }),
      google('contents', 'sqladmin.instances.databases', { name: `${PROJECT}/instances/main/databases/orders` }),
    ],
    guard: { settings: { edition: 'ENTERPRISE', tier: 'db-custom-1-3840', deletionProtectionEnabled: true } },
    immutable: { store: { region: 'europe-west4' } },
  },
  'google/machine': {
    base: [
      project,
      google('network', 'compute.networks', { name: `${PROJECT}/global/networks/main`, autoCreateSubnetworks: true }),
    ],
    data: [
      google('store', 'compute.instances', {
        name: `${ZONE}/instances/web`,
        machineType: `${ZONE}/machineTypes/e2-small`,
        networkInterfaces: [{ network: `${PROJECT}/global/networks/main` }],
        disks: bootingFrom('debian-11'),
      }),
    ],
    guard: { deletionProtection: true },
    immutable: { store: { disks: bootingFrom('debian-12') } },
  },
  'google/key': {
    base: [project, google('ring', 'cloudkms.keyRings', { name: RING })],
    data: [
      google('store', 'cloudkms.keyRings.cryptoKeys', { name: `${RING}/cryptoKeys/data`, purpose: 'ENCRYPT_DECRYPT' }),
    ],
  },
  'yandex/postgresql': {
    base: [
      network,
      yandex('subnet', 'vpc.subnet', { name: 'db', zone_id, ipv4_cidr: '10.1.0.0/24', network_dependency: 'network' }),
    ],
    data: [
      yandex('store', 'postgresql.cluster', {
        name: 'main',
        network_dependency: 'network',
        hosts: [{ zone_id, subnet_dependency: 'subnet' }],
        version: 16,
        resource_preset_id: 's3-c2-m8',
        disk_size_gib: 10,
      }),
      yandex('user', 'postgresql.user', { name: 'app', cluster_dependency: 'store' }),
      yandex('contents', 'postgresql.database', {
        name: 'orders',
        cluster_dependency: 'store',
        owner: 'app',
        lc_collate: 'C',
      }),
    ],
    guard: { deletion_protection: true },
    immutable: { contents: { lc_collate: 'en_US.UTF-8' } },
  },
  'yandex/disk': {
    base: [network],
    data: [yandex('store', 'compute.disk', { name: 'data', zone_id, size_gib: 10, blank: true, type: 'network-ssd' })],
    immutable: { store: { type: 'network-hdd' } },
  },
  'yandex/key': { base: [network], data: [yandex('store', 'kms.key', { name: 'data' })] },
};

export function protectionScenarios() {
  return Object.entries(SUBJECTS).flatMap(([name, subject]) =>
    Object.entries(protectionsOf(subject)).map(([protection, keys]) => ({
      name: `protection/${name}/${protection}`,
      run: (build) => inFolder((folder) => tryToDelete(build(folder), folder, subject, keys)),
    })),
  );
}

/** The keys that the first apply has, by step. */
function protectionsOf({ data, guard }) {
  const guarded = { input: guard };
  return {
    default: {},
    true: { store: KEPT },
    false: { store: FREE, contents: FREE },
    ...(guard && { cloud: { store: guarded } }),
    ...(data.some(isContents) && {
      'true-inside': { store: FREE, contents: KEPT },
      'false-inside-cloud': { store: guarded, contents: FREE },
    }),
  };
}

async function tryToDelete(infra, folder, { base, data, immutable = {} }, keys) {
  const { record, look, carryOut } = stagesOf(infra, ['--emulator']);
  const declare = (steps, top) => writeFileSync(join(folder, PLAYBOOK), playbookOf([...base, ...steps], top));
  const review = (stage, command, steps, top) => {
    declare(steps, top);
    return look(stage, ...command.split(' '));
  };
  const applied = withKeys(data, keys);
  declare(applied);
  await carryOut('create', 'apply');
  // Two builds that both create nothing would agree.
  if (record.create?.exit !== 0) throw new Error(`The create failed: ${Object.values(record).at(-1).printed.human}`);

  const unworded = applied.map(({ protect: _, ...step }) => step);
  await review('without protect', 'plan', unworded);
  const stores = record['without protect'].output.steps.filter(({ address }) =>
    ['store', 'contents'].includes(address),
  );
  const entries = { unprotect: stores.map(({ urn }) => urn) };
  await review('destroy', 'destroy', unworded);
  await review('destroy with entries', 'destroy', applied, entries);
  await review('destroy with false in defaults', 'destroy', unworded, { defaults: FREE });
  await review('prune', 'plan --prune', []);
  await review('delete step', 'plan --prune', [deleteStepOf(data[0])]);
  if (data.some(isContents)) {
    const parents = applied.filter((step) => !isContents(step));
    await review('prune of contents', 'plan --prune', parents);
    await review('prune of contents with entries', 'plan --prune', parents, entries);
  }
  for (const [name, input] of Object.entries(immutable)) {
    const replacing = withKeys(unworded, { [name]: { input, replace: true } });
    await review('replacement', 'plan', replacing);
    await review('replacement with entries and defaults', 'plan', replacing, { ...entries, defaults: FREE });
    declare(withKeys(replacing, { [name]: FREE }));
    await carryOut('replacement with false', 'apply');
  }
  declare([], entries);
  await carryOut('prune with entries', 'apply', '--prune');
  await look('spent entries', 'plan');
  return record;
}

function isContents({ step }) {
  return step === 'contents';
}

function withKeys(steps, keys) {
  return steps.map((one) => ({ ...one, ...keys[one.step], input: { ...one.input, ...keys[one.step]?.input } }));
}

/** On Yandex, the step's name finds the resource. */
function deleteStepOf({ action, input, ...step }) {
  const named = action.startsWith('google.') && { input: { name: input.name } };
  return { ...step, action: action.replace(/ensure$/, 'delete'), ...named };
}

function playbookOf(workflow, top = {}) {
  const defaults = { stack: 'data', reconcile: 'enforce', ...top.defaults };
  return JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'data' }, ...top, defaults, workflow }, null, 2);
}
