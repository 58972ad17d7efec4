// Checks a write against the live resources that its step names by literal ids. link/cross-step-checks.ts has the same rules
// for declared resources. Only the stack's folders are listed, so an id leads to no read outside them.

import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { textAt, type ValueObject } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { kindOf } from '../actions.ts';
import { fieldKey, peerKind } from '../define-kind.ts';
import type { KindDefinition } from '../kind-types.ts';
import { CLUSTER_RANGE_KEYS, misplacement } from '../link/cross-step-checks.ts';
import type { Live } from '../live-resource.ts';
import { isStrangers } from '../ownership-labels.ts';
import { idsIn } from './name-checks.ts';

type List = (kind: KindDefinition) => Promise<readonly Live[]>;

/** `live` is null for a create. */
export async function checkLiveNeighbours(target: Target, live: Live | null, list: List): Promise<Diagnostic | null> {
  const { declaration, desired } = target;
  const definition = kindOf(declaration.action.resourceType);
  if (!definition.links.isInOneNetwork) return null;
  const written = declaration.desired;
  if (textAt(written, 'network_id') === '' && namedIn(definition, written).length === 0) return null;
  const lookups = namedIn(definition, desired).map(async ({ kind, id, holder }) =>
    (await list(kind))
      .filter((one) => one.id === id)
      .map(({ fields }) => ({ name: `the ${kind.noun} ${id}`, values: fields, holder })),
  );
  const neighbours = (await Promise.all(lookups)).flat();
  const [misfit] = [
    ...neighbours.flatMap((used) => misplacement({ definition, values: desired }, used, used.holder) ?? []),
    ...severalNetworks([{ name: `the ${definition.noun}`, values: desired }, ...neighbours]),
  ];
  if (misfit !== undefined) return diagnostic('CONFLICT', misfit, { hint: 'Correct the id, or the value beside it.' });
  return live === null ? await overlappedSubnet(definition, target, list) : null;
}

/** The known ids in these values, of the resources that lie in a zone or a network. */
function namedIn(definition: KindDefinition, values: ValueObject) {
  return idsIn(definition, values).filter(({ kind }) => hasPlace(kind));
}

function hasPlace({ fields }: KindDefinition): boolean {
  return fields.some((field) => ['zone_id', 'network_id'].includes(fieldKey(field)));
}

function severalNetworks(all: readonly { readonly name: string; readonly values: ValueObject }[]): readonly string[] {
  const [first, ...others] = all
    .map(({ name, values }) => ({ name, network: textAt(values, 'network_id') }))
    .filter(({ network }) => network !== '');
  return others
    .filter(({ network }) => network !== first?.network)
    .map(({ name, network }) => `The network of ${first?.name} is ${first?.network}, but ${name} is in ${network}.`);
}

/**
 * A new Kubernetes cluster's ranges against the subnets of others. Only a warning: such a subnet may reserve the range
 * of a cluster that is deleted first. A new subnet's range is checked by its kind's `clashes`.
 */
async function overlappedSubnet(definition: KindDefinition, target: Target, list: List): Promise<Diagnostic | null> {
  const subnet = peerKind(definition);
  if (subnet === null) return null;
  const networkId = textAt(target.desired, 'network_id');
  for (const range of CLUSTER_RANGE_KEYS.map((key) => textAt(target.desired, key)).filter(Boolean)) {
    const asSubnet = { network_id: networkId, ipv4_cidr: range };
    const clashes = ({ fields }: Live) => subnet.succession?.clashes?.some(({ between }) => between(fields, asSubnet));
    const other = (await list(subnet)).find((one) => isStrangers(one, target) && clashes(one));
    if (other === undefined) continue;
    const detail = `${range} overlaps ${other.fields['ipv4_cidr']} of the subnet ${other.name} (${other.id}); both are in the network ${networkId}.`;
    const hint = 'Choose another range, unless that subnet is deleted first.';
    return diagnostic('CONFLICT', detail, { severity: 'warning', hint });
  }
  return null;
}
