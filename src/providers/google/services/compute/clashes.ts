import { overlaps, parseCidr } from '../../../../core/values/cidr.ts';
import { type JsonObject, listAt, objectOf, textAt } from '../../../../core/values/value.ts';

// Google refuses to have these pairs of resources at once, although their names differ.

export function rulesClash(a: JsonObject, b: JsonObject): boolean {
  const protocolOf = (rule: JsonObject) => textAt(rule, 'IPProtocol').toUpperCase() || 'TCP';
  const sharesPort = portsOf(a).some((range) => portsOf(b).some((other) => overlap(range, other)));
  return scopeOf(a) === scopeOf(b) && share(a, b, 'IPAddress') && protocolOf(a) === protocolOf(b) && sharesPort;
}

export function subnetsClash(a: JsonObject, b: JsonObject): boolean {
  const projectOf = (subnet: JsonObject) => scopeOf(subnet).split('/')[1];
  const sharesRange = rangesOf(a).some((one) => rangesOf(b).some((other) => overlaps(one, other)));
  return projectOf(a) === projectOf(b) && share(a, b, 'network') && sharesRange;
}

/** A subnet's primary and secondary ranges. One that is not known yet is left out, so it overlaps nothing. */
function rangesOf(subnet: JsonObject) {
  const holders = [subnet, ...listAt(subnet, 'secondaryIpRanges').map(objectOf)];
  return holders.flatMap((holder) => parseCidr(textAt(holder, 'ipCidrRange')) ?? []);
}

/** Only internal addresses: a public one can't be reserved again once it is released. */
export function addressesClash(a: JsonObject, b: JsonObject): boolean {
  return scopeOf(a) === scopeOf(b) && share(a, b, 'address') && (share(a, b, 'subnetwork') || share(a, b, 'network'));
}

/** The name without its last segment. */
function scopeOf(resource: JsonObject): string {
  return textAt(resource, 'name')
    .replace(/[^/]*$/, '')
    .toLowerCase();
}

function lastSegment(resource: JsonObject, field: string): string {
  return textAt(resource, field).replace(/.*\//, '');
}

/** Whether both set the field to one value. A link counts as its last segment. */
function share(a: JsonObject, b: JsonObject, field: string): boolean {
  return lastSegment(a, field) !== '' && lastSegment(a, field) === lastSegment(b, field);
}

/** Both ends are inside. They are NaN for a value that is not known yet, which then overlaps nothing. */
type Range = readonly [first: number, last: number];

function overlap([firstA, lastA]: Range, [firstB, lastB]: Range): boolean {
  return firstA <= lastB && firstB <= lastA;
}

function portsOf(rule: JsonObject): readonly Range[] {
  const written = [rule['portRange'], ...listAt(rule, 'ports')].filter((ports) => ports != null && ports !== '');
  if (written.length === 0) return [[0, 65_535]];
  return written.map((ports) => {
    const [first, last = first] = String(ports).split('-');
    return [Number(first), Number(last)];
  });
}
