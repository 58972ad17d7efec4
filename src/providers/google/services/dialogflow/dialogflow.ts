import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('dialogflow', { product: 'Dialogflow' });

export const refinement = refine('dialogflow.conversationDatasets', { deletion: { holdsData: true } });
