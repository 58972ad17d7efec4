import { jsonEquals, textAt } from '../../../../core/values/value.ts';
import type { Defaults, DefaultValue } from '../../definition/terraform-rules.ts';
import { locationIn } from '../../tables/names.ts';

const PUBLIC_ENDPOINT = { enabled: true, enablePublicEndpoint: true };

const isOwnZone: DefaultValue = (zones, { resource }) => jsonEquals(zones, [locationIn(textAt(resource, 'name'))]);

export const CONTAINER_DEFAULTS: Readonly<Record<string, Defaults>> = {
  // The nodes of a pool, or of a cluster that declares its pools itself.
  container: {
    zeros: 'windowsNodeConfig queuedProvisioning config.loggingConfig advancedMachineFeatures .config .networkConfig',
    values: {
      upgradeSettings: (value) =>
        [{}, { strategy: 'SURGE' }].some((more) => jsonEquals(value, { maxSurge: 1, ...more })),
      'config.metadata': { 'disable-legacy-endpoints': 'true' },
      'config.shieldedInstanceConfig': { enableIntegrityMonitoring: true },
      'variantConfig.variant': 'DEFAULT',
    },
  },
  'container.clusters': {
    zeros: `legacyAbac.enabled autopilot.enabled binaryAuthorization.enabled networkPolicy.enabled maintenancePolicy
      notificationConfig pubsub.enabled defaultComputeClassConfig defaultComputeClassConfig.enabled
      controlPlaneEndpointsConfig dnsEndpointConfig allowExternalTraffic enableK8sCertsViaDns enableK8sTokensViaDns
      addonsConfig horizontalPodAutoscaling httpLoadBalancing dnsCacheConfig gcsFuseCsiDriverConfig
      gcpFilestoreCsiDriverConfig configConnectorConfig authenticatorGroupsConfig defaultMaxPodsConstraint
      enterpriseConfig ipAllocationPolicy podCidrOverprovisionConfig clientCertificateConfig
      masterAuthorizedNetworksConfig privateClusterConfig advancedDatapathObservabilityConfig defaultSnatStatus
      serviceExternalIpsConfig nodePoolAutoConfig nodePoolDefaults nodeConfigDefaults nodeConfigDefaults.loggingConfig
      securityPostureConfig costManagementConfig verticalPodAutoscaling userManagedKeysConfig`,
    values: {
      '.locations': isOwnZone,
      'nodePools.locations': (zones, { resource }) => jsonEquals(zones, resource['locations']),
      'nodePools.maxPodsConstraint': (value, { resource: { defaultMaxPodsConstraint = { maxPodsPerNode: 110 } } }) =>
        String(Object.values(value ?? {})) === String(Object.values(defaultMaxPodsConstraint ?? {})),
      ipEndpointsConfig: (value) =>
        [{}, { authorizedNetworksConfig: {} }].some((open) => jsonEquals(value, { ...PUBLIC_ENDPOINT, ...open })),
      kubernetesDashboard: { disabled: true },
      networkPolicyConfig: { disabled: true },
      gcePersistentDiskCsiDriverConfig: { enabled: true },
      'ipAllocationPolicy.stackType': 'IPV4',
      'networkConfig.datapathProvider': 'LEGACY_DATAPATH',
      'advancedDatapathObservabilityConfig.relayMode': 'DISABLED',
      'securityPostureConfig.mode': 'BASIC',
      'securityPostureConfig.vulnerabilityMode': 'VULNERABILITY_DISABLED',
      shieldedNodes: { enabled: true },
      'autoscaling.autoscalingProfile': 'BALANCED',
      databaseEncryption: { state: 'DECRYPTED' },
    },
  },
};
