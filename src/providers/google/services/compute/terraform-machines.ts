import { lastId } from '../../../../core/text/last-part.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  mapMembers,
  objectOf,
  omit,
  textAt,
} from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import {
  type Attribute,
  type Block,
  blockOf,
  isBlock,
  isEmpty,
  itemsOf,
  mapBlocks,
  WHY,
  Withheld,
} from '../../definition/terraform-attributes.ts';
import { answered } from '../../definition/terraform-live-reads.ts';
import { type LiveRead, type TypeRule, withoutUsual } from '../../definition/terraform-rules.ts';
import { encodeName, relativeName } from '../../tables/names.ts';

const SHARED_NAMES = {
  kms_key_self_link: 'kmsKeyName',
  'guest_accelerator.count': 'acceleratorCount',
  'guest_accelerator.type': 'acceleratorType',
  'reservation_affinity.type': 'consumeReservationType',
};

const SHARED_SHAPES: NonNullable<TypeRule['reshape']> = {
  network_interface: ({ name: _name, subnetwork_project: project = null, ...nic }) => ({
    ...nic,
    ...(!String(nic['subnetwork']).includes('/') && { subnetwork_home: project }),
  }),
  access_config: (config) => ({ ...config, type: 'ONE_TO_ONE_NAT' }),
  ipv6_access_config: (config) => ({ ...config, type: 'DIRECT_IPV6' }),
  reservation_affinity: ({ specific_reservation: specific = null, ...affinity }) =>
    specific instanceof Withheld ? { ...affinity, values: specific } : { ...affinity, ...blockOf(specific) },
  service_account: (account) => ({ ...account, scopes: itemsOf(account['scopes']).map(fullScope) }),
};

export const MACHINE: TypeRule = {
  kind: 'compute.instances',
  rename: {
    ...SHARED_NAMES,
    desired_status: 'status',
    image: 'sourceImage',
    snapshot: 'sourceSnapshot',
    'initialize_params.size': 'diskSizeGb',
    'initialize_params.type': 'diskType',
    disk_encryption_key_raw: 'diskEncryptionKey.rawKey',
    disk_encryption_key_rsa: 'diskEncryptionKey.rsaEncryptedKey',
    disk_encryption_service_account: 'diskEncryptionKey.kmsKeyServiceAccount',
    'disks.kms_key_self_link': 'diskEncryptionKey.kmsKeyName',
    'disks.size': 'initializeParams.diskSizeGb',
    metadata: 'metadata.items',
    tags: 'tags.items',
    no_metadata: 'metadata',
    no_tags: 'tags',
  },
  reshape: {
    ...SHARED_SHAPES,
    '': (machine) => withMetadataItems(withDisks(machine)),
    disks: ({ disk_encryption_key_sha256: _sum, ...disk }) => withFeatures(disk),
  },
  implied: ['network_interface.subnetwork_project'],
  replacesOn: { metadata_startup_script: 'metadata.items[startup-script]' },
  ownInput: (input, instances, own) => withoutEphemeralAddresses(withOneBootSource(input, instances), instances, own),
  explained: {
    keys: {
      'boot_disk.initialize_params.size': 'input.disks.initializeParams.diskSizeGb',
      'boot_disk.initialize_params.type': 'input.disks.initializeParams.diskType',
    },
  },
};

const IN_PROPERTIES = {
  advanced_machine_features: 'advancedMachineFeatures',
  confidential_instance_config: 'confidentialInstanceConfig',
  disk: 'disks',
  guest_accelerator: 'guestAccelerators',
  network_interface: 'networkInterfaces',
  network_performance_config: 'networkPerformanceConfig',
  reservation_affinity: 'reservationAffinity',
  scheduling: 'scheduling',
  service_account: 'serviceAccounts',
  shielded_instance_config: 'shieldedInstanceConfig',
};

const IN_INITIAL_PARAMS = {
  disk_name: 'diskName',
  disk_size_gb: 'diskSizeGb',
  disk_type: 'diskType',
  architecture: 'architecture',
  labels: 'labels',
  provisioned_iops: 'provisionedIops',
  provisioned_throughput: 'provisionedThroughput',
  resource_manager_tags: 'resourceManagerTags',
  resource_policies: 'resourcePolicies',
  source_image: 'sourceImage',
  source_image_encryption_key: 'sourceImageEncryptionKey',
  source_snapshot: 'sourceSnapshot',
  source_snapshot_encryption_key: 'sourceSnapshotEncryptionKey',
  storage_pool: 'storagePool',
};

export const TEMPLATE: TypeRule = {
  rename: {
    ...SHARED_NAMES,
    ...mapMembers(IN_PROPERTIES, (field) => `properties.${field}`),
    ...Object.fromEntries(
      Object.entries(IN_INITIAL_PARAMS).map(([key, field]) => [`disk.${key}`, `initializeParams.${field}`]),
    ),
    name_prefix: 'name',
    'disk.size': 'diskSizeGb',
    no_metadata: 'properties.metadata',
    no_tags: 'properties.tags',
  },
  reshape: {
    ...SHARED_SHAPES,
    '': ({ region: _region, ...template }) => withMetadataItems(template),
    // An existing disk has no parameters for its create.
    disk: (disk) =>
      withFeatures(
        isEmpty(disk['source'])
          ? { ...disk, size: disk['disk_size_gb'] ?? null }
          : withoutUsual('disk_type', 'pd-standard')(disk),
      ),
  },
  implied: ['region', 'network_interface.subnetwork_project'],
};

