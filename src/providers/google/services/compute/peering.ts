import { objectOf } from '../../../../core/values/value.ts';
import { pinned } from '../../definition/field-facts.ts';
import { type Completion, refine } from '../../generic/model/kind-rules.ts';
import { lockedNetworks } from './network-lock.ts';

/** Terraform's provider always spells these defaults out, so that is the request which is tested against Google. */
const withoutCustomRoutes: Completion = (request) => {
  const declared = objectOf(objectOf(request.body)['networkPeering']);
  return {
    ...request,
    body: { networkPeering: { exportCustomRoutes: false, importCustomRoutes: false, ...declared } },
  };
};

export const refinement = refine('compute.networks.peerings', {
  noun: 'network peering',
  example: {
    from: 'projects/acme-net/global/networks/shared',
    name: 'to-data',
    network: 'projects/acme-data/global/networks/data',
    exportCustomRoutes: true,
  },
  naming: {
    templates: ['projects/{project}/global/networks/{from}/peerings/{name}'],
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
  changes: { knownInDepth: true, fixed: ['network'] },
  requests: {
    additions: { exchangeSubnetRoutes: null, networkPeering: null },
    defaults: { exchangeSubnetRoutes: true },
    complete: { create: withoutCustomRoutes },
  },
  // A peering locks both of its networks, and a route can't change meanwhile.
  lock: { per: 'run', parts: lockedNetworks },
  permissions: {
    create: ['compute.networks.addPeering'],
    update: ['compute.networks.updatePeering'],
    delete: ['compute.networks.removePeering'],
    read: ['compute.networks.get'],
  },
  fields: { exportSubnetRoutesWithPublicIp: pinned(true) },
});
