import { google, PROJECT, PROJECT_ID, REGION, ZONE } from './google-kind.ts';
import {
  at,
  byHand,
  DESCRIPTION,
  fixed,
  type Kind,
  labels,
  mutable,
  type Names,
  type Traits,
  text,
  usually,
} from './kind.ts';

const GLOBAL = `${PROJECT}/global`;
const REGIONAL = `${PROJECT}/regions/${REGION}`;
const ZONAL = `${PROJECT}/zones/${ZONE}`;
const FIXED_DESCRIPTION = fixed('description', 'first', 'second');
/** Google holds a machine's type as a link, whatever form it was given in. */
const machineTypeLink = (type: string) => `https://www.googleapis.com/compute/v1/${ZONAL}/machineTypes/${type}`;
const BOOT_DISK = {
  boot: true,
  autoDelete: true,
  initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' },
};

export const networkOf = (names: Names) => `${GLOBAL}/networks/${names.of('network')}`;
const subnetOf = (names: Names) => `${REGIONAL}/subnetworks/${names.of('subnet')}`;
const backendOf = (names: Names) => `${GLOBAL}/backendServices/${names.of('backend')}`;
const urlMapOf = (names: Names) => `${GLOBAL}/urlMaps/${names.of('urlmap')}`;
const certificatesOf = (names: Names) => [`${GLOBAL}/sslCertificates/${names.of('tls')}`];
const policyOf = (names: Names) => `${GLOBAL}/firewallPolicies/${names.of('fwpolicy')}`;

function compute(id: string, scope: string, collection: string, fields: Kind['input'], traits: Traits): Kind {
  const input = (names: Names) => ({ name: `${scope}/${collection}/${names.name}`, ...fields(names) });
  return google(id, `compute.${collection}`, input, traits);
}

