import * as z from 'zod/mini';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { display, type JsonObject, textAt, type ValueObject } from '../../../core/values/value.ts';
import { textField } from '../../kit/inputs.ts';
import type { Target } from '../../read-records.ts';
import { DESCRIPTION, defineKind, peerIds } from '../define-kind.ts';
import type { Update } from '../inputs/change-modes.ts';
import { itemNaming, objectsAt, setField, sorted, without } from '../inputs/fields.ts';
import { ipv4Rule } from '../inputs/formats.ts';
import { longName } from '../inputs/names.ts';
import type { KindDefinition, Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { properties, repeated } from '../yc/flag-values.ts';
import { base, id, listOf } from '../yc/response-schemas.ts';
import { subnet } from './subnet.ts';

const COMMAND = ['load-balancer', 'target-group'];
const ONE_EACH = 'A group takes one network, and one subnet in each zone. Declare further groups.';
const TARGET = itemNaming('targets', 'subnet', [textField('address', { required: true, rule: ipv4Rule })]);

export const targetGroup: KindDefinition = defineKind({
  kind: 'target_group',
  service: 'loadbalancer',
  command: COMMAND,
  noun: 'target group',
  plural: 'target groups',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['load-balancer'] },
  fields: [DESCRIPTION, { input: setField(TARGET, { min: 0, max: 254 }), change: 'in place' }],
  peers: { list: 'targets', input: 'subnet_dependency', field: 'subnet_id', kind: subnet },
  naming: { rule: longName },
  input: { defaults: () => ({ targets: [] }) },
  links: { obstacle: misplacedTargets },
  requests: { replacesLabels: true },
  create: { flags: (desired) => targetFlags(objectsAt(desired, 'targets')) },
  update: { commands: updateTargets },
  row: z.object({
    ...base,
    targets: listOf(z.object({ subnet_id: id, address: z.string().check(z.regex(/^[0-9a-f.:]{2,45}$/)) })),
  }),
  live: ({ description, targets }) => ({
    fields: { description, targets: sorted(targets) },
  }),
});

/** The targets are in one network, and those of a zone in one subnet. */
async function misplacedTargets(
  target: Target,
  live: Live | null,
  list: (kind: KindDefinition) => Promise<readonly Live[]>,
): Promise<Diagnostic | null> {
  const { desired, peers = [], pending } = target;
  const wanted = new Set(peerIds(targetGroup, desired));
  const leaving = new Set(peerIds(targetGroup, live?.fields ?? {}).filter((subnetId) => !wanted.has(subnetId)));
  const planned = peers
    .filter(
      ({ address, action }) =>
        action.resourceType === subnet.kind && pending.has(address) && target.declaration.needs.includes(address),
    )
    .map((peer) => peer.desired);
  if (wanted.size + planned.length + leaving.size < 2) return null;
  const found = await list(subnet);
  const existing = (ids: ReadonlySet<string>) => found.filter((one) => ids.has(one.id)).map(({ fields }) => fields);
  const problem = clashAmong(existing(wanted), planned);
  if (problem !== null) return diagnostic('CONFLICT', `The targets are in ${problem}.`, { hint: ONE_EACH });
  const meanwhile = clashAmong([...existing(wanted), ...existing(leaving)], planned);
  const detail = `An update adds before it removes, so the targets would be in ${meanwhile} for a while.`;
  const hint = 'Take the old targets out and apply that first, or declare a new group.';
  return meanwhile === null ? null : diagnostic('CONFLICT', detail, { hint });
}

/**
 * A planned subnet names its network by a step, so its network is compared only with those of other planned subnets.
 */
function clashAmong(existing: readonly ValueObject[], planned: readonly ValueObject[]): string | null {
  const networksOf = (subnets: readonly ValueObject[]) =>
    new Set(subnets.map((one) => display(one['network_id'] ?? '')));
  if (networksOf(existing).size > 1 || networksOf(planned).size > 1) return 'several networks';
  const zones = [...existing, ...planned].map((one) => textAt(one, 'zone_id'));
  const twice = zones.find((zone, at) => zone !== '' && zones.indexOf(zone) < at);
  return twice === undefined ? null : `several subnets of ${twice}`;
}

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
