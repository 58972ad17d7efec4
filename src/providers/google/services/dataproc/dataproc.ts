import { valueAt } from '../../../../core/value-paths.ts';
import { expiresAfter } from '../../../kit/dangers.ts';
import { DEFAULT_ACCOUNT, type Mover, pinned, VARIES } from '../../definition/field-facts.ts';
import { within } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('dataproc', {
  product: 'Dataproc',
  fields: {
    '**.gceClusterConfig.serviceAccount **.executionConfig.serviceAccount': pinned(DEFAULT_ACCOUNT),
    'basicAlgorithm.cooldownPeriod': pinned('120s'),
    'workerConfig.weight secondaryWorkerConfig.weight': pinned(1),
    'workerConfig.minInstances': pinned(2),
    'environmentConfig.executionConfig.serviceAccount runtimeConfig.version runtimeConfig.properties': {
      created: VARIES,
    },
    '**.tgtLifetimeHours': { zeroIsDefault: true },
  },
});

const AUTOSCALING: Mover = {
  by: 'autoscaling',
  explains: (_declared, _live, cluster) => Boolean(valueAt(cluster, 'config.autoscalingConfig.policyUri')),
};

/** Google refuses a mask that names all of `config`. It takes these paths, which its reference and `gcloud` send. */
const UPDATABLE = within('config', [
  'autoscalingConfig.policyUri',
  'secondaryWorkerConfig.numInstances',
  'securityConfig.identityConfig.userServiceAccountMapping',
  'workerConfig.numInstances',
  ...within('lifecycleConfig', ['autoDeleteTime', 'autoDeleteTtl', 'idleDeleteTtl']),
  ...within('lifecycleConfig', ['autoStopTime', 'autoStopTtl', 'idleStopTtl']),
]);

export const refinement = refine('dataproc.clusters', {
  dangers: {
    'config.lifecycleConfig.autoDeleteTime': expiresAfter,
    'config.lifecycleConfig.autoDeleteTtl': expiresAfter,
    'config.lifecycleConfig.idleDeleteTtl': expiresAfter,
  },
  deletion: { holdsData: true },
  update: { ownUpdates: UPDATABLE.map((path) => [path]) },
  fields: {
    'config.workerConfig.numInstances config.secondaryWorkerConfig.numInstances': { moved: AUTOSCALING },
    'config.workerConfig.numInstances': pinned(2),
    'config.masterConfig.preemptibility config.workerConfig.preemptibility': pinned('NON_PREEMPTIBLE'),
    'config.secondaryWorkerConfig.preemptibility': pinned('PREEMPTIBLE'),
    '**.minCpuPlatform': pinned('AUTOMATIC'),
    // The image's version decides these.
    '**.imageVersion **.imageUri **.machineTypeUri **.bootDiskType config.softwareConfig.properties': {
      created: VARIES,
    },
    '**.internalIpOnly **.shieldedInstanceConfig **.serviceAccountScopes **.resourceManagerTags': { created: VARIES },
    'config.configBucket config.tempBucket config.gceClusterConfig.networkUri **.zoneUri': { created: VARIES },
  },
});
