import { randomBytes } from 'node:crypto';
import { invalid } from '../cli/failures.ts';

const ALPHABET = '0123456789abcdefghijklmnopqrstuv';

export const VPC_PREFIX = 'enp';

/** The prefixes of ids in each zone. */
const ZONES: Readonly<Record<string, { readonly vpc: string; readonly compute: string }>> = {
  'ru-central1-a': { vpc: 'e9b', compute: 'fhm' },
  'ru-central1-b': { vpc: 'e2l', compute: 'epd' },
  'ru-central1-c': { vpc: 'b0c', compute: 'ef3' },
  'ru-central1-d': { vpc: 'fl8', compute: 'fv4' },
  'ru-central1-e': { vpc: 'ajc', compute: 'bg0' },
  'kz1-a': { vpc: 'e9b', compute: 'fhm' },
};
const KNOWN = ['b1g', 'bpf', VPC_PREFIX, 'fd8', 'aje', ...Object.values(ZONES).flatMap((zone) => Object.values(zone))];

export function checkZone(zone: string): void {
  // This zone takes no new resources.
  if (zone === 'ru-central1-c') throw invalid('Illegal argument zone_id');
  if (!Object.hasOwn(ZONES, zone)) throw invalid(`unknown zone id '${zone}'`);
}

export function newZonalId(service: 'vpc' | 'compute', zone: string): string {
  return newId(ZONES[zone]?.[service] ?? VPC_PREFIX);
}

/** The prefix and 85 random bits, enough to be unique. */
export function newId(prefix: string): string {
  return prefix + [...randomBytes(17)].map((byte) => ALPHABET[byte % ALPHABET.length]).join('');
}

/** Any known prefix passes: the server returns NotFound for an id of another kind. */
export function isWellFormed(id: string): boolean {
  return /^[a-z0-9]{20}$/.test(id) && KNOWN.includes(id.slice(0, 3));
}
