import { valueAt } from '../../../../core/paths.ts';
import type { Mover } from '../../definition/field-facts.ts';
import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('dataproc', { product: 'Dataproc' });

const AUTOSCALING: Mover = {
  by: 'autoscaling',
  explains: (_declared, _live, cluster) => Boolean(valueAt(cluster, 'config.autoscalingConfig.policyUri')),
};

export const refinement = refine('dataproc.clusters', {
  deletion: { holdsData: true },
  fields: { 'config.workerConfig.numInstances config.secondaryWorkerConfig.numInstances': { moved: AUTOSCALING } },
});
