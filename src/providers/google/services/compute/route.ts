import { refine } from '../../generic/model/refine.ts';
import { withNetworkPath } from './network.ts';
import { lockedNetworks } from './network-lock.ts';

const INTERNET = 'default-internet-gateway';

export const refinement = refine('compute.routes', {
  example: {
    project: 'acme-net',
    name: 'private-google-access',
    network: 'shared',
    destRange: '199.36.153.8/30',
    nextHopGateway: INTERNET,
  },
  input: {
    normalize: (input) =>
      withNetworkPath(
        input['nextHopGateway'] === INTERNET ? { ...input, nextHopGateway: `global/gateways/${INTERNET}` } : input,
      ),
  },
  changes: { knownInDepth: true },
  lists: { sets: ['tags'] },
  lock: { per: 'run', with: 'peerings', parts: lockedNetworks },
  replacement: { needs: ['network', 'destRange'] },
});
