import { refine } from '../../generic/model/refine.ts';
import { withNetworkPath } from './network.ts';

const INTERNET = 'default-internet-gateway';

export const refinement = refine('compute.routes', {
  example: {
    project: 'acme-net',
    name: 'private-google-access',
    network: 'shared',
    destRange: '199.36.153.8/30',
    nextHopGateway: INTERNET,
  },
  name: 'projects/{project}/global/routes/{name}',
  knownInDepth: true,
  normalize: (input) =>
    withNetworkPath(
      input['nextHopGateway'] === INTERNET ? { ...input, nextHopGateway: `global/gateways/${INTERNET}` } : input,
    ),
  sets: ['tags'],
  isBuiltIn: ({ name }) => /^(default|peering)-route-/.test(String(name)),
});
