import type { ServicePolicies } from '../../definition/service-policies.ts';

export const policies: ServicePolicies = {
  defaults: {
    'container.clusters': {
      network: 'default',
      loggingService: 'logging.googleapis.com/kubernetes',
      monitoringService: 'monitoring.googleapis.com/kubernetes',
      'nodeConfig.serviceAccount': 'default',
      'nodePools.config.serviceAccount': 'default',
    },
    'container.clusters.nodePools': {
      'config.serviceAccount': 'default',
      'config.machineType': 'e2-medium',
      'config.imageType': 'COS_CONTAINERD',
      'config.shieldedInstanceConfig.enableIntegrityMonitoring': true,
    },
  },
};
