import { randomBytes } from 'node:crypto';
import { ClientFailure, FakeFailure, invalidField, notFound, precondition } from '../cli/failures.ts';
import { type Flags, parseProperties } from '../cli/flags.ts';
import type { AttachedDisk, Disk, NetworkInterface, Subnet } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { allocatePublic, inSubnet, isUsed } from './address.ts';
import type { Call } from './command.ts';
import type { ZonalBase } from './define.ts';
import { holders, newDisk } from './disk.ts';
import { imageById } from './image.ts';
import { byId, dependency } from './lookup.ts';

const DEVICE_NAME = /^[a-z][-_a-z0-9]{0,19}$/;
const MAX_GROUPS = 5;

const USE_DISK = ['disk-id', 'disk-name', 'device-name', 'auto-delete', 'mode'];
const NOT_EMULATED = ['snapshot-id', 'kms-key-id', 'image-name', 'image-family', 'block-size'];
const NEW_DISK = ['name', 'description', 'type', 'size', 'image-id', 'image-folder-id', 'device-name', 'auto-delete'];

export function bootDisk(call: Call, base: ZonalBase): AttachedDisk {
  const used = call.flags.text('use-boot-disk');
  const made = call.flags.text('create-boot-disk');
  if ((used === undefined) === (made === undefined))
    throw new ClientFailure('exactly one of create-boot-disk and use-boot-disk must be specified');
  return used === undefined ? createdDisk(call, base, made ?? '') : usedDisk(call, 'use-boot-disk', used, base.zoneId);
}

export function usedDisk(call: Call, flag: string, text: string, zoneId: string): AttachedDisk {
  const properties = parseProperties(flag, text, USE_DISK);
  const disk = dependency(call, 'disk', properties);
  if (disk.zoneId !== zoneId) throw invalidField('disk_id', `Disk ${disk.id} is in zone ${disk.zoneId}`);
  if (holders(call.world, disk.id).length > 0) throw precondition(`The disk ${disk.id} is being used`);
  return attach(disk, properties, 'no');
}

/** By default, a disk created with a machine is deleted with it. */
function createdDisk(call: Call, base: ZonalBase, text: string): AttachedDisk {
  const properties = parseProperties('create-boot-disk', text, [...NEW_DISK, ...NOT_EMULATED]);
  for (const name of NOT_EMULATED)
    if (properties.has(name)) throw new FakeFailure(`property ${name} of --create-boot-disk is not emulated`);
  const imageId = properties.text('image-id');
  const image = imageId === undefined ? undefined : imageById(call.world, imageId);
  const name = properties.text('name') ?? '';
  const description = properties.text('description') ?? '';
  const disk = newDisk({ ...base, name, description, labels: {} }, properties, image);
  call.world.put('disk', disk);
  return attach(disk, properties, 'yes');
}

function attach(disk: Disk, properties: Flags, defaultAutoDelete: 'yes' | 'no'): AttachedDisk {
  const written = properties.text('auto-delete') ?? defaultAutoDelete;
  // Yandex's documentation writes `yes`, and scripts write `true`.
  const autoDelete = ['yes', 'true', '1'].includes(written);
  if (!autoDelete && !['no', 'false', '0'].includes(written))
    throw new ClientFailure(`invalid value "${written}" of property "auto-delete"`);
  const deviceName = properties.text('device-name') ?? disk.id;
  if (!DEVICE_NAME.test(deviceName)) throw invalidField('device_name', 'Field does not match the pattern');
  const mode = properties.text('mode') === 'ro' ? 'READ_ONLY' : 'READ_WRITE';
  return { diskId: disk.id, deviceName, autoDelete, mode };
}

const ADDRESSES = ['address', 'ipv4-address', 'nat-ip-version', 'nat-address'];
const INTERFACE = ['subnet-id', 'subnet-name', 'security-group-ids', ...ADDRESSES];

export function networkInterface(call: Call, base: ZonalBase, text: string): NetworkInterface {
  const properties = parseProperties('network-interface', text, INTERFACE);
  const subnet = dependency(call, 'subnet', properties);
  if (subnet.zoneId !== base.zoneId) throw invalidField('subnet_id', `Subnet ${subnet.id} is in zone ${subnet.zoneId}`);
  const securityGroupIds = groups(call, properties.texts('security-group-ids'), subnet);
  return {
    macAddress: newMacAddress(),
    subnetId: subnet.id,
    address: inSubnet(call.world, subnet, properties.text('ipv4-address') ?? properties.text('address')),
    natAddress: publicAddress(call, base, properties),
    securityGroupIds,
  };
}

