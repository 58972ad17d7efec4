import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('dataflow', {
  product: 'Dataflow',
  reported: [
    '.currentState',
    '.currentStateTime',
    '.stageStates',
    '.startTime',
    '.replacedByJobId',
    '.executionInfo',
    '.jobMetadata',
  ],
});
