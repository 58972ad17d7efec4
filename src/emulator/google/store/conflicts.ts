import { isList, isObject, type Json, type JsonObject, objectsAt, ownEntry } from '../../json.ts';
import { ApiError, precondition } from '../wire/errors.ts';
import { refusal } from './fields.ts';
import { isStrict, kindOf, type StoreRequest, stored, storedBelow } from './request.ts';

// Google refuses a resource that claims something which another one has: a range, a port, a network, its one place.

/** Two claims of one `key` conflict if their spans overlap, unless both are shared. A claim without a span has all. */
interface SpanClaim {
  readonly key: string;
  readonly span?: readonly [first: number, last: number];
  readonly isShared?: boolean;
}

interface Exclusion {
  /** The start of the names that compete. */
  readonly among: RegExp;
  readonly claims: (resource: JsonObject, request: StoreRequest) => readonly SpanClaim[];
  readonly refusal: (rival: string) => ApiError;
}

const ANYWHERE = /^/;
const OWNER = /^[^/]+\/[^/]+\//;
const LOCATION = /^(?:projects\/[^/]+\/)?(?:global|(?:locations|regions|zones)\/[^/]+)\//;
const SIBLINGS = /^.*\//;
const ITSELF = /^.*/;

function valuesAt(value: Json | undefined, path: string): readonly string[] {
  if (isList(value)) return value.flatMap((item) => valuesAt(item, path));
  if (path === '') return value == null || isObject(value) ? [] : [String(value)];
  const [key = '', ...rest] = path.split('.');
  return isObject(value) ? valuesAt(value[key], rest.join('.')) : [];
}

/** A link counts from its project on. */
const unlinked = (link: string) => link.replace(/^.*?(?=projects\/)/, '');

/** One claim for each combination of the fields' values. */
const each =
  (...paths: readonly string[]) =>
  (resource: JsonObject): readonly SpanClaim[] =>
    paths
      .reduce(
        (keys, path) => keys.flatMap((key) => valuesAt(resource, path).map((value) => `${key} ${unlinked(value)}`)),
        [''],
      )
      .map((key) => ({ key }));

const THE_ONE = each();

const only =
  (applies: (resource: JsonObject) => boolean, claims: Exclusion['claims']): Exclusion['claims'] =>
  (resource, request) =>
    applies(resource) ? claims(resource, request) : [];

