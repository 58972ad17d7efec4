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
  name: '{from}/peerings/{name}',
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
  normalize: withNetworkPath,
  defaults: { exchangeSubnetRoutes: true },
  knownInDepth: true,
  fixed: ['network'],
  permissions: {
    create: ['compute.networks.addPeering'],
    update: ['compute.networks.updatePeering'],
    delete: ['compute.networks.removePeering'],
    read: ['compute.networks.get'],
  },
});
