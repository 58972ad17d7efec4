import { jsonEquals, textAt } from '../../../../core/values/value.ts';
import { type Defaults, type DefaultsByKind, NEVER } from '../../definition/default-values.ts';

const MACHINE: Defaults = {
  zeros: `scheduling preemptible tags metadata canIpForward deletionProtection startRestricted displayDevice enableDisplay
    advancedMachineFeatures confidentialInstanceConfig enableConfidentialCompute maxRunDuration.seconds`,
  values: {
    automaticRestart: true,
    onHostMaintenance: 'MIGRATE',
    provisioningModel: 'STANDARD',
    'disks.mode': 'READ_WRITE',
    'disks.type': 'PERSISTENT',
    'disks.interface': 'SCSI',
    deviceName: /^persistent-disk-\d+$/,
    networkPerformanceConfig: { totalEgressBandwidthTier: 'DEFAULT' },
    'accessConfigs.type': 'ONE_TO_ONE_NAT',
  },
  ofCreate: {
    // Google numbers the other disks by their position.
    deviceName: (value, { holder }) => value === 'persistent-disk-0' && holder['boot'] === true,
    diskName: (value, { resource }) => textAt(resource, 'name').endsWith(`/instances/${value}`),
    params: {},
    shieldedInstanceConfig: (value) =>
      [{}, { enableSecureBoot: false }].some((off) =>
        jsonEquals(value, { enableVtpm: true, enableIntegrityMonitoring: true, ...off }),
      ),
    shieldedInstanceIntegrityPolicy: { updateAutoLearnPolicy: true },
  },
};

export const COMPUTE_DEFAULTS: DefaultsByKind = {
  compute: {
    zeros: '.logConfig.enable logConfig iap',
    values: { networkTier: 'PREMIUM', stackType: 'IPV4_ONLY', compressionMode: 'DISABLED' },
  },
  'compute.autoscalers': { values: { predictiveMethod: 'NONE', 'autoscalingPolicy.mode': 'ON' } },
  'compute.backendServices': {
    zeros: 'affinityCookieTtlSec',
    values: { 'backends.capacityScaler': 1, portName: 'http' },
    ofCreate: { '.protocol': 'HTTP' },
  },
  'compute.disks': { values: { physicalBlockSizeBytes: '4096' } },
  'compute.healthChecks': { values: { requestPath: '/' }, ofCreate: { port: NEVER } },
  'compute.httpHealthChecks': { values: { port: 80, requestPath: '/', checkIntervalSec: 5, timeoutSec: 5 } },
  'compute.instanceGroupManagers': {
    zeros: `instanceLifecyclePolicy instanceFlexibilityPolicy resourcePolicies standbyPolicy statefulPolicy preservedState
      updatePolicy`,
    values: { listManagedInstancesResults: 'PAGELESS', 'versions.targetSize': {} },
  },
  'compute.instances': MACHINE,
  'compute.instanceTemplates': MACHINE,
  'compute.networks': {
    zeros: 'routingConfig enableUlaInternalIpv6',
    values: {
      mtu: 1460,
      routingMode: 'REGIONAL',
      bgpBestPathSelectionMode: 'LEGACY',
      networkFirewallPolicyEnforcementOrder: 'AFTER_CLASSIC_FIREWALL',
    },
  },
  'compute.reservations': { values: { shareSettings: { shareType: 'LOCAL' } } },
  'compute.routers': { values: { advertiseMode: 'DEFAULT' } },
  'compute.routers.bgpPeers': { values: { advertiseMode: 'DEFAULT' } },
  'compute.routers.nats': {
    zeros: 'enableDynamicPortAllocation enableEndpointIndependentMapping',
    ofCreate: { 'logConfig.enable': NEVER },
  },
  'compute.securityPolicies': { zeros: 'rules.preview', values: { '.type': 'CLOUD_ARMOR' } },
  'compute.subnetworks': {
    zeros: 'allowSubnetCidrRoutesOverlap privateIpGoogleAccess',
    values: {
      aggregationInterval: 'INTERVAL_5_SEC',
      flowSampling: 0.5,
      purpose: 'PRIVATE',
      privateIpv6GoogleAccess: 'DISABLE_GOOGLE_ACCESS',
    },
  },
  'compute.targetHttpsProxies': { values: { quicOverride: 'NONE' } },
  'compute.vpnTunnels': { values: { ikeVersion: 2 } },
};
