import { refine } from '../../generic/model/kind-rules.ts';
import { lockedNetworks } from './network-lock.ts';

export const refinement = refine('compute.routes', {
  summary: 'to {destRange}',
  example: {
    project: 'acme-net',
    name: 'private-google-access',
    network: 'shared',
    destRange: '199.36.153.8/30',
    nextHopGateway: 'default-internet-gateway',
  },
  changes: { knownInDepth: true },
  lists: { sets: ['tags'] },
  lock: { per: 'run', with: 'peerings', parts: lockedNetworks },
  replacement: { needs: ['network', 'destRange'] },
});
