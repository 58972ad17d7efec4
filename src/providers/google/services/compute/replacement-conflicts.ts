import { RELATED } from '../../../../core/steps/replacement-conflicts.ts';
import { objectsAt } from '../../../../core/value-paths.ts';
import { type JsonObject, listAt, textAt } from '../../../../core/values/value.ts';
import {
  among,
  anyOf,
  clash,
  clashing,
  isNot,
  orElse,
  type Successors,
  share,
  shareLink,
  valuesIn,
} from '../../definition/replacement-conflicts.ts';

const ONE_NAT = 'A NAT gateway for all ranges of all subnets is the only one of its network and region.';

export const successors: Successors = {
  'compute.addresses': {
    // Only internal addresses: a public one can't be reserved again once it is released.
    clashes: [
      clash({
        reason: 'An internal address has one reservation.',
        within: 'location',
        same: ['address'],
        sameLink: [anyOf('subnetwork', 'network')],
      }),
      clash({
        reason: "The reserved ranges of a network can't overlap.",
        within: 'location',
        sameLink: ['network'],
        overlapping: (address) => [`${textAt(address, 'address')}/${address['prefixLength'] ?? 32}`],
      }),
    ],
  },
  'compute.autoscalers': clashing({
    reason: 'A managed group has one autoscaler.',
    within: 'location',
    sameLink: ['target'],
  }),
  'compute.firewallPolicies.associations': clashing({
    reason: 'A network, folder or organisation takes one firewall policy of each scope.',
    within: 'location',
    sameLink: ['attachmentTarget'],
    // Only associations with a priority may share their target.
    also: (a, b) => a['priority'] == null && b['priority'] == null,
  }),
  'compute.forwardingRules': clashing({
    reason: "Two forwarding rules can't share an address, a protocol and a port.",
    within: 'location',
    same: [(rule) => [textAt(rule, 'IPProtocol').toUpperCase() || 'TCP'], orElse('sourceIpRanges', 'any')],
    sameLink: ['IPAddress'],
    also: (a, b) => sharePort(a, b) && (!a['network'] || !b['network'] || shareLink('network', a, b)),
  }),
  'compute.instanceGroupManagers': {
    warmUp: {
      reason: "A managed group's machines start after the group is created.",
      useBoth: 'list both groups as backends',
      startsIdle: ({ targetSize }) => Number(targetSize) !== 0,
      isIdle: isNot('status.isStable', 'true'),
    },
  },
  'compute.interconnectAttachments': {
    warmUp: {
      reason: 'An attachment carries traffic only once the other side has set it up.',
      useBoth: 'route over both attachments',
      startsIdle: () => true,
      isIdle: isNot('state', 'ACTIVE'),
    },
  },
  'compute.networkEdgeSecurityServices': clashing({
    reason: 'A region has one network edge security service.',
    within: 'location',
  }),
  'compute.networks': clashing({
    reason: 'An internal IPv6 range belongs to one network.',
    same: ['internalIpv6Range'],
  }),
  'compute.networks.peerings': clashing({
    reason: 'A network has one peering with each other network.',
    within: 'parent',
    sameLink: ['network'],
  }),
  'compute.routers': clashing({
    reason: ONE_NAT,
    within: 'location',
    sameLink: ['network'],
    also: (a, b) => natsIn(a).some((nat) => natsIn(b).some((other) => natsClash(nat, other))),
  }),
  'compute.routers.nats': {
    related: { resourceType: 'compute.routers', nameIn: (nat) => textAt(nat, 'name').replace(/\/nats\/[^/]+$/, '') },
    clashes: [
      clash({ reason: ONE_NAT, within: 'parent', also: natsClash }),
      clash({ reason: ONE_NAT, within: 'location', sameLink: [`${RELATED}.network`], also: natsClash }),
      clash({
        reason: 'An address serves one NAT gateway.',
        within: 'location',
        sameLink: [anyOf('natIps', 'drainNatIps')],
      }),
      clash({
        reason: "A subnet's range has one NAT gateway.",
        within: 'location',
        sameLink: [wholeSubnets],
        also: translateAlike,
      }),
    ],
  },
  'compute.serviceAttachments': clashing({
    reason: 'A NAT subnet serves one service attachment.',
    within: 'location',
    sameLink: ['natSubnets'],
  }),
  sharedVpcServiceProjects: clashing({ reason: 'A service project has one host.', same: ['project_id'] }),
  'compute.sslCertificates': {
    warmUp: {
      reason: 'A managed certificate is provisioned after a proxy lists it, and needs up to 90 minutes to be active.',
      useBoth: "list both certificates in the proxy's sslCertificates",
      startsIdle: ({ type, managed }) => type === 'MANAGED' || managed != null,
      // A certificate whose renewal has failed serves until it expires.
      isIdle: (live) => valuesIn(live, 'managed.status').some((status) => status.startsWith('PROVISIONING')),
      blocksEarlySwitch: true,
    },
  },
  'compute.subnetworks': {
    clashes: [
      clash({
        reason: "The ranges of a network's subnets can't overlap.",
        within: 'owner',
        sameLink: ['network'],
        overlapping: anyOf('ipCidrRange', 'secondaryIpRanges.ipCidrRange'),
      }),
      clash({
        reason: 'A network has one active proxy-only subnet for each region and purpose.',
        within: 'location',
        same: [among('purpose', 'REGIONAL_MANAGED_PROXY', 'GLOBAL_MANAGED_PROXY'), among('role', 'ACTIVE')],
        sameLink: ['network'],
      }),
    ],
  },
  'compute.vpnTunnels': {
    warmUp: {
      reason: 'A VPN tunnel carries traffic only once its peer has completed the handshake.',
      useBoth: 'route over both tunnels',
      startsIdle: () => true,
      isIdle: isNot('status', 'ESTABLISHED'),
    },
  },
};

