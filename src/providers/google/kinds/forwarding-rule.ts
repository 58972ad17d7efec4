import { refine } from '../generic/refine.ts';

export const refinement = refine('compute.forwardingRules', {
  example: {
    project: 'acme-web',
    name: 'https',
    portRange: '443',
    target: 'projects/acme-web/global/targetHttpsProxies/site',
  },
  name: [
    'projects/{project}/regions/{region}/forwardingRules/{name}',
    'projects/{project}/global/forwardingRules/{name}',
  ],
  knownInDepth: true,
  fixed: [
    'IPAddress',
    'IPProtocol',
    'description',
    'loadBalancingScheme',
    'network',
    'portRange',
    'ports',
    'subnetwork',
    'ipVersion',
    'allPorts',
    'backendService',
    'serviceLabel',
    'sourceIpRanges',
    'isMirroringCollector',
    'noAutomateDnsZone',
  ],
  unanswered: ['noAutomateDnsZone'],
  same: {
    portRange: (declared, live) => live === `${declared}-${declared}`,
    // Google answers the number of an address that was given by its name.
    IPAddress: (declared, live) => String(declared).includes('addresses/') && /^[\da-f.:/]+$/.test(String(live)),
  },
});
