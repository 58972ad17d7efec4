import { textAt, type ValueObject } from '../../../../core/values/value.ts';
import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('compute.networks', {
  example: { project: 'acme-net', name: 'shared', routingConfig: { routingMode: 'GLOBAL' } },
  naming: { templates: 'projects/{project}/global/networks/{name}' },
  changes: { knownInDepth: true, fixed: ['description', 'internalIpv6Range', 'networkProfile', 'IPv4Range'] },
  requests: {
    // Without this field Google creates a legacy network.
    defaults: { autoCreateSubnetworks: false },
  },
  update: { methods: { autoCreateSubnetworks: { false: 'switchToCustomMode' } }, oneFieldPerUpdate: true },
});

/** Compute refuses a network's bare name, so `network: shared` becomes the network in the resource's own project. */
export function withNetworkPath(input: ValueObject): ValueObject {
  const network = textAt(input, 'network');
  return /^[a-z][\w-]*$/.test(network) ? { ...input, network: `global/networks/${network}` } : input;
}
