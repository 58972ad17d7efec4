import { objectAt } from '../../json.ts';
import { ClientFailure, invalidField, notFound, precondition } from '../cli/failures.ts';
import { type Flags, lacking } from '../cli/flags.ts';
import { int64 } from '../cli/output.ts';
import type { Image } from '../options.ts';
import { checkZone, newZonalId } from '../world/ids.ts';
import { storedOf } from '../world/services.ts';
import type { Disk } from '../world/state.ts';
import type { World } from '../world/world.ts';
import type { Call } from './command.ts';
import { commandsOf, labelEdits, type ZonalBase } from './define.ts';
import { sourceImage } from './image.ts';

const GIB = 2 ** 30;
const SMALLEST = 4_194_304;
const LARGEST = 28_587_302_322_176;
const UNITS: Readonly<Record<string, number>> = { K: 2 ** 10, M: 2 ** 20, G: GIB, T: 2 ** 40 };
/** The cloud adds types. One that is named like the others is taken, so that it can be rehearsed. */
const TYPE = /^network(-[a-z\d]+)+$/;
const STEPPED_TYPES = ['network-ssd-nonreplicated', 'network-ssd-io-m3'];

export const diskCommands = commandsOf({
  kind: 'disk',
  columns: ['id', 'name', 'size', 'zone_id', 'status', 'instance_ids', 'description'],
  seconds: { create: 9, update: 5, delete: 4 },
  // A disk has no transitional status during an update.
  lagStatus: { update: 'READY' },
  edits: labelEdits('disk'),
  createFlags: {
    zone: 'string',
    type: 'string',
    size: 'string',
    'block-size': 'string',
    'source-image-id': 'string',
    'source-image-name': 'string',
    'source-image-family': 'string',
    'source-image-folder-id': 'string',
    'source-snapshot-id': 'string',
    'kms-key-id': 'string',
    ...lacking('source-snapshot-name', 'disk-placement-group-id', 'disk-placement-group-name'),
    ...lacking('kms-key-name', 'hardware-generation-id', 'hardware-features'),
  },
  required: ['zone'],
  updateFlags: { size: 'string' },
  view: ({ world }, disk) => ({
    type_id: disk.typeId,
    zone_id: disk.zoneId,
    size: int64(disk.size),
    block_size: int64(disk.blockSize),
    product_ids: disk.sourceImageId === '' ? [] : [`f2e${disk.sourceImageId.slice(3)}`],
    status: statusOf(world, disk),
    source_image_id: disk.sourceImageId,
    source_snapshot_id: disk.sourceSnapshotId,
    instance_ids: holders(world, disk.id),
    disk_placement_policy: {},
    kms_key: disk.kmsKey,
    hardware_generation: { legacy_features: { pci_topology: 'PCI_TOPOLOGY_V1' } },
  }),
  create: (call, base) => ({
    ...newDisk({ ...base, zoneId: call.flags.text('zone') ?? '' }, call.flags, sourceImage(call)),
    kmsKey: encryptionKey(call),
  }),
  update({ flags }, disk) {
    const text = flags.text('size');
    if (text === undefined) return;
    const size = parseBytes(text);
    // The API refuses this. Its exact wording is unknown.
    if (size < disk.size) throw invalidField('size', 'Disk size can not be decreased');
    checkDisk(disk.typeId, size, undefined);
    disk.size = size;
  },
  beforeDelete(world, disk) {
    if (holders(world, disk.id).length > 0) throw precondition(`The disk ${disk.id} is being used`);
    leaveSchedules(world, disk.id);
  },
});

function leaveSchedules({ state, knobs }: World, diskId: string): void {
  for (const { id, parts } of storedOf(state, 'compute snapshot-schedule')) {
    const { disks = [] } = parts;
    const others = disks.filter((disk) => disk['id'] !== diskId);
    if (others.length < disks.length && knobs.services?.holdsScheduledDisks)
      throw precondition(`The disk ${diskId} is used by ${id}`);
    parts['disks'] = others;
  }
}

/** Nothing keeps the key from being deleted later. */
function encryptionKey({ flags, world }: Call): Disk['kmsKey'] {
  const id = flags.text('kms-key-id');
  if (id === undefined) return undefined;
  const key = storedOf(world.state, 'kms symmetric-key').find((one) => one.id === id);
  if (key === undefined) throw notFound(`Symmetric key ${id} not found`);
  return { key_id: id, version_id: String(objectAt(key.row, 'primary_version')?.['id']) };
}

export function holders(world: World, diskId: string): readonly string[] {
  return world
    .all('instance')
    .filter(({ bootDisk, secondaryDisks }) => [bootDisk, ...secondaryDisks].some((disk) => disk.diskId === diskId))
    .map(({ id }) => id);
}

/** `flags` are those of `disk create`, or the properties of a machine's `--create-boot-disk`. */
export function newDisk(base: ZonalBase, flags: Flags, image: Image | undefined): Disk {
  const typeId = flags.text('type') ?? 'network-hdd';
  const size = parseBytes(flags.text('size') ?? '10');
  const blockSize = parseBytes(flags.text('block-size') ?? '4K');
  checkZone(base.zoneId);
  checkDisk(typeId, size, image);
  // The fake has no snapshots, and takes any id.
  const source = { sourceImageId: image?.id ?? '', sourceSnapshotId: flags.text('source-snapshot-id') };
  return { ...base, id: newZonalId('compute', base.zoneId), typeId, size, blockSize, ...source };
}

/** Takes `20`, `20G`, `20GB` or `512M`. */
export function parseBytes(text: string, what = 'size'): number {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([KMGT]?)B?$/i.exec(text) ?? [];
  if (amount === undefined) throw new ClientFailure(`invalid ${what} "${text}"`);
  return Number(amount) * (UNITS[unit.toUpperCase()] ?? GIB);
}

export function checkDiskStep(typeId: string, size: number): void {
  if (STEPPED_TYPES.includes(typeId) && size % (93 * GIB) !== 0)
    throw invalidField('size', 'Disk size must be a multiple of 93 GB');
}

function checkDisk(typeId: string, size: number, image: Image | undefined): void {
  if (!TYPE.test(typeId)) throw invalidField('type_id', `Disk type ${typeId} is not found`);
  if (size < SMALLEST || size > LARGEST)
    throw invalidField('size', `Value must be in the range ${SMALLEST}-${LARGEST}`);
  checkDiskStep(typeId, size);
  if (image !== undefined && size < image.minDiskGib * GIB)
    throw invalidField('size', `Disk size must be at least ${image.minDiskGib * GIB}`);
}

/** A disk keeps its own status during an update, so a lagging READY must not hide a failure. */
function statusOf(world: World, disk: Disk): string {
  const status = world.status(disk, 'READY');
  return status === 'READY' ? (disk.status ?? status) : status;
}
