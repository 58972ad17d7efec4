import { isIPv4, isIPv6 } from 'node:net';
import { stringsAt } from '../../json.ts';
import { ClientFailure, invalid, invalidField, precondition } from '../cli/failures.ts';
import type { FlagTypes } from '../cli/flags.ts';
import { type Call, type Command, TARGET } from '../resources/command.ts';
import { newId } from '../world/ids.ts';
import { partOf, storedOf } from '../world/services.ts';
import type { Network, Row, Stored } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { edit, partList, type Service, serviceCommands, targetIn } from './define.ts';
import { idsOf, PROTECTION } from './flag-values.ts';

const ZONE: Service = {
  words: 'dns zone',
  noun: 'DNS zone',
  idPrefix: 'dns',
  hasAddLabels: true,
  hasGrants: true,
  required: ['zone'],
  settings: {
    zone: { type: 'string', path: 'zone', only: 'create' },
    'public-visibility': { type: 'bool', path: 'public_visibility', value: () => ({}), only: 'create' },
    'private-visibility': { type: 'bool', path: 'private_visibility', value: () => ({}), only: 'create' },
    'network-ids': idsOf('network', 'private_visibility.network_ids'),
    'clear-network-ids': { type: 'bool', path: 'private_visibility', value: () => ({}), only: 'update' },
    ...PROTECTION,
  },
  created(_call, zone) {
    const name = String(zone.row['zone']);
    if (!name.endsWith('.')) throw invalid('zone must end with a dot');
    if (/[^-.a-z0-9]/.test(name)) throw invalidField('zone', 'Value must match the pattern');
    if (zone.row['public_visibility'] && /^[^.]+\.$/.test(name)) throw invalid('A public zone cannot be a TLD');
    partOf(zone, 'records').push(
      { name, type: 'NS', ttl: '3600', data: ['ns1.yandexcloud.net.', 'ns2.yandexcloud.net.'] },
      { name, type: 'SOA', ttl: '3600', data: ['ns1.yandexcloud.net. mx.cloud.yandex.net. 1 10800 900 604800 900'] },
    );
  },
  beforeDelete(_world, { id, madeFor }) {
    if (madeFor !== undefined) throw precondition(`DNS zone ${id} belongs to the network ${madeFor}`);
  },
};

const INTERNAL = 'internal.';

/** The zones that the cloud makes for each network. */
export function addServiceZones({ state }: World, { id: networkId, folderId, createdAt }: Network): void {
  for (const zone of [INTERNAL, '10.in-addr.arpa.']) {
    const id = newId(ZONE.idPrefix);
    const row = {
      id,
      folder_id: folderId,
      created_at: createdAt,
      name: `auto-${networkId}-${zone.replaceAll('.', '_')}`,
      description: `Automatically created DNS zone "${zone}" for network (${networkId})`,
      zone,
      private_visibility: { network_ids: [networkId] },
    };
    const records = [{ name: zone, type: 'NS', ttl: '3600', data: ['ns.internal.'] }];
    const made = { id, folderId, row, parts: { records }, madeFor: networkId };
    state.services[ZONE.words] = { ...state.services[ZONE.words], [id]: made };
  }
}

export function removeServiceZones({ state }: World, networkId: string): void {
  for (const { id, madeFor } of storedOf(state, ZONE.words))
    if (madeFor === networkId) delete state.services[ZONE.words]?.[id];
}

/** A network's service zones also have the names and addresses of its machines. */
function recordsOf(world: World, zone: Stored): readonly Row[] {
  const subnetIds = world.all('subnet').flatMap(({ id, networkId }) => (networkId === zone.madeFor ? id : []));
  const ofMachines = world.all('instance').flatMap(({ id, networkInterfaces: [first] }) => {
    if (first === undefined || !subnetIds.includes(first.subnetId)) return [];
    const [name, reversed] = [`${id}.auto.${INTERNAL}`, first.address.split('.').reverse().join('.')];
    return [
      { name, type: 'A', ttl: '600', data: [first.address] },
      { name: `${reversed}.in-addr.arpa.`, type: 'PTR', ttl: '600', data: [name] },
    ];
  });
  return [...partOf(zone, 'records'), ...ofMachines.filter(({ name }) => name.endsWith(`.${zone.row['zone']}`))];
}

