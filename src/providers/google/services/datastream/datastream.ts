import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('datastream', { product: 'Datastream' });

export const refinement = refine('datastream.privateConnections', {
  deletion: { refused: { contents: ['routes'], option: 'force' } },
});
