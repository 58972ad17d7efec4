import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('bigqueryreservation', { product: 'BigQuery' });

export const refinement = refine('bigqueryreservation.reservations', {
  deletion: { refused: { contents: ['assignments'] } },
});
