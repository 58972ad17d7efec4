import { ZERO } from '../../definition/field-facts.ts';
import { synonyms } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('datastream', {
  product: 'Datastream',
  fields: {
    'destinationConfig.bigqueryDestinationConfig.merge': { absent: ZERO },
    '**.maxConcurrentBackfillTasks **.maxConcurrentCdcTasks': { zeroIsDefault: true },
  },
});

const connection = refine('datastream.privateConnections', {
  deletion: { refused: { contents: ['routes'], option: 'force' } },
});

/** Google returns a dataset's name as `project:dataset`. */
const sameDataset = synonyms((name) => name.replace(/^projects\/([^/]+)\/datasets\//, '$1:'));

const stream = refine('datastream.streams', {
  compare: { same: { 'destinationConfig.bigqueryDestinationConfig.singleTargetDataset.datasetId': sameDataset } },
});

export const refinement = [connection, stream];