/** The IPv4 ranges in the network that the resource names. */
const ranges =
  (network: string, ...paths: readonly string[]) =>
  (resource: JsonObject): readonly SpanClaim[] => {
    const key = valuesAt(resource, network)[0]?.replace(/.*\//, '') ?? 'default';
    return paths.flatMap((path) => valuesAt(resource, path)).flatMap((cidr) => rangeClaim(key, cidr));
  };

function rangeClaim(key: string, cidr: string): readonly SpanClaim[] {
  const [, address, prefix] = /^(\d+\.\d+\.\d+\.\d+)\/(\d+)$/.exec(cidr) ?? [];
  if (address === undefined) return [];
  const number = address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
  const size = 2 ** (32 - Number(prefix));
  const first = number - (number % size);
  return [{ key, span: [first, first + size - 1] }];
}

/** An address that Google chooses conflicts with none. */
function addressClaims(resource: JsonObject, { body }: StoreRequest): readonly SpanClaim[] {
  const { address, prefixLength = 32, network, subnetwork = network } = resource;
  if (subnetwork === undefined || body['address'] === undefined) return [];
  return rangeClaim(String(subnetwork).replace(/.*\//, ''), `${address}/${prefixLength}`);
}

function portClaims(rule: JsonObject): readonly SpanClaim[] {
  const key = ['IPAddress', 'IPProtocol', 'network', 'sourceIpRanges'].map((path) => valuesAt(rule, path)).join(' ');
  const ports = [...valuesAt(rule, 'portRange'), ...valuesAt(rule, 'ports')];
  if (ports.length === 0) return [{ key }];
  return ports.map((range) => ({ key, span: [Number(range.split('-')[0]), Number(range.split('-').at(-1))] }));
}

function natClaims(router: JsonObject): readonly SpanClaim[] {
  return objectsAt(router, 'nats').map(({ type = 'PUBLIC', endpointTypes = 'ENDPOINT_TYPE_VM', ...nat }) => ({
    key: `${router['network']} ${type} ${endpointTypes}`,
    isShared: nat['sourceSubnetworkIpRangesToNat'] !== 'ALL_SUBNETWORKS_ALL_IP_RANGES',
  }));
}

/** Gateways may divide a subnet's secondary ranges among them, but only one translates its primary range. */
function natSubnetClaims(router: JsonObject): readonly SpanClaim[] {
  return objectsAt(router, 'nats').flatMap(({ type = 'PUBLIC', endpointTypes = 'ENDPOINT_TYPE_VM', ...nat }) =>
    objectsAt(nat, 'subnetworks')
      .filter((subnet) => valuesAt(subnet, 'sourceIpRangesToNat').some((ranges) => !ranges.startsWith('LIST_OF_')))
      .map(({ name }) => ({ key: `${unlinked(String(name))} ${type} ${endpointTypes}` })),
  );
}

function discoveryClaims(config: JsonObject): readonly SpanClaim[] {
  const sources = new Set(objectsAt(config, 'targets').flatMap((target) => Object.keys(target)));
  return [...sources].map((source) => ({ key: `${valuesAt(config, 'orgConfig.location.folderId')} ${source}` }));
}

function tagKeyClaims({ parent, tagValue, tagValueNamespacedName }: JsonObject, request: StoreRequest) {
  const value = tagValueNamespacedName ?? stored(request, String(tagValue))?.['namespacedName'];
  return value === undefined ? [] : [{ key: `${parent} ${String(value).replace(/[^/]+$/, '')}` }];
}

const invalid = (what: string) => (rival: string) => refusal(`${what} It conflicts with '${rival}'.`);
const failed = (what: string) => (rival: string) => precondition([], `${what} It conflicts with '${rival}'.`);
const exists = (what: string) => (rival: string) => new ApiError('ALREADY_EXISTS', `${what} '${rival}' exists.`);

const rule = (among: RegExp, claims: Exclusion['claims'], refusal: Exclusion['refusal']) => ({
  among,
  claims,
  refusal,
});

const RANGE = 'Invalid IP CIDR range.';
const EXTENSION = rule(LOCATION, each('forwardingRules'), failed('The forwarding rule has such an extension.'));
const BOUND_NETWORK = rule(ANYWHERE, each('networks.networkUrl'), invalid('The network is bound to a policy.'));
const TITLE = rule(SIBLINGS, each('title'), exists('The title must be unique.'));
const DISPLAY_NAME = rule(SIBLINGS, each('displayName'), exists('The display name must be unique.'));

/** By service and collection. */
const EXCLUSIONS: Readonly<Record<string, Exclusion | readonly Exclusion[]>> = {
  'accesscontextmanager.accessLevels': TITLE,
  'accesscontextmanager.accessPolicies': rule(
    ANYWHERE,
    ({ parent, scopes = '' }) => [{ key: `${parent} ${scopes}` }],
    exists('The scope has a policy.'),
  ),
  'accesscontextmanager.servicePerimeters': [
    TITLE,
    rule(
      ANYWHERE,
      only(({ perimeterType }) => perimeterType !== 'PERIMETER_TYPE_BRIDGE', each('status.resources')),
      invalid('A resource can be in one regular perimeter only.'),
    ),
  ],
  'aiplatform.runs': DISPLAY_NAME,
  'aiplatform.timeSeries': DISPLAY_NAME,
  'alloydb.instances': rule(
    SIBLINGS,
    only(({ instanceType }) => instanceType === 'PRIMARY', THE_ONE),
    failed('The cluster has a primary instance.'),
  ),
  'apigeeregistry.instances': rule(OWNER, THE_ONE, exists('A project has one instance.')),
  'apihub.apiHubInstances': rule(OWNER, THE_ONE, exists('A project has one instance.')),
  'apihub.apis': rule(SIBLINGS, each('fingerprint'), exists('The fingerprint must be unique.')),
  'backupdr.managementServers': rule(OWNER, THE_ONE, exists('A project has one management server.')),
  'bigqueryreservation.assignments': rule(
    LOCATION,
    ({ assignee, jobType, principal }) => [{ key: `${assignee} ${jobType} ${principal}` }],
    exists('The assignee has an assignment of this job type.'),
  ),
  'cloudidentity.groups': rule(ANYWHERE, each('groupKey.id'), exists('The group key must be unique.')),
  'cloudresourcemanager.tagBindings': rule(ANYWHERE, tagKeyClaims, failed('The resource has a value of this tag key.')),
  'compute.addresses': rule(LOCATION, addressClaims, invalid('The address is reserved.')),
  'compute.autoscalers': rule(LOCATION, each('target'), invalid('The group has an autoscaler.')),
  'compute.firewallPolicies': rule(
    LOCATION,
    (policy) =>
      objectsAt(policy, 'associations').flatMap((one) => ('priority' in one ? [] : each('attachmentTarget')(one))),
    invalid('The target is associated with a firewall policy.'),
  ),
  'compute.forwardingRules': rule(LOCATION, portClaims, invalid('The IP address and port are in use.')),
  'compute.networkEdgeSecurityServices': rule(LOCATION, THE_ONE, invalid('The region has such a service.')),
  'compute.networks': [
    rule(ITSELF, each('peerings.network'), invalid('There is a peering with that network.')),
    rule(ANYWHERE, each('internalIpv6Range'), invalid('The IPv6 range is in use.')),
  ],
  'compute.routers': [
    rule(LOCATION, natClaims, invalid('A NAT for all ranges of all subnets must be the only one.')),
    rule(LOCATION, each('nats.natIps'), invalid('The address is used by a NAT.')),
    rule(LOCATION, natSubnetClaims, invalid('The subnet is used by a NAT.')),
  ],
  'compute.serviceAttachments': rule(LOCATION, each('natSubnets'), invalid('The NAT subnet is in use.')),
  'compute.subnetworks': [
    rule(OWNER, ranges('network', 'ipCidrRange', 'secondaryIpRanges.ipCidrRange'), invalid(RANGE)),
    rule(
      LOCATION,
      only(({ role }) => role === 'ACTIVE', each('network', 'purpose')),
      invalid('The region has an active subnet of this purpose.'),
    ),
  ],
  'container.clusters': rule(OWNER, ranges('network', 'privateClusterConfig.masterIpv4CidrBlock'), invalid(RANGE)),
  'datafusion.instances': rule(OWNER, ranges('networkConfig.network', 'networkConfig.ipAllocation'), invalid(RANGE)),
  'dlp.discoveryConfigs': rule(SIBLINGS, discoveryClaims, exists('The source has a discovery configuration.')),
  'dns.managedZones': rule(
    ANYWHERE,
    each('dnsName', 'privateVisibilityConfig.networks.networkUrl'),
    invalid('The network has a private zone of this name.'),
  ),
  'dns.policies': BOUND_NETWORK,
  'dns.responsePolicies': BOUND_NETWORK,
  'dns.rules': rule(SIBLINGS, each('dnsName'), exists('The DNS name must be unique.')),
  'eventarc.googleApiSources': rule(LOCATION, THE_ONE, failed('The region has a Google API source.')),
  'eventarc.messageBuses': rule(LOCATION, THE_ONE, failed('The region has a message bus.')),
  'file.instances': rule(OWNER, ranges('networks.network', 'networks.reservedIpRange'), invalid(RANGE)),
  'firestore.backupSchedules': rule(
    SIBLINGS,
    (schedule) => [{ key: 'dailyRecurrence' in schedule ? 'daily' : 'weekly' }],
    exists('A database has one schedule of each recurrence.'),
  ),
  'firestore.changeStreams': rule(
    SIBLINGS,
    (stream) => [{ key: valuesAt(stream, 'collectionGroupScope.collectionGroupId').join() }],
    exists('The scope has a change stream.'),
  ),
  'logging.links': rule(SIBLINGS, THE_ONE, failed('The bucket has a link.')),
  'managedidentities.domains': rule(
    ANYWHERE,
    (domain) =>
      valuesAt(domain, 'authorizedNetworks').flatMap((network) =>
        rangeClaim(network, String(domain['reservedIpRange'])),
      ),
    invalid(RANGE),
  ),
  'netapp.backupVaults': rule(LOCATION, THE_ONE, failed('The region has a backup vault.')),
  'netapp.kmsConfigs': rule(LOCATION, THE_ONE, failed('The region has a CMEK policy.')),
  'networkconnectivity.internalRanges': rule(OWNER, ranges('network', 'ipCidrRange'), invalid(RANGE)),
  'networkconnectivity.serviceConnectionPolicies': rule(
    LOCATION,
    each('network', 'serviceClass'),
    exists('The network has a policy for this service class.'),
  ),
  'networkconnectivity.spokes': rule(ANYWHERE, each('linkedVpcNetwork.uri'), failed('The network is a spoke.')),
  'networksecurity.dnsThreatDetectors': rule(OWNER, THE_ONE, failed('The project has a detector.')),
  'networksecurity.firewallEndpointAssociations': rule(
    LOCATION,
    each('network'),
    failed('The network has an endpoint.'),
  ),
  'networkservices.lbEdgeExtensions': EXTENSION,
  'networkservices.lbRouteExtensions': EXTENSION,
  'networkservices.lbTrafficExtensions': EXTENSION,
  'oracledatabase.autonomousDatabases': rule(OWNER, each('database'), exists('The database name must be unique.')),
  'redis.instances': rule(OWNER, ranges('authorizedNetwork', 'reservedIpRange'), invalid(RANGE)),
  'securityposture.postureDeployments': rule(OWNER, each('targetResource'), failed('The target has a posture.')),
  'spanner.instances': DISPLAY_NAME,
  'tpu.nodes': rule(OWNER, ranges('networkConfig.network', 'cidrBlock'), invalid(RANGE)),
  'vmwareengine.networkPolicies': rule(LOCATION, each('vmwareEngineNetwork'), exists('The network has a policy.')),
  'vpcaccess.connectors': [
    rule(OWNER, ranges('network', 'ipCidrRange'), invalid(RANGE)),
    rule(LOCATION, each('subnet.name'), invalid('The subnet is used by a connector.')),
  ],
};

function conflict(a: SpanClaim, b: SpanClaim): boolean {
  const overlap = !a.span || !b.span || (a.span[0] <= b.span[1] && b.span[0] <= a.span[1]);
  return a.key === b.key && overlap && !(a.isShared && b.isShared);
}

/** Throws if a write adds a conflict. State that was made without `strictWorkloads` may have some, and keeps them. */
export function checkExclusions(resource: JsonObject, live: JsonObject | undefined, request: StoreRequest): void {
  if (!isStrict(request)) return;
  const { name, collection } = request;
  for (const { among, claims, refusal } of [ownEntry(EXCLUSIONS, kindOf(request)) ?? []].flat()) {
    const [wanted, held] = [claims(resource, request), live === undefined ? [] : claims(live, request)];
    const contradicts = (own: readonly SpanClaim[]) =>
      own.some((a, at) => own.slice(at + 1).some((b) => conflict(a, b)));
    if (contradicts(wanted) && !contradicts(held)) throw refusal(name);
    if (among === ITSELF || wanted.length === 0) continue;
    const rival = storedBelow(request, among.exec(name)?.[0] ?? name).find(([other, fields]) => {
      // A tag binding's name ends with that of its value.
      if (other === name || !(other.split('/').at(-2) === collection || other.startsWith('tagBindings/'))) return false;
      const theirs = claims(fields, request);
      const meets = (own: readonly SpanClaim[]) => own.some((a) => theirs.some((b) => conflict(a, b)));
      return meets(wanted) && !meets(held);
    });
    if (rival !== undefined) throw refusal(rival[0]);
  }
}