/** Google has one list, which starts with the boot disk. */
function withDisks({ boot_disk: boot, scratch_disk: scratch, attached_disk: attached, ...machine }: Block): Block {
  const local = { type: 'SCRATCH', auto_delete: true, initialize_params: { type: 'local-ssd' } };
  const disks = [
    ...mapBlocks(boot, (disk) => ({ ...disk, boot: true })),
    ...mapBlocks(scratch, (disk) => ({ ...disk, ...local })),
    ...itemsOf(attached),
  ];
  return { ...machine, disks };
}

function withFeatures(disk: Block): Block {
  return { ...disk, guest_os_features: itemsOf(disk['guest_os_features']).map((type) => ({ type })) };
}

function withMetadataItems({ metadata = null, metadata_startup_script: script, ...machine }: Block): Block {
  if (metadata instanceof Withheld) return { ...machine, metadata };
  const all = { ...(isBlock(metadata) && metadata), ...(script && { 'startup-script': script }) };
  const items = Object.entries(all).map(([key, value]) => ({ key, value }));
  // Terraform owns these two lists even when they are empty.
  const empty = {
    ...(items.length === 0 && { no_metadata: [{}] }),
    ...(isEmpty(machine['tags']) && { no_tags: [{}] }),
  };
  return { ...machine, metadata: items, ...empty };
}

/** A state has each scope as a URL. A plan may have one of gcloud's aliases. */
function fullScope(scope: Attribute): Attribute {
  if (scope === 'cloud-platform') return `https://www.googleapis.com/auth/${scope}`;
  return typeof scope === 'string' && !scope.includes('/') ? new Withheld(WHY.short, 'is an alias') : scope;
}

/** A state has both the boot disk and its image. The machine makes that disk, unless the state has it as a resource. */
function withOneBootSource(machine: JsonObject, instances: readonly Instance[]): JsonObject {
  const disks = objectsIn(machine['disks']).map((disk) => {
    const [source, params] = [relativeName(textAt(disk, 'source')), objectOf(disk['initializeParams'])];
    if (source === '') return disk;
    const hasContent = 'sourceImage' in params || 'sourceSnapshot' in params;
    if (!hasContent || instances.some(({ values }) => values['id'] === source)) return omit(disk, ['initializeParams']);
    return { ...omit(disk, ['source']), initializeParams: { diskName: lastId(source), ...params } };
  });
  return disks.length === 0 ? machine : { ...machine, disks };
}

const EXTERNAL_ADDRESS = ['address', 'IPAddress', 'natIP', 'externalIpv6'];

/** Google refuses a create with an external address that it gave out itself, unless a resource reserves the address. */
export function withoutEphemeralAddresses(
  input: JsonObject,
  instances: readonly Instance[],
  own: Instance,
): JsonObject {
  const isInternal = [input['addressType'], input['loadBalancingScheme']].some((one) => /^INTERNAL/.test(String(one)));
  if (isInternal || !own.values['id']) return input;
  const isReserved = (address: Json) => instances.some((one) => one !== own && one.values['address'] === address);
  const isEphemeral = (key: string, value: Json) =>
    EXTERNAL_ADDRESS.includes(key) && /^[\da-f.:/]+$/.test(String(value)) && !isReserved(value);
  const strip = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(strip);
    if (!isJsonObject(value)) return value;
    const kept = Object.entries(value).filter(([key, member]) => !isEphemeral(key, member));
    return Object.fromEntries(kept.map(([key, member]) => [key, key === 'labels' ? member : strip(member)]));
  };
  return objectOf(strip(input));
}

/** The field of a disk that each of a machine's `initializeParams` sets. */
const INITIAL_PARAMS = {
  diskName: 'name',
  sourceImage: 'sourceImage',
  sourceSnapshot: 'sourceSnapshot',
  diskSizeGb: 'sizeGb',
  diskType: 'type',
  labels: 'labels',
  provisionedIops: 'provisionedIops',
  provisionedThroughput: 'provisionedThroughput',
  resourcePolicies: 'resourcePolicies',
};

export async function withDisksAsCreated(machine: JsonObject, read: LiveRead): Promise<JsonObject> {
  return { ...machine, disks: await Promise.all(objectsIn(machine['disks']).map((disk) => asCreated(disk, read))) };
}

/** A local SSD was made with its machine, and so was a boot disk that is no resource of the state. */
async function asCreated(attached: JsonObject, { name: machine, declared, reads }: LiveRead): Promise<JsonObject> {
  const zone = machine.replace(/\/instances\/[^/]+$/, '');
  if (attached['type'] === 'SCRATCH')
    return { ...attached, initializeParams: { diskType: `${zone}/diskTypes/local-ssd` } };
  const name = relativeName(textAt(attached, 'source'));
  if (attached['boot'] !== true || name === '' || declared.has(name)) return attached;
  const disk = await reads.get({
    service: 'compute.googleapis.com',
    method: 'GET',
    path: `compute/v1/${encodeName(name)}`,
  });
  if (disk.kind === 'failed' && disk.status === 404) return attached;
  const live = answered(disk);
  if (!('sourceImage' in live || 'sourceSnapshot' in live)) return attached;
  const given = Object.entries(INITIAL_PARAMS).flatMap(([key, field]) => (live[field] ? [[key, live[field]]] : []));
  return { ...omit(attached, ['source']), initializeParams: Object.fromEntries(given) };
}