function natsIn(router: JsonObject): readonly JsonObject[] {
  return objectsAt(router, 'nats');
}

function natsClash(a: JsonObject, b: JsonObject): boolean {
  const takesAll = (nat: JsonObject) => nat['sourceSubnetworkIpRangesToNat'] === 'ALL_SUBNETWORKS_ALL_IP_RANGES';
  return (takesAll(a) || takesAll(b)) && translateAlike(a, b);
}

/** A private gateway, or one for proxies, exists beside the public one for machines. */
function translateAlike(a: JsonObject, b: JsonObject): boolean {
  return [orElse('type', 'PUBLIC'), orElse('endpointTypes', 'ENDPOINT_TYPE_VM')].every((values) => share(values, a, b));
}

/** The subnets whose primary range the gateway translates. Gateways may divide the secondary ranges among them. */
function wholeSubnets(nat: JsonObject): readonly string[] {
  return objectsAt(nat, 'subnetworks')
    .filter((subnet) => valuesIn(subnet, 'sourceIpRangesToNat').some((ranges) => /^(ALL|PRIMARY)_/.test(ranges)))
    .flatMap((subnet) => valuesIn(subnet, 'name'));
}

/** An inclusive range of ports. Both ends are NaN for an unknown value, which then overlaps nothing. */
type Ports = readonly [first: number, last: number];

function sharePort(a: JsonObject, b: JsonObject): boolean {
  return portsOf(a).some(([first, last]) => portsOf(b).some(([from, to]) => first <= to && from <= last));
}

function portsOf(rule: JsonObject): readonly Ports[] {
  const written = [rule['portRange'], ...listAt(rule, 'ports')].filter((ports) => ports != null && ports !== '');
  if (written.length === 0) return [[0, 65_535]];
  return written.map((ports) => {
    const [first, last = first] = String(ports).split('-');
    return [Number(first), Number(last)];
  });
}
