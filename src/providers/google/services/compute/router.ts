import {
  type Json,
  type JsonObject,
  listAt,
  listOf,
  objectOf,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { protects } from '../../../kit/dangers.ts';
import { VARIES, ZERO } from '../../definition/field-facts.ts';
import { unless } from '../../generic/model/common-rules.ts';
import { inherit } from '../../generic/model/inherit.ts';
import { type KindRules, refine } from '../../generic/model/kind-rules.ts';
import { usersAmong } from './resource-users.ts';
import { LINKED_INTERFACES, withOwnLists } from './router-lists.ts';

const namesPolicy = (peer: Json) =>
  ['importPolicies', 'exportPolicies'].some((key) => listOf(objectOf(peer)[key]).length > 0);

const router = refine('compute.routers', {
  summary: 'network {network:id}',
  example: { project: 'acme-net', region: 'europe-west1', name: 'egress', network: 'shared' },
  changes: {
    knownInDepth: true,
    changeable: ['bgpPeers', 'interfaces', 'nats'],
    fixed: ['network', 'encryptedInterconnectRouter'],
  },
  // A NAT's own step has this from the provider's facts, which `inherit` does not read.
  compare: { notReturned: ['nats.autoNetworkTier'] },
  lists: {
    // A PATCH replaces these lists, and other steps and tools add to them.
    shared: { nats: true, interfaces: true, bgpPeers: true },
    keyed: { nats: 'name', interfaces: 'name', bgpPeers: 'name' },
    // A route policy, with its named sets, has an effect only on a peer that names it.
    lacksMembers: (live) => !listOf(live['bgpPeers']).some(namesPolicy),
  },
  deletion: { refused: { users: usersAmong(['vpnTunnels']) } },
  replacement: { needs: ['network'] },
  create: { backLink: LINKED_INTERFACES },
  extend: withOwnLists,
  fields: { 'bgp.advertiseMode': { absent: 'DEFAULT' } },
});

const WITH_ROUTER = { per: 'routers', with: 'routers' };
const CHANGE = ['compute.routers.update'];

/** The rules of an element of one of the router's lists. */
function partOfRouter(list: string, type: string, afterDelete?: typeof withoutItsKey): KindRules {
  return {
    naming: {
      part: { of: router.kind, list, key: 'name', type, ...(afterDelete && { afterDelete }) },
    },
    permissions: { create: CHANGE, update: CHANGE, delete: CHANGE, read: ['compute.routers.get'] },
    traits: { isElement: true },
  };
}

const nat = refine('compute.routers.nats', {
  noun: 'NAT gateway',
  example: {
    project: 'acme-net',
    region: 'europe-west1',
    router: 'egress',
    name: 'all',
    natIpAllocateOption: 'AUTO_ONLY',
    sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES',
  },
  ...partOfRouter('nats', 'RouterNat'),
  changes: { knownInDepth: true, fixed: ['type', 'endpointTypes'] },
  compare: {
    // Google rounds up to a power of two.
    same: { minPortsPerVm: (declared, live) => 2 ** Math.ceil(Math.log2(Number(declared))) === live },
  },
  choices: {
    ruledOut: {
      natIps: unless('natIpAllocateOption', 'MANUAL_ONLY'),
      subnetworks: unless('sourceSubnetworkIpRangesToNat', 'LIST_OF_SUBNETWORKS'),
    },
  },
  create: { refusal: whyRuleLacksRanges },
  dangers: { 'logConfig.enable': protects() },
  fields: {
    'enableDynamicPortAllocation enableEndpointIndependentMapping': { absent: ZERO },
    'logConfig.enable': { created: VARIES },
    // Google lowers it from 120 to 30, region by region.
    tcpTimeWaitTimeoutSec: { neverSent: true },
  },
});

const routerInterface = refine('compute.routers.interfaces', {
  noun: 'router interface',
  example: { project: 'acme-net', region: 'europe-west1', router: 'egress', name: 'office', ipRange: '169.254.7.1/30' },
  ...partOfRouter('interfaces', 'RouterInterface'),
  lock: WITH_ROUTER,
  order: { uses: (desired) => sibling(desired, 'interfaces', 'redundantInterface') },
});

const peer = refine('compute.routers.bgpPeers', {
  noun: 'BGP peer',
  example: {
    project: 'acme-net',
    region: 'europe-west1',
    router: 'egress',
    name: 'office',
    interfaceName: 'office',
    peerAsn: 64601,
    peerIpAddress: '169.254.7.2',
  },
  ...partOfRouter('bgpPeers', 'RouterBgpPeer', withoutItsKey),
  lock: WITH_ROUTER,
  changes: {
    changeable: [
      'advertiseMode',
      'advertisedGroups',
      'advertisedIpRanges',
      'advertisedRoutePriority',
      'bfd',
      'customLearnedIpRanges',
      'customLearnedRoutePriority',
      'enable',
      'enableIpv4',
      'enableIpv6',
      'exportPolicies',
      'importPolicies',
      'peerAsn',
    ],
  },
  // Google turns IPv6 on by default for a peer with an IPv6 address.
  compare: { keepFalse: ['enableIpv6'] },
  order: { uses: (desired) => sibling(desired, 'interfaces', 'interfaceName') },
  create: {
    refusal: ({ md5AuthenticationKeyName }) =>
      md5AuthenticationKeyName == null
        ? null
        : {
            detail: 'Google takes a peer with an MD5 key only in the request that adds the key to the router.',
            hint: "Declare this peer under bgpPeers in the router's step, beside md5AuthenticationKeys.",
          },
  },
  dangers: { md5AuthenticationKeyName: protects() },
  fields: { advertiseMode: { absent: 'DEFAULT' } },
});

/** The name of the element of the same router that a field names. */
function sibling(desired: ValueObject, list: string, field: string): string[] {
  const id = textAt(desired, field);
  return id === '' ? [] : [textAt(desired, 'name').replace(/[^/]+\/[^/]+$/, `${list}/${id}`)];
}

/** Google refuses a key that no peer uses. */
function withoutItsKey({ md5AuthenticationKeyName: name }: JsonObject, holder: JsonObject): JsonObject {
  const others = listOf(holder['md5AuthenticationKeys']).filter((key) => objectOf(key)['name'] !== name);
  return name === undefined ? {} : { md5AuthenticationKeys: others };
}

/** A private NAT has no addresses but those of its rules. */
function whyRuleLacksRanges({ type, rules }: JsonObject) {
  const hasRanges = (rule: Json) => listAt(objectOf(objectOf(rule)['action']), 'sourceNatActiveRanges').length > 0;
  if (type !== 'PRIVATE' || listOf(rules).every(hasRanges)) return null;
  const hint = 'Give each rule action.sourceNatActiveRanges, a list of subnets for private NAT.';
  return { detail: 'Google refuses a rule of a private NAT that has no ranges.', hint };
}

export const refinement = [
  inherit(
    router,
    { from: nat, list: 'nats', key: 'name' },
    { from: routerInterface, list: 'interfaces', key: 'name' },
    { from: peer, list: 'bgpPeers', key: 'name' },
  ),
  nat,
  routerInterface,
  peer,
];
