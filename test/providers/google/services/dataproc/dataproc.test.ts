import { describeEdits } from '../support/verdicts.ts';

const AUTOSCALED = { config: { autoscalingConfig: { policyUri: 'projects/p/regions/r/autoscalingPolicies/a' } } };

describeEdits('dataproc.clusters', [
  ['config.workerConfig.numInstances', 5, 2, 'moved', AUTOSCALED],
  ['config.secondaryWorkerConfig.numInstances', 5, 2, 'moved', AUTOSCALED],
  ['config.workerConfig.numInstances', 5, 2, 'update'],
]);
