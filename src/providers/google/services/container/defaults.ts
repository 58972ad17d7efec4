import { jsonEquals, textAt } from '../../../../core/values/value.ts';
import { type DefaultsByKind, type DefaultValue, NEVER } from '../../definition/default-values.ts';
import { locationIn } from '../../tables/names.ts';

const PUBLIC_ENDPOINT = { enabled: true, enablePublicEndpoint: true };

const isOwnZone: DefaultValue = (zones, { resource }) =>
  jsonEquals(zones, [resource['zone'] ?? locationIn(textAt(resource, 'name'))]);

const isUnrestricted: DefaultValue = (value) =>
  [{}, { gcpPublicCidrsAccessEnabled: true }].some((open) => jsonEquals(value, open));

export const CONTAINER_DEFAULTS: DefaultsByKind = {
  // The nodes of a pool, or of a cluster that declares its pools itself.
  container: {
    zeros: `windowsNodeConfig queuedProvisioning config.loggingConfig advancedMachineFeatures .config networkConfig
      legacyAbac autopilot autoscaling binaryAuthorization window networkPolicy pubsub variantConfig masterAuth
      minNodeCount totalMinNodeCount secondaryBootDiskUpdateStrategy`,
    values: {
      'variantConfig.variant': 'DEFAULT',
      'upgradeSettings.strategy': 'SURGE',
      serviceAccount: 'default',
      'networkTierConfig.networkTier': 'NETWORK_TIER_DEFAULT',
    },
    ofCreate: {
      upgradeSettings: (value) =>
        [{}, { strategy: 'SURGE' }].some((more) => jsonEquals(value, { maxSurge: 1, ...more })),
      'config.metadata': { 'disable-legacy-endpoints': 'true' },
      'config.shieldedInstanceConfig': { enableIntegrityMonitoring: true },
      'config.diskSizeGb': 100,
      'config.diskType': 'pd-balanced',
      imageType: 'COS_CONTAINERD',
      management: { autoUpgrade: true, autoRepair: true },
      clusterSecondaryRangeName: /^gke-.+-pods-\w{8}$/,
      servicesSecondaryRangeName: /^gke-.+-services-\w{8}$/,
      podRange: /^gke-.+-pods-\w{8}$/,
    },
  },
  'container.clusters': {
    zeros: `legacyAbac.enabled autopilot.enabled binaryAuthorization.enabled networkPolicy.enabled maintenancePolicy
      notificationConfig pubsub.enabled defaultComputeClassConfig defaultComputeClassConfig.enabled
      controlPlaneEndpointsConfig dnsEndpointConfig allowExternalTraffic enableK8sCertsViaDns enableK8sTokensViaDns
      addonsConfig horizontalPodAutoscaling httpLoadBalancing dnsCacheConfig gcsFuseCsiDriverConfig
      gcpFilestoreCsiDriverConfig configConnectorConfig authenticatorGroupsConfig
      enterpriseConfig ipAllocationPolicy podCidrOverprovisionConfig clientCertificateConfig
      privateClusterConfig advancedDatapathObservabilityConfig defaultSnatStatus
      serviceExternalIpsConfig nodePoolAutoConfig nodePoolDefaults nodeConfigDefaults nodeConfigDefaults.loggingConfig
      securityPostureConfig costManagementConfig verticalPodAutoscaling userManagedKeysConfig`,
    values: {
      '.locations': isOwnZone,
      'nodePools.locations': (zones, { resource }) => jsonEquals(zones, resource['locations']),
      'nodePools.maxPodsConstraint': (value, { resource: { defaultMaxPodsConstraint = { maxPodsPerNode: 110 } } }) =>
        String(Object.values(value ?? {})) === String(Object.values(defaultMaxPodsConstraint ?? {})),
      ipEndpointsConfig: (value) =>
        [{}, { authorizedNetworksConfig: {} }].some((open) => jsonEquals(value, { ...PUBLIC_ENDPOINT, ...open })),
      defaultMaxPodsConstraint: (value) =>
        [{}, { maxPodsPerNode: '110' }, { maxPodsPerNode: 110 }].some((usual) => jsonEquals(value, usual)),
      // Without authorized networks, every address has access.
      masterAuthorizedNetworksConfig: isUnrestricted,
      authorizedNetworksConfig: isUnrestricted,
      rbacBindingConfig: {
        enableInsecureBindingSystemAuthenticated: true,
        enableInsecureBindingSystemUnauthenticated: true,
      },
      'anonymousAuthenticationConfig.mode': 'ENABLED',
      'ipAllocationPolicy.stackType': 'IPV4',
      'networkConfig.datapathProvider': 'LEGACY_DATAPATH',
      'advancedDatapathObservabilityConfig.relayMode': 'DISABLED',
      'securityPostureConfig.vulnerabilityMode': 'VULNERABILITY_DISABLED',
      'autoscaling.autoscalingProfile': 'BALANCED',
      databaseEncryption: { state: 'DECRYPTED' },
    },
    ofCreate: {
      kubernetesDashboard: { disabled: true },
      networkPolicyConfig: { disabled: true },
      gcePersistentDiskCsiDriverConfig: { enabled: true },
      'securityPostureConfig.mode': 'BASIC',
      shieldedNodes: { enabled: true },
      // A newer version of GKE creates a cluster with stricter settings.
      rbacBindingConfig: NEVER,
      'anonymousAuthenticationConfig.mode': NEVER,
    },
  },
};