export function newMacAddress(): string {
  return `d0:0d:${[...randomBytes(4)].map((byte) => byte.toString(16).padStart(2, '0')).join(':')}`;
}

export function groups(call: Call, ids: readonly string[], subnet: Subnet): readonly string[] {
  if (ids.length > MAX_GROUPS) throw invalidField('security_group_ids', `Number of elements must be 0-${MAX_GROUPS}`);
  for (const id of ids) {
    const group = byId(call, 'security_group', id);
    if (group.networkId !== subnet.networkId)
      throw invalidField('security_group_ids', `Security group ${id} is not in network ${subnet.networkId}`);
  }
  return ids;
}

function publicAddress({ world }: Call, base: ZonalBase, properties: Flags): string {
  const version = properties.text('nat-ip-version');
  const asked = properties.text('nat-address');
  if (version === undefined && asked === undefined) return '';
  if (version !== 'ipv4') throw new ClientFailure(`unknown nat-ip-version "${version ?? ''}"`);
  return asked === undefined ? dynamicAddress(world, base) : reservedAddress(world, base, asked);
}

export function reservedAddress(world: World, { zoneId }: ZonalBase, asked: string): string {
  const address = world.all('address').find((each) => each.subnetId === '' && each.address === asked);
  if (address === undefined) throw notFound(`Address ${asked} not found`);
  if (address.zoneId !== zoneId) throw invalidField('nat_address', `Address ${asked} is in zone ${address.zoneId}`);
  if (isUsed(world, address)) throw precondition('Address in use');
  return asked;
}

/** Returns whether the interface had a dynamic address. */
export function releaseDynamic(world: World, { natAddress }: NetworkInterface): boolean {
  const dynamic = world.all('address').find(({ reserved, address }) => !reserved && address === natAddress);
  if (dynamic !== undefined) world.remove('address', dynamic.id);
  return dynamic !== undefined;
}

/** A dynamic address is listed like a reserved one, and released when its machine stops. */
export function dynamicAddress(world: World, { folderId, zoneId }: ZonalBase): string {
  const dynamic = {
    folderId,
    createdAt: world.now(),
    name: '',
    description: '',
    labels: {},
    ...allocatePublic(world, zoneId),
  };
  world.put('address', { ...dynamic, reserved: false, deletionProtection: false });
  return dynamic.address;
}

const VALUE_LIMIT = 256 * 1024;
const TOTAL_LIMIT = 512 * 1024;

/** `--metadata` and `--metadata-from-file` together; undefined when neither was given. */
export function metadataOf(call: Call): Record<string, string> | undefined {
  const inline = call.flags.map('metadata');
  const files = call.flags.map('metadata-from-file');
  if (inline === undefined && files === undefined) return undefined;
  const metadata = { ...inline };
  for (const [key, path] of Object.entries(files ?? {})) metadata[key] = readValue(call, path);
  const data = metadata['user-data'];
  if (data !== undefined) metadata['user-data'] = expand(data, call.host.env);
  const compose = metadata['docker-compose'];
  if (compose !== undefined) metadata['docker-compose'] = composeAsSent(call, compose);
  checkSize(metadata);
  return metadata;
}

export function composeItem(call: Call): Record<string, string> {
  return { 'docker-compose': composeAsSent(call, readValue(call, call.flags.text('docker-compose-file') ?? '')) };
}

function composeAsSent({ world, host }: Call, text: string): string {
  return world.state.knobs.expandsCompose ? expand(text, host.env) : text;
}

function readValue(call: Call, path: string): string {
  try {
    return call.host.readFile(path);
  } catch {
    throw new ClientFailure(`open ${path}: no such file or directory`);
  }
}

export function checkSize(metadata: Readonly<Record<string, string>>): void {
  let total = 0;
  for (const [key, value] of Object.entries(metadata)) {
    const size = Buffer.byteLength(value);
    if (size > VALUE_LIMIT) throw invalidField(`metadata.${key}`, `The value is longer than ${VALUE_LIMIT} bytes`);
    total += size + Buffer.byteLength(key);
  }
  if (total >= TOTAL_LIMIT) throw invalidField('metadata', `The total size must be less than ${TOTAL_LIMIT} bytes`);
}

/** Expands `$NAME`, `${NAME}` and `$1` like Go's `os.Expand`. Unset variables are empty, and `$$` gives `$`. */
function expand(text: string, env: Readonly<Record<string, string | undefined>>): string {
  return text.replace(/\$(?:\{([^{}]*)\}|([A-Za-z_]\w*|[*#$@!?\-0-9]))/g, (_all, braced?: string, plain?: string) => {
    const name = braced ?? plain ?? '';
    return name === '$' ? '$' : (env[name] ?? '');
  });
}