export const COMPUTE_KINDS: readonly Kind[] = [
  compute('network', GLOBAL, 'networks', () => ({ autoCreateSubnetworks: false }), {
    mutableFields: [usually('REGIONAL', mutable('routingConfig.routingMode', 'GLOBAL', 'REGIONAL')), FIXED_DESCRIPTION],
  }),
  compute(
    'subnet',
    REGIONAL,
    'subnetworks',
    (names) => ({ network: networkOf(names), ipCidrRange: `10.${names.number}.0.0/24` }),
    {
      needs: ['network'],
      isSole: true,
      mutableFields: [mutable('privateIpGoogleAccess', true, false), FIXED_DESCRIPTION],
    },
  ),
  compute(
    'firewall',
    GLOBAL,
    'firewalls',
    (names) => ({
      network: networkOf(names),
      sourceRanges: ['10.0.0.0/8'],
      allowed: [{ IPProtocol: 'tcp', ports: ['22'] }],
    }),
    {
      needs: ['network'],
      mutableFields: [
        mutable('sourceRanges', ['10.0.0.0/8'], ['192.0.2.0/24'], ['0.0.0.0/0']),
        mutable('priority', 900, 800),
        DESCRIPTION,
      ],
    },
  ),
  compute(
    'route',
    GLOBAL,
    'routes',
    (names) => ({
      network: networkOf(names),
      destRange: '199.36.153.8/30',
      nextHopGateway: 'default-internet-gateway',
    }),
    { needs: ['network'], mutableFields: [fixed('priority', 900, 800)] },
  ),
  compute('router', REGIONAL, 'routers', (names) => ({ network: networkOf(names) }), {
    needs: ['network'],
    mutableFields: [DESCRIPTION],
  }),
  google(
    'nat',
    'compute.routers.nats',
    (names) => ({
      name: `${REGIONAL}/routers/${names.of('router')}/nats/${names.name}`,
      natIpAllocateOption: 'AUTO_ONLY',
      sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_PRIMARY_IP_RANGES',
    }),
    { needs: ['router'], mutableFields: [mutable('minPortsPerVm', 128, 256), mutable('udpIdleTimeoutSec', 40, 50)] },
  ),
  google(
    'routerlink',
    'compute.routers.interfaces',
    (names) => ({ name: `${REGIONAL}/routers/${names.of('router')}/interfaces/${names.name}` }),
    { needs: ['router'], mutableFields: [mutable('ipRange', '169.254.7.1/30', '169.254.8.1/30')] },
  ),
  google(
    'bgppeer',
    'compute.routers.bgpPeers',
    (names) => ({ name: `${REGIONAL}/routers/${names.of('router')}/bgpPeers/${names.name}`, peerAsn: 64601 }),
    { needs: ['router'], mutableFields: [mutable('advertisedRoutePriority', 50, 200)] },
  ),
  compute('far', GLOBAL, 'networks', () => ({ autoCreateSubnetworks: false }), {}),
  google(
    'peering',
    'compute.networks.peerings',
    (names) => ({ from: networkOf(names), name: names.name, network: `${GLOBAL}/networks/${names.of('far')}` }),
    {
      needs: ['network', 'far'],
      isSole: true,
      mutableFields: [mutable('exportCustomRoutes', true, false), mutable('importCustomRoutes', true, false)],
    },
  ),
  compute('address', REGIONAL, 'addresses', () => ({}), { mutableFields: [...labels(), FIXED_DESCRIPTION] }),
  compute(
    'range',
    GLOBAL,
    'addresses',
    (names) => ({ network: networkOf(names), addressType: 'INTERNAL', purpose: 'VPC_PEERING', prefixLength: 16 }),
    { needs: ['network'] },
  ),
  google(
    'private',
    'servicenetworking.services.connections',
    (names) => ({ network: networkOf(names), reservedPeeringRanges: [names.of('range')] }),
    { loop: 'Google: CheckedWrite', needs: ['network', 'range'], namedAfter: 'network' },
  ),
  compute('fwpolicy', GLOBAL, 'firewallPolicies', () => ({}), { mutableFields: [DESCRIPTION] }),
  google(
    'fwrule',
    'compute.firewallPolicies.rules',
    (names) => ({
      policy: policyOf(names),
      priority: 1000,
      action: 'deny',
      direction: 'INGRESS',
      match: { srcIpRanges: ['0.0.0.0/0'], layer4Configs: [{ ipProtocol: 'tcp', ports: ['3389'] }] },
    }),
    {
      needs: ['fwpolicy'],
      namedAfter: 'fwpolicy',
      mutableFields: [DESCRIPTION, mutable('action', 'deny', 'goto_next')],
    },
  ),
  google(
    'fwlink',
    'compute.firewallPolicies.associations',
    (names) => ({ policy: policyOf(names), name: names.name, attachmentTarget: networkOf(names) }),
    { needs: ['fwpolicy', 'network'], isSole: true },
  ),
  compute(
    'tunnel',
    REGIONAL,
    'vpnTunnels',
    () => ({ peerIp: '203.0.113.9', sharedSecret: '{{ env.SIMULATED_SECRET }}' }),
    {
      mutableFields: [FIXED_DESCRIPTION],
    },
  ),
  compute(
    'wire',
    GLOBAL,
    'interconnects',
    () => ({
      customerName: 'Acme',
      interconnectType: 'DEDICATED',
      linkType: 'LINK_TYPE_ETHERNET_10G_LR',
      location: `${GLOBAL}/interconnectLocations/ams-zone1-1236`,
      requestedLinkCount: 1,
    }),
    { mutableFields: [DESCRIPTION, mutable('requestedLinkCount', 1, 2, 3), ...labels()] },
  ),
  google('item', 'compute.projects.metadata', ({ name }) => ({ project: PROJECT_ID, key: name, value: 'first' }), {
    type: 'compute.items',
    loop: 'Google: CheckedWrite',
    mutableFields: [text('value')],
  }),
  google(
    'engine',
    'serviceusage.services.enable',
    (names) => ({ project_id: names.of('project'), service: 'compute.googleapis.com' }),
    {
      type: 'api',
      loop: 'Google: services',
      needs: ['project', 'billing'],
      namedAfter: 'project',
    },
  ),
  google('host', 'compute.sharedVpcHosts', (names) => ({ project_id: names.of('project') }), {
    loop: 'Google: SingleWrite',
    needs: ['project', 'engine'],
    namedAfter: 'project',
  }),
  google(
    'guest',
    'compute.sharedVpcServiceProjects',
    (names) => ({ host_project: names.of('project'), project_id: `tenant-${names.name}` }),
    {
      loop: 'Google: SingleWrite',
      needs: ['project', 'host'],
      namedAfter: 'project',
    },
  ),

  compute('disk', ZONAL, 'disks', () => ({ sizeGb: 10 }), {
    holdsData: true,
    mutableFields: [...labels(), FIXED_DESCRIPTION],
  }),
  compute(
    'machine',
    ZONAL,
    'instances',
    (names) => ({ machineType: 'e2-small', disks: [BOOT_DISK], networkInterfaces: [{ subnetwork: subnetOf(names) }] }),
    {
      needs: ['subnet'],
      holdsData: true,
      keys: { allow_restart: true },
      mutableFields: [
        ...labels(),
        at('machineType', mutable('machineType', 'e2-small', 'e2-medium', 'e2-micro'), machineTypeLink),
        mutable('tags.items', ['web'], ['web', 'ssh']),
        byHand('metadata.items', [{ key: 'ssh-keys', value: `guest:ssh-ed25519 ${'A'.repeat(68)} guest` }]),
      ],
    },
  ),
  compute('crew', ZONAL, 'instanceGroups', () => ({}), {
    mutableFields: [
      mutable('namedPorts', [{ name: 'http', port: 80 }], [{ name: 'http', port: 8080 }]),
      FIXED_DESCRIPTION,
    ],
  }),
  compute(
    'reserved',
    ZONAL,
    'reservations',
    () => ({ specificReservation: { count: '1', instanceProperties: { machineType: 'e2-small' } } }),
    { mutableFields: [mutable('specificReservation.count', '1', '2', '3'), FIXED_DESCRIPTION] },
  ),
  compute(
    'booking',
    ZONAL,
    'futureReservations',
    () => ({
      timeWindow: { startTime: '2031-01-01T00:00:00Z', endTime: '2031-02-01T00:00:00Z' },
      specificSkuProperties: { totalCount: '1', instanceProperties: { machineType: 'e2-small' } },
    }),
    { mutableFields: [mutable('specificSkuProperties.totalCount', '1', '2', '3')] },
  ),
  compute(
    'template',
    GLOBAL,
    'instanceTemplates',
    (names) => ({
      properties: { machineType: 'e2-small', disks: [BOOT_DISK], networkInterfaces: [{ subnetwork: subnetOf(names) }] },
    }),
    { needs: ['subnet'], mutableFields: [FIXED_DESCRIPTION] },
  ),
  compute(
    'fleet',
    ZONAL,
    'instanceGroupManagers',
    (names) => ({
      instanceTemplate: `${GLOBAL}/instanceTemplates/${names.of('template')}`,
      baseInstanceName: 'web',
      targetSize: 1,
    }),
    {
      needs: ['template'],
      mutableFields: [
        fixed('baseInstanceName', 'web', 'app'),
        usually('OPPORTUNISTIC', mutable('updatePolicy.type', 'PROACTIVE', 'OPPORTUNISTIC')),
      ],
    },
  ),
  compute(
    'scaler',
    ZONAL,
    'autoscalers',
    (names) => ({
      target: `${ZONAL}/instanceGroupManagers/${names.of('fleet')}`,
      autoscalingPolicy: { maxNumReplicas: 3 },
    }),
    { needs: ['fleet'], isSole: true },
  ),

  compute('check', GLOBAL, 'healthChecks', () => ({ type: 'TCP', tcpHealthCheck: { port: 80 } }), {
    mutableFields: [mutable('tcpHealthCheck.port', 80, 81, 82), DESCRIPTION],
  }),
  compute('armor', GLOBAL, 'securityPolicies', () => ({}), { mutableFields: [DESCRIPTION] }),
  compute(
    'neg',
    REGIONAL,
    'networkEndpointGroups',
    () => ({ networkEndpointType: 'SERVERLESS', cloudRun: { service: 'shop' } }),
    {
      mutableFields: [FIXED_DESCRIPTION],
    },
  ),
  compute(
    'backend',
    GLOBAL,
    'backendServices',
    (names) => ({ healthChecks: [`${GLOBAL}/healthChecks/${names.of('check')}`] }),
    {
      needs: ['check'],
      mutableFields: [mutable('timeoutSec', 40, 50), DESCRIPTION],
    },
  ),
  compute('static', GLOBAL, 'backendBuckets', (names) => ({ bucketName: names.of('bucket') }), {
    needs: ['bucket'],
    mutableFields: [DESCRIPTION],
  }),
  compute('urlmap', GLOBAL, 'urlMaps', (names) => ({ defaultService: backendOf(names) }), {
    needs: ['backend'],
    mutableFields: [DESCRIPTION],
  }),
  compute('tls', GLOBAL, 'sslCertificates', () => ({ type: 'MANAGED', managed: { domains: ['acme.example'] } }), {
    mutableFields: [FIXED_DESCRIPTION],
  }),
  compute('http', GLOBAL, 'targetHttpProxies', (names) => ({ urlMap: urlMapOf(names) }), { needs: ['urlmap'] }),
  compute(
    'https',
    GLOBAL,
    'targetHttpsProxies',
    (names) => ({ urlMap: urlMapOf(names), sslCertificates: certificatesOf(names) }),
    {
      needs: ['urlmap', 'tls'],
      mutableFields: [mutable('quicOverride', 'ENABLE', 'DISABLE')],
    },
  ),
  compute(
    'ssl',
    GLOBAL,
    'targetSslProxies',
    (names) => ({ service: backendOf(names), sslCertificates: certificatesOf(names) }),
    {
      needs: ['backend', 'tls'],
      mutableFields: [usually('NONE', mutable('proxyHeader', 'NONE', 'PROXY_V1'))],
    },
  ),
  compute('tcp', GLOBAL, 'targetTcpProxies', (names) => ({ service: backendOf(names) }), {
    needs: ['backend'],
    mutableFields: [usually('NONE', mutable('proxyHeader', 'NONE', 'PROXY_V1'))],
  }),
  compute(
    'frontend',
    GLOBAL,
    'forwardingRules',
    (names) => ({ portRange: '80', target: `${GLOBAL}/targetHttpProxies/${names.of('http')}` }),
    { needs: ['http'], mutableFields: [...labels(), FIXED_DESCRIPTION] },
  ),
];
