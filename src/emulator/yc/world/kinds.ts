import { invalidField } from '../cli/failures.ts';
import type { KindName } from './state.ts';

const NAMES = {
  vpc: /^(?:|[a-zA-Z](?:[-_a-zA-Z0-9]{0,61}[a-zA-Z0-9])?)$/,
  compute: /^(?:|[a-z](?:[-_a-z0-9]{0,61}[a-z0-9])?)$/,
};
const NARROW = { key: /^[a-z][-_0-9a-z]{0,62}$/, value: /^[-_0-9a-z]{0,63}$/ };
const WIDE = { key: /^[a-z][-_./\\@0-9a-z]{0,62}$/, value: /^[-_./\\@0-9a-z]{0,63}$/ };
const MAX_LABELS = 64;
const MAX_DESCRIPTION = 256;

interface Kind {
  readonly service: 'vpc' | 'compute';
  /** The name of its protobuf message. */
  readonly type: string;
  readonly labels: typeof NARROW;
  readonly quota: string;
  /** Errors show its ids as `Type.Id(value=...)`. */
  readonly wrapsIds?: true;
}

export const KINDS: Readonly<Record<KindName, Kind>> = {
  network: { service: 'vpc', type: 'Network', labels: NARROW, quota: 'networks' },
  subnet: { service: 'vpc', type: 'Subnet', labels: NARROW, quota: 'subnets' },
  security_group: { service: 'vpc', type: 'SecurityGroup', labels: WIDE, quota: 'securityGroups', wrapsIds: true },
  address: { service: 'vpc', type: 'Address', labels: NARROW, quota: 'externalStaticAddresses' },
  disk: { service: 'compute', type: 'Disk', labels: WIDE, quota: 'disks' },
  instance: { service: 'compute', type: 'Instance', labels: WIDE, quota: 'instances' },
};

/** A kind's name in a command line, inside a message, and at the start of one. */
export const wordOf = (kind: KindName) => kind.replaceAll('_', '-');
export const nounOf = (kind: KindName) => kind.replaceAll('_', ' ');
export const titleOf = (kind: KindName) => nounOf(kind).replace(/^./, (first) => first.toUpperCase());

export function checkName(kind: KindName, name: string): void {
  const pattern = NAMES[KINDS[kind].service];
  if (!pattern.test(name)) throw invalidField('name', `Field does not match the pattern ${pattern}`);
}

export function checkDescription(description: string, most = MAX_DESCRIPTION): void {
  if (description.length > most)
    throw invalidField('description', `The string length must be less than or equal to ${most}`);
}

export function checkLabels(kind: KindName, labels: Readonly<Record<string, string>>): void {
  const rules = KINDS[kind].labels;
  const pairs = Object.entries(labels);
  if (pairs.length > MAX_LABELS)
    throw invalidField('labels', `Number of elements must be in the range 0-${MAX_LABELS}`);
  for (const [key, value] of pairs) {
    if (!rules.key.test(key)) throw invalidField(`labels.${key}`, `Map key does not match the pattern ${rules.key}`);
    if (!rules.value.test(value))
      throw invalidField(`labels.${key}`, `Map value does not match the pattern ${rules.value}`);
  }
}
