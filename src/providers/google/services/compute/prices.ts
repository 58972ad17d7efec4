import type { BilledResource, Formula, Links } from '../../../../core/prices/catalogue.ts';
import {
  type Assume,
  autoscaledSize,
  type Fields,
  inPlace,
  members,
  type Part,
  part,
  parts,
  type Units,
  unlisted,
} from '../../../../core/prices/formula.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { defaultDiskType, diskParts, hardwareParts, LOCAL_SSD_GIB, licenceUnits } from './machine-prices.ts';

const GIB = 2 ** 30;
const DISKS = 'compute.disks';
const GROUPS = 'compute.instanceGroupManagers';
const NOT_RUNNING = ['STOPPING', 'STOPPED', 'TERMINATED', 'SUSPENDING', 'SUSPENDED'];

export const formulas: Readonly<Record<string, Formula>> = {
  'compute.instances': (machine) => machineParts(machine, machine.fields),
  [DISKS]: (disk) => ownDiskParts('disk', disk),
  'compute.snapshots': ({ fields }) =>
    storedParts(fields, `${fields.text('snapshotType').toLowerCase() || 'standard'} snapshot`, 'storageBytes'),
  'compute.images': ({ fields }) => storedParts(fields, 'image', 'archiveSizeBytes'),
  'compute.machineImages': ({ fields }) => storedParts(fields, 'machine image', 'totalStorageBytes'),
  'compute.addresses': addressParts,
  'compute.vpnTunnels': () => part('tunnel', () => ({ 'vpn tunnel': 1 })),
  [GROUPS]: groupParts,
  'compute.autoscalers': autoscalerParts,
};

const isLocalSsd = (disk: Fields) => disk.text('type') === 'SCRATCH';

const isSpot = (fields: Fields) =>
  fields.isOn('scheduling.preemptible') || !['', 'STANDARD'].includes(fields.text('scheduling.provisioningModel'));

const externalAddresses: Links = (fields) =>
  fields.list('networkInterfaces').flatMap((nic) => nic.list('accessConfigs').map((one) => one.link('natIP')));

/** `fields` are those of a machine, or the properties of a template. */
function machineParts(holder: BilledResource, fields: Fields): readonly Part[] {
  const disks = parts('disks', () =>
    // Such a machine gets its disks from a template or a machine image.
    fields.has('disks')
      ? fields.list('disks').flatMap((disk, position) => attachedDiskParts(holder, fields, disk, position))
      : part('disks', () => unlisted()),
  );
  const status = fields.text('status');
  if (NOT_RUNNING.includes(status))
    return [
      ...part('machine type', () => ({})),
      ...part('suspended memory', () => status.startsWith('SUSPEND') && unlisted()),
      ...disks,
    ];
  const hardware = hardwareParts({
    type: () => fields.id('machineType'),
    isSpot: () => isSpot(fields),
    gpus: () => fields.list('guestAccelerators'),
    localSsdGib: () =>
      fields
        .list('disks')
        .filter(isLocalSsd)
        .reduce((sum, disk) => sum + disk.number('diskSizeGb', LOCAL_SSD_GIB), 0),
  });
  const addresses = part('external address', () => {
    const { length } = externalAddresses(fields).filter((ip) => !holder.isPricedApart('compute.addresses', ip));
    // With a price, a spot machine's cheaper address would pass for the whole saving.
    return length > 0 && (isSpot(fields) ? unlisted(length) : { 'used address': length });
  });
  return [...hardware, ...part('licence', () => licencesOf(holder, fields)), ...disks, ...addresses];
}

/** Google does not return how a disk was made, and no update changes that. */
function initializeParamsOf({ declared }: BilledResource, disk: Fields, position: number): Fields {
  const all = disk.has('source') ? declared.list('disks') : [];
  const named = all.find((one) => one.has('deviceName') && one.link('deviceName') === disk.link('deviceName'));
  const unnamed = all[position]?.has('deviceName') ? undefined : all[position];
  return (named ?? unnamed ?? disk).at('initializeParams');
}

function licencesOf(holder: BilledResource, fields: Fields): Units {
  const [boot] = fields.list('disks');
  if (boot === undefined) return {};
  const own = holder.linked(DISKS, boot.link('source'))?.fields;
  const sources = [boot, ...(own ? [own] : []), initializeParamsOf(holder, boot, 0)];
  const licences = sources.flatMap((one) => one.list('licenses')).map((one) => one.text());
  const links = licences.length > 0 ? licences : sources.map((one) => one.text('sourceImage'));
  const share = fields.number('advancedMachineFeatures.threadsPerCore', 2) === 1 ? 0.5 : 1;
  return Object.assign({}, ...links.map((link) => licenceUnits(link, () => fields.id('machineType'), share)));
}

function attachedDiskParts(holder: BilledResource, machine: Fields, disk: Fields, position: number): readonly Part[] {
  const name = position === 0 ? 'boot disk' : `disk ${position + 1}`;
  return parts(name, (assume) => {
    const source = disk.link('source');
    if (isLocalSsd(disk) || holder.isPricedApart(DISKS, source)) return [];
    const read = holder.linked(DISKS, source);
    if (read !== undefined) return ownDiskParts(name, read);
    const settings = initializeParamsOf(holder, disk, position);
    if (!settings.has('')) {
      // Attaching a disk that exists costs nothing more.
      const isOwn = holder.change !== 'create' && (disk.isOn('autoDelete') || holder.change === 'none');
      return part(name, () => isOwn && unlisted(disk.link('diskSizeGb')));
    }
    if (holder.change === 'delete' && !disk.isOn('autoDelete')) assume(null, `that you also delete its ${name}`);
    const usual = () => defaultDiskType(machine.id('machineType'), 'pd-standard');
    const type = settings.id('diskType') || usual();
    const liveGib = disk.number('diskSizeGb', 0);
    // After an update that grows the disk, only its parameters have the new size.
    const grownGib = holder.change === 'update' ? disk.at('initializeParams').number('diskSizeGb', 0) : 0;
    const gib = Math.max(liveGib, grownGib) || sizeOf(settings, 'diskSizeGb', assume);
    return diskParts(name, { type, gib, settings, isRegional: settings.list('replicaZones').length > 0 });
  });
}

