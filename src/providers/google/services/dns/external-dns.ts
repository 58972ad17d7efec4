// external-dns marks each of its records with a TXT record, its *entry*. The entry of the A record `www` is named
// `a-www`, after a prefix that the team may choose. Older versions also write one under the record's own name.
import { type JsonObject, listOf, onceWeakly, textAt } from '../../../../core/values/value.ts';
import type { Asset } from '../../definition/audit-names.ts';
import type { Surroundings } from '../../definition/creator-marks.ts';

const HERITAGE = /^"?heritage=external-dns,/;
const TYPES = ['a', 'aaaa', 'cname', 'mx', 'ns', 'srv'];
/** An entry that names no type stands only for these, because people put an MX or NS beside them. */
const USUAL_TYPES = ['a', 'aaaa', 'cname'];
const USUAL_PREFIX = /^_?(external-?dns|ext-?dns|edns|txt)[-._]?/;

export async function isOfExternalDns(record: Asset, around: Surroundings): Promise<boolean> {
  return recordsOfExternalDns(await around.listBeside(record)).has(keyOf(record.name));
}

/** `www.acme.example./a`, from the end of a full name. */
function keyOf(name: string): string {
  return name.split('/').slice(-2).join('/').toLowerCase();
}

const recordsOfExternalDns = onceWeakly((zone: readonly JsonObject[]): ReadonlySet<string> => {
  const records = zone.map((fields) => {
    const name = textAt(fields, 'name');
    // The log has a record's full name, and Google its host.
    const key = keyOf(name.includes('/') ? name : `${name}/${textAt(fields, 'type')}`);
    return { key, marks: listOf(fields['rrdatas']).map((text) => HERITAGE.test(String(text))) };
  });
  const all = new Set(records.map(({ key }) => key));
  const entries = records.filter(({ key, marks }) => key.endsWith('/txt') && marks.includes(true));
  const hosts = entries.map(({ key }) => hostOf(key));
  const typed = hosts.flatMap((host) => typedReadings(host).find((key) => all.has(key)) ?? []);
  const typedHosts = new Set(typed.map(hostOf));
  const untyped = hosts
    .map((host) => (all.has(`${host}/a`) || all.has(`${host}/aaaa`) ? host : host.replace(USUAL_PREFIX, '')))
    .filter((host) => !typedHosts.has(host))
    .flatMap((host) => USUAL_TYPES.map((type) => `${host}/${type}`));
  // An entry's set may hold a person's text too.
  const pure = entries.filter(({ marks }) => !marks.includes(false)).map(({ key }) => key);
  return new Set([...pure, ...typed, ...untyped]);
});

function hostOf(key: string): string {
  return key.replace(/\/.*/, '');
}

/** The records that an entry may name with their type, those with the shortest prefix first. */
function typedReadings(host: string): readonly string[] {
  const places = host.matchAll(new RegExp(`(?<=^|[-._])(${TYPES.join('|')})-`, 'g'));
  return [...places].map(({ 0: mark, 1: type, index }) => `${host.slice(index + mark.length)}/${type}`);
}