const RECORD = /^(\S+) (?:(\d+) )?([A-Z]+) (.+)$/;
const VALUES: Readonly<Record<string, RegExp>> = { MX: /^\d+ +\S+$/, SRV: /^(\d+ +){3}\S+$/, CAA: /^\d+ +\w+ +\S/ };

/** The sets that the flags name. */
function setsOf({ flags, world }: Call, zone: Stored): readonly Row[] {
  const sets = new Map<string, Row>();
  const domain = String(zone.row['zone']);
  for (const text of flags.texts('record')) {
    const [, given, ttl = '600', type, value = ''] = RECORD.exec(text) ?? [];
    if (given === undefined) throw new ClientFailure(`invalid record "${text}"`);
    const name = given.endsWith('.') ? given : `${given}.${domain}`;
    if (!`.${name}`.endsWith(`.${domain}`)) throw invalid(`Record ${name} is not in the zone`);
    const earlier = world.knobs.services?.lastRecordWins ? [] : stringsAt(sets.get(`${name} ${type}`) ?? {}, 'data');
    if (type === 'A' && !isIPv4(value)) throw invalid(`Invalid IPv4 address ${value}`);
    if (VALUES[type ?? '']?.test(value) === false) throw invalid(`Invalid ${type} record ${value}`);
    const plain = type === 'AAAA' ? spelledOut(value) : value;
    const data = type === 'TXT' ? storedText(value, world.knobs.services?.bareTxt) : plain;
    sets.set(`${name} ${type}`, { name, type, ttl, data: [...earlier, data], description: flags.text('description') });
  }
  return [...sets.values()];
}

/** All eight groups, each without leading zeros. */
function spelledOut(address: string): string {
  if (!isIPv6(address)) throw invalid(`Invalid IPv6 address ${address}`);
  const shortest = new URL(`http://[${address}]`).hostname.slice(1, -1);
  const [head = [], tail = []] = shortest.split('::').map((half) => half.split(':').filter(Boolean));
  return [...head, ...Array(8 - head.length - tail.length).fill('0'), ...tail].join(':');
}

/** A long string is kept in pieces of 255 bytes. */
function storedText(value: string, isBare = false): string {
  if (!/^"[^"]*"$/.test(value)) return value;
  const text = value.slice(1, -1);
  return isBare ? text : (text.match(/(?:\\.|.){1,255}/g) ?? []).map((piece) => `"${piece}"`).join(' ');
}

function recordCommand(
  verb: string,
  flags: FlagTypes,
  merge: (live: Row | undefined, given: Row, call: Call) => Row,
): Command {
  return edit(ZONE, verb, { record: 'repeat', ...flags }, (call, zone) => {
    for (const given of setsOf(call, zone)) {
      const records = partOf(zone, 'records');
      const live = records.find(({ name, type }) => name === given['name'] && type === given['type']);
      const merged = merge(live, given, call);
      const types = [...records, given].filter(({ name }) => name === given['name']).map(({ type }) => type);
      if (verb !== 'delete-records' && types.includes('CNAME') && types.some((type) => type !== 'CNAME'))
        throw invalid(`CNAME ${given['name']} conflicts with other records`);
      zone.parts['records'] = [
        ...records.filter((one) => one !== live),
        ...(stringsAt(merged, 'data').length > 0 ? [merged] : []),
      ];
    }
    return {};
  });
}

export const dnsCommands: readonly Command[] = [
  ...serviceCommands(ZONE),
  {
    words: 'dns zone list-records',
    flags: { ...TARGET, limit: 'int' },
    run: (call) => partList(call, 'record_sets', recordsOf(call.world, targetIn(ZONE, call)), 'object'),
  },
  recordCommand('add-records', { description: 'string' }, (live = {}, given) => ({
    ...given,
    ttl: live['ttl'] ?? given['ttl'],
    data: [...new Set([...stringsAt(live, 'data'), ...stringsAt(given, 'data')])],
  })),
  recordCommand('replace-records', { description: 'string' }, (live = {}, given, { world }) =>
    world.knobs.services?.replaceSetsTtl ? given : { ...given, ttl: live['ttl'] ?? given['ttl'] },
  ),
  recordCommand('delete-records', {}, (live = {}, given) => ({
    ...live,
    data: stringsAt(live, 'data').filter((value) => !stringsAt(given, 'data').includes(value)),
  })),
];