function ownDiskParts(name: string, { name: fullName, fields }: BilledResource): readonly Part[] {
  return parts(name, (assume) => {
    const [type, gib] = [fields.id('type') || 'pd-standard', sizeOf(fields, 'sizeGb', assume)];
    return diskParts(name, { type, gib, settings: fields, isRegional: fullName.includes('/regions/') });
  });
}

const IMAGE_SIZES = [
  [/\bwindows(-sql)?-cloud\//, 50],
  [/\b(rhel|centos|rocky-linux)-cloud\//, 20],
  [/\b(debian|ubuntu-os|cos|suse)-cloud\//, 10],
] as const;

/** A disk without a size is as large as its image. */
function sizeOf(disk: Fields, field: string, assume: Assume): number {
  const usual = disk.has(field) ? undefined : IMAGE_SIZES.find(([image]) => image.test(disk.text('sourceImage')))?.[1];
  return usual === undefined ? disk.number(field) : assume(usual, `an image of ${usual} GB`);
}

function storedParts(fields: Fields, unit: string, bytes: string): readonly Part[] {
  const location = fields.list('storageLocations')[0]?.text().toLowerCase() ?? '';
  return inPlace(
    location === 'eu' ? 'europe' : location,
    part('storage', () => ({ [unit]: fields.number(bytes) / GIB })),
  );
}

const ruleAddress: Links = (fields) => [fields.link('IPAddress')];
const natAddresses: Links = (fields) =>
  [fields, ...fields.list('nats')].flatMap((nat) => nat.list('natIps').map((one) => one.link()));

/** An idle address costs twice as much as a used one, and a forwarding rule's is free. */
function addressParts(address: BilledResource): readonly Part[] {
  const { fields, name } = address;
  if (fields.text('addressType') === 'INTERNAL' || fields.text('ipVersion') === 'IPV6') return [];
  const isOfRule =
    fields.list('users').some((user) => user.text().includes('/forwardingRules/')) ||
    address.users('compute.forwardingRules', ruleAddress).length > 0;
  if (isOfRule) return [];
  const isUsed =
    fields.text('status') === 'IN_USE' ||
    address.users('compute.instances', externalAddresses).length > 0 ||
    ['compute.routers', 'compute.routers.nats'].some((kind) => address.users(kind, natAddresses).length > 0);
  const idle = (assume: Assume) => (fields.has('status') ? 'idle address' : assume('idle address', 'that it is idle'));
  const counted = part('address', (assume) => ({ [isUsed ? 'used address' : idle(assume)]: 1 }));
  // The catalogue has no SKU for a global address, and Iowa's is the one without a place in its name.
  return name.includes('/global/') ? inPlace('us-central1', counted) : counted;
}

const scaledGroup: Links = (fields) => [fields.link('target')];

/** A regional group's size is its total. */
function groupParts(group: BilledResource): readonly Part[] {
  const { fields, changes } = group;
  return parts('machines', (assume) => {
    const size = groupSize(group, assume);
    // A live group repeats its template in `versions`, and a change moves only the declared form.
    const versions = changes('instanceTemplate') && !changes('versions') ? [] : fields.list('versions');
    const link = (
      versions.find((one) => !one.has('targetSize.fixed') && !one.has('targetSize.percent')) ?? fields
    ).link('instanceTemplate');
    const template = group.linked('compute.instanceTemplates', link);
    if (template === undefined) return part('machines', () => unlisted(size, lastId(link)));
    if (versions.length > 1) assume(null, 'the main template for all machines');
    return members('machines', size, machineParts({ ...template, change: 'create' }, template.fields.at('properties')));
  });
}

function groupSize(group: BilledResource, assume: Assume): number | null {
  const { fields, change } = group;
  const policy = group.users('compute.autoscalers', scaledGroup)[0]?.fields.at('autoscalingPolicy');
  if (policy && policy.text('mode') !== 'OFF') {
    // A step's `targetSize` is only the size at the start.
    const live = fields.has('status') ? fields.number('targetSize', 0) : 0;
    return autoscaledSize({ change, noun: 'machine', least: policy.number('minNumReplicas', 1), live }, assume);
  }
  const size = fields.number('targetSize', 0);
  if (policy !== undefined || !fields.has('status.autoscaler')) return size;
  return size === 0 ? null : assume(size, `its present size of ${size}`);
}

/** An autoscaler is free, but it resizes its group. It carries that price if the report does not price the group. */
function autoscalerParts({ fields, linked, change }: BilledResource): readonly Part[] {
  const group = linked(GROUPS, fields.link('target'));
  if (group?.change || change === 'delete' || change === 'none') return [];
  if (group !== undefined && change === 'update') return groupParts(group);
  return part('machines', () => unlisted(fields.link('autoscalingPolicy.minNumReplicas')));
}
