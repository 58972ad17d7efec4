import { stringsAt } from '../../json.ts';
import { ClientFailure, invalid } from '../cli/failures.ts';
import type { FlagTypes } from '../cli/flags.ts';
import { type Call, type Command, TARGET } from '../resources/command.ts';
import { partOf } from '../world/services.ts';
import type { Row, Stored } from '../world/state.ts';
import { edit, partList, type Service, serviceCommands, targetIn } from './define.ts';
import { idsOf, PROTECTION } from './values.ts';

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
    partOf(zone, 'records').push(
      { name, type: 'NS', ttl: '3600', data: ['ns1.yandexcloud.net.', 'ns2.yandexcloud.net.'] },
      { name, type: 'SOA', ttl: '3600', data: ['ns1.yandexcloud.net. mx.cloud.yandex.net. 1 10800 900 604800 900'] },
    );
  },
};

const RECORD = /^(\S+) (?:(\d+) )?([A-Z]+) (.+)$/;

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
    const data = type === 'TXT' ? storedText(value, world.knobs.services?.bareTxt) : value;
    sets.set(`${name} ${type}`, { name, type, ttl, data: [...earlier, data], description: flags.text('description') });
  }
  return [...sets.values()];
}

/** A long text is kept in pieces of 255 bytes. */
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
    run: (call) => partList(call, 'record_sets', partOf(targetIn(ZONE, call), 'records'), 'object'),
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
