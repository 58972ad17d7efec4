import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('connectors', { product: 'Integration Connectors' });

export const refinement = [
  refine('connectors.connections', {
    deletion: { refused: { contents: ['endUserAuthentications', 'eventSubscriptions'], option: 'force' } },
  }),
  refine('connectors.customConnectors', {
    deletion: { refused: { contents: ['customConnectorVersions'], option: 'force' } },
  }),
];
