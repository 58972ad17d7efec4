import { objectsAt } from '../../json.ts';
import { ClientFailure, invalid, precondition } from '../cli/failures.ts';
import { lacking, parseProperties } from '../cli/flags.ts';
import { message } from '../cli/output.ts';
import { ipv4, parseCidr, parseIpv4 } from '../world/cidr.ts';
import { checkZone, newZonalId } from '../world/ids.ts';
import { storedOf } from '../world/services.ts';
import type { Address, Subnet } from '../world/state.ts';
import type { World } from '../world/world.ts';
import type { Call } from './command.ts';
import { commandsOf } from './define.ts';
import { byId } from './lookup.ts';

export const addressCommands = commandsOf({
  kind: 'address',
  columns: ['id', 'name', 'address', 'reserved', 'used'],
  createFlags: {
    'external-ipv4': 'string',
    'internal-ipv4': 'string',
    'deletion-protection': 'bool',
    'dns-record': 'missing',
  },
  updateFlags: { reserved: 'bool', 'deletion-protection': 'bool', ...lacking('clear-dns-records', 'dns-record') },
  view: ({ world }, address) => ({
    ...(address.subnetId === ''
      ? { external_ipv4_address: { address: address.address, zone_id: address.zoneId, requirements: {} } }
      : { internal_ipv4_address: message({ address: address.address, subnet_id: address.subnetId }) }),
    reserved: address.reserved,
    used: isUsed(world, address) && !(world.knobs.stoppedAddressIsUnused && isOfStopped(world, address)),
    type: address.subnetId === '' ? 'EXTERNAL' : 'INTERNAL',
    ip_version: 'IPV4',
    deletion_protection: address.deletionProtection,
  }),
  create(call, base) {
    const outside = call.flags.text('external-ipv4');
    const inside = call.flags.text('internal-ipv4');
    if ((outside === undefined) === (inside === undefined))
      throw new ClientFailure('exactly one of external-ipv4 and internal-ipv4 must be specified');
    const place = outside === undefined ? internal(call, inside ?? '') : external(call, outside);
    return { ...base, ...place, reserved: true, deletionProtection: call.flags.bool('deletion-protection') };
  },
  update({ flags }, address) {
    if (flags.has('reserved')) address.reserved = flags.bool('reserved');
    if (flags.has('deletion-protection')) address.deletionProtection = flags.bool('deletion-protection');
  },
  beforeDelete(world, address) {
    if (isUsed(world, address)) throw precondition('Address in use');
    if (address.deletionProtection) throw precondition(`Address ${address.id} has deletion protection enabled`);
  },
});

type Allocation = Pick<Address, 'id' | 'address' | 'zoneId' | 'subnetId'>;

function external({ world }: Call, text: string): Allocation {
  const properties = parseProperties('external-ipv4', text, ['zone', 'address']);
  const zoneId = properties.text('zone');
  const pinned = properties.text('address');
  if (zoneId === undefined) throw new ClientFailure('for external-ipv4 zone field is required');
  checkZone(zoneId);
  if (pinned !== undefined) throw invalid(`Cannot parse address: ${pinned}`);
  return allocatePublic(world, zoneId);
}

function internal(call: Call, text: string): Allocation {
  const properties = parseProperties('internal-ipv4', text, ['subnet', 'address']);
  const subnet = byId(call, 'subnet', properties.text('subnet'));
  const address = inSubnet(call.world, subnet, properties.text('address'));
  return { id: newZonalId('vpc', subnet.zoneId), address, zoneId: '', subnetId: subnet.id };
}

const DOCUMENTATION = ['203.0.113.', '198.51.100.', '192.0.2.'];

/** An unused address from the documentation ranges, or from the benchmark range once those run out. */
export function allocatePublic({ state }: World, zoneId: string): Allocation {
  const at = state.addressesGiven;
  state.addressesGiven += 1;
  const range = DOCUMENTATION[Math.floor(at / 254)];
  const address = range === undefined ? ipv4((parseIpv4('198.18.0.0') ?? 0) + at) : `${range}${1 + (at % 254)}`;
  return { id: newZonalId('vpc', zoneId), address, zoneId, subnetId: '' };
}

/** The requested address, or the first free one. The first three of a subnet are reserved. */
export function inSubnet(world: World, subnet: Subnet, asked: string | undefined): string {
  const holders = [...world.interfaces(), ...world.all('address')].filter(({ subnetId }) => subnetId === subnet.id);
  const taken = new Set(holders.map(({ address }) => address));
  const range = parseCidr(subnet.v4CidrBlocks[0] ?? '');
  if (range === undefined) throw invalid(`Cannot parse address: ${asked}`);
  if (asked !== undefined && asked !== 'auto') {
    const value = parseIpv4(asked);
    if (value === undefined || value < range.first + 3 || value >= range.last || taken.has(asked))
      throw invalid(`Cannot parse address: ${asked}`);
    return asked;
  }
  for (let value = range.first + 3; value < range.last; value += 1) if (!taken.has(ipv4(value))) return ipv4(value);
  throw precondition('Subnet has no free addresses');
}

function isOfStopped(world: World, { address }: Address): boolean {
  const stopped = world.all('instance').filter(({ status }) => status === 'STOPPED');
  return stopped.some(({ networkInterfaces }) => networkInterfaces.some((nic) => nic.natAddress === address));
}

function isListenedOn({ state }: World, address: string): boolean {
  const balancers = storedOf(state, 'load-balancer network-load-balancer');
  return balancers.some(({ row }) => objectsAt(row, 'listeners').some((one) => one['address'] === address));
}

export function isUsed(world: World, { address, subnetId }: Address): boolean {
  if (subnetId === '')
    return world.interfaces().some((nic) => nic.natAddress === address) || isListenedOn(world, address);
  return world.interfaces().some((nic) => nic.subnetId === subnetId && nic.address === address);
}
