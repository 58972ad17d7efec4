import { refine } from '../../generic/model/refine.ts';
import { withNetworkPath } from './network.ts';

export const refinement = refine('compute.networks.peerings', {
  noun: 'network peering',
  example: {
    from: 'projects/acme-net/global/networks/shared',
    name: 'to-data',
    network: 'projects/acme-data/global/networks/data',
    exportCustomRoutes: true,
  },
  naming: {
    templates: '{from}/peerings/{name}',
    part: {
      of: 'compute.networks',
      list: 'peerings',
      key: 'name',
      type: 'NetworkPeering',
      calls: {
        create: (networkPeering) => ({ suffix: '/addPeering', body: { networkPeering } }),
        update: (networkPeering) => ({ suffix: '/updatePeering', method: 'PATCH', body: { networkPeering } }),
        delete: (_, name) => ({ suffix: '/removePeering', body: { name } }),
      },
    },
  },
  input: { normalize: withNetworkPath },
  changes: { knownInDepth: true, fixed: ['network'] },
  requests: { defaults: { exchangeSubnetRoutes: true } },
  // A peering locks both of its networks, and a route can't change meanwhile.
  lock: { per: 'run' },
  permissions: {
    create: ['compute.networks.addPeering'],
    update: ['compute.networks.updatePeering'],
    delete: ['compute.networks.removePeering'],
    read: ['compute.networks.get'],
  },
});
