import * as z from 'zod/mini';
import type { JsonObject } from '../../../core/values/value.ts';
import { textField } from '../../kit/inputs.ts';
import { itemNaming, objectsAt, properties, repeated, setField, sorted, without } from '../inputs/fields.ts';
import { ipv4Rule } from '../inputs/formats.ts';
import { DESCRIPTION, defineKind } from '../kind.ts';
import type { Update, Words } from '../model.ts';
import { anyBase, id, listOf } from '../yc/answers.ts';
import { subnet } from './subnet.ts';

const COMMAND = ['load-balancer', 'target-group'];
const TARGET = itemNaming('targets', 'subnet', [textField('address', { required: true, rule: ipv4Rule })]);

export const targetGroup = defineKind({
  kind: 'target_group',
  service: 'loadbalancer',
  command: COMMAND,
  noun: 'target group',
  plural: 'target groups',
  replacesLabels: true,
  fields: [DESCRIPTION, { input: setField(TARGET, { min: 0, max: 254 }), change: 'in place' }],
  peers: { list: 'targets', input: 'subnet_dependency', field: 'subnet_id', kind: subnet },
  defaults: () => ({ targets: [] }),
  createFlags: (desired) => targetFlags(objectsAt(desired, 'targets')),
  updateCommands: updateTargets,
  row: z.object({
    ...anyBase,
    targets: listOf(z.object({ subnet_id: id, address: z.string().check(z.regex(/^[0-9a-f.:]{2,45}$/)) })),
  }),
  live: ({ description, targets }) => ({
    uses: targets.map((one) => one.subnet_id),
    fields: { description, targets: sorted(targets) },
  }),
});

function targetFlags(targets: readonly JsonObject[]): Words {
  return repeated('--target', targets, (one) => properties({ 'subnet-id': one['subnet_id'], address: one['address'] }));
}

/** Adds before it removes, so that the balancer always has targets. */
function updateTargets({ id: groupId, desired, actual, update }: Update): readonly Words[] {
  const [wanted, live] = [objectsAt(desired, 'targets'), objectsAt(actual, 'targets')];
  const send = (verb: string, targets: readonly JsonObject[]) =>
    targets.length === 0 ? [] : [[...COMMAND, verb, '--id', groupId, ...targetFlags(targets)]];
  return [...update, ...send('add-targets', without(wanted, live)), ...send('remove-targets', without(live, wanted))];
}
