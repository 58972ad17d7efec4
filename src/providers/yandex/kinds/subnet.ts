import * as z from 'zod/mini';
import { overlaps } from '../../../core/values/cidr.ts';
import { type JsonObject, textAt } from '../../../core/values/value.ts';
import { textField } from '../../kit/inputs.ts';
import type { Update } from '../inputs/changes.ts';
import { ipv4Network, subnetCidrRule } from '../inputs/formats.ts';
import { vpcName } from '../inputs/names.ts';
import { added, DESCRIPTION, defineKind, reference, ZONE } from '../kind.ts';
import type { Words } from '../model.ts';
import { base, id, listOf, word } from '../yc/answers.ts';
import { network } from './network.ts';
import { routeTable } from './route-table.ts';

const DETACH = '--disassociate-route-table';

const row = z.object({
  ...base,
  network_id: id,
  zone_id: word,
  route_table_id: z._default(id, ''),
  v4_cidr_blocks: listOf(z.string().check(z.regex(/^[0-9./]{9,18}$/))),
});

export const subnet = defineKind({
  kind: 'subnet',
  service: 'vpc',
  noun: 'subnet',
  plural: 'subnets',
  nameRule: vpcName,
  order: { inventory: 4, import: 2, delete: 2 },
  fields: [
    DESCRIPTION,
    ZONE,
    reference('network', network, 'replace', { required: true, flag: '--network-id' }),
    { input: textField('ipv4_cidr', { required: true, rule: subnetCidrRule }), change: 'replace', flag: '--range' },
    added({
      ...reference('route_table', routeTable, 'in place', { flag: '--route-table-id', mayBeEmpty: true }),
      updateFlag: (tableId) => (tableId === '' ? [DETACH] : ['--route-table-id', tableId]),
    }),
  ],
  updateCommands: detachFirst,
  isInOneNetwork: true,
  succession: { clashes: [{ reason: "The ranges of a network's subnets can't overlap.", between: sharesRange }] },
  row,
  live: ({ description, zone_id, network_id, v4_cidr_blocks, route_table_id }) => ({
    zoneId: zone_id,
    uses: [network_id, route_table_id],
    fields: { description, zone_id, ipv4_cidr: v4_cidr_blocks.join(','), network_id, route_table_id },
  }),
});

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
