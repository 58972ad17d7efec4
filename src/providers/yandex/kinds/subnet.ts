import * as z from 'zod/mini';
import { overlaps } from '../../../core/values/cidr.ts';
import { type JsonObject, listAt, mapAt, textAt, type ValueObject } from '../../../core/values/value.ts';
import { listField, objectField, textField } from '../../kit/inputs.ts';
import { added, DESCRIPTION, defineKind, reference, ZONE } from '../define-kind.ts';
import type { Update } from '../inputs/change-modes.ts';
import { domainRule, ipv4Network, ipv4Rule, subnetCidrRule } from '../inputs/formats.ts';
import { clearedTo, staysOpen } from '../inputs/if-removed.ts';
import { vpcName } from '../inputs/names.ts';
import type { Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { listArgument } from '../yc/flag-values.ts';
import { base, freeText, id, listOf, word } from '../yc/response-schemas.ts';
import { network } from './network.ts';
import { routeTable } from './route-table.ts';

const DETACH = '--disassociate-route-table';

const SERVERS = { min: 1, max: 10 };
const DHCP_OPTIONS = objectField('dhcp_options', [
  textField('domain_name', { rule: domainRule }),
  listField(textField('domain_name_servers', { rule: ipv4Rule }), SERVERS),
  listField(textField('ntp_servers', { rule: ipv4Rule }), SERVERS),
]);
const DHCP_FLAGS = {
  domain_name: '--domain-name',
  domain_name_servers: '--domain-name-server',
  ntp_servers: '--ntp-server',
};

const row = z.object({
  ...base,
  network_id: id,
  zone_id: word,
  route_table_id: z._default(id, ''),
  v4_cidr_blocks: listOf(z.string().check(z.regex(/^[0-9./]{9,18}$/))),
  dhcp_options: z.optional(
    z.object({ domain_name: freeText, domain_name_servers: listOf(z.string()), ntp_servers: listOf(z.string()) }),
  ),
});

export const subnet = defineKind({
  kind: 'subnet',
  service: 'vpc',
  noun: 'subnet',
  plural: 'subnets',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['vpc'] },
  order: { inventory: 4, import: 2, delete: 2 },
  fields: [
    DESCRIPTION,
    ZONE,
    reference('network', network, 'replace', { required: true, flag: '--network-id' }),
    { input: textField('ipv4_cidr', { required: true, rule: subnetCidrRule }), change: 'replace', flag: '--range' },
    added({
      ...reference('route_table', routeTable, 'in place', { flag: '--route-table-id', mayBeEmpty: true }),
      updateFlag: (tableId) => (tableId === '' ? [DETACH] : ['--route-table-id', tableId]),
      ifRemoved: clearedTo(''),
    }),
    added({
      input: DHCP_OPTIONS,
      change: 'in place',
      // No document says how `yc` removes an option.
      comparesDeclaredKeys: true,
      flag: (_, values) => dhcpFlags(mapAt(values, 'dhcp_options')),
      ifRemoved: staysOpen('unsendable'),
    }),
  ],
  effects: [
    {
      sort: 'boot',
      fields: ['dhcp_options'],
      consequence: "reaches each of the subnet's machines at its next boot",
      hint: 'Restart the machines that need the new values.',
    },
  ],
  succession: { clashes: [{ reason: "The ranges of a network's subnets can't overlap.", between: sharesRange }] },
  naming: { rule: vpcName },
  links: { isInOneNetwork: true },
  update: { commands: detachFirst },
  watching: {
    summary: '{ipv4_cidr}',
    settings: { further_ranges: (found) => listAt(found, 'v4_cidr_blocks').slice(1) },
  },
  traits: { emptiedOnTheWay: ['route_table_id'] },
  row,
  live: ({ name, description, zone_id, network_id, v4_cidr_blocks, route_table_id, dhcp_options }) => ({
    zoneId: zone_id,
    madeFor: clusterOfReservation(name),
    fields: {
      description,
      zone_id,
      ipv4_cidr: v4_cidr_blocks[0] ?? '',
      network_id,
      route_table_id,
      dhcp_options: Object.fromEntries(Object.entries(dhcp_options ?? {}).filter(([, option]) => option.length > 0)),
    },
  }),
});

/** A cluster keeps the ranges of its pods and of its services free, with a subnet for each. */
function clusterOfReservation(name: string): Live['madeFor'] {
  const clusterId = /^k8s-cluster-([a-z0-9]{20})-(?:pod|service)-cidr-reservation$/.exec(name)?.[1];
  return clusterId === undefined ? undefined : { kind: 'kubernetes_cluster', id: clusterId };
}

function dhcpFlags(options: ValueObject): Words {
  return Object.entries(DHCP_FLAGS).flatMap(([key, flag]) =>
    key in options ? [flag, listArgument([options[key]].flat())] : [],
  );
}

/** The cloud refuses to swap one route table for another. */
function detachFirst({ id: subnetId, changed, actual, update }: Update): readonly Words[] {
  const isSwap = textAt(changed, 'route_table_id') !== '' && textAt(actual, 'route_table_id') !== '';
  return isSwap ? [['vpc', 'subnet', 'update', '--id', subnetId, DETACH], ...update] : update;
}

/** A range or a network that is still unknown overlaps nothing. */
function sharesRange(old: JsonObject, next: JsonObject): boolean {
  const [one, other] = [ipv4Network(textAt(old, 'ipv4_cidr')), ipv4Network(textAt(next, 'ipv4_cidr'))];
  return old['network_id'] === next['network_id'] && one !== null && other !== null && overlaps(one, other);
}
