import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('apigeeregistry', { product: 'Apigee Registry' });

export const refinement = [
  refine('apigeeregistry.apis', {
    deletion: { refused: { contents: ['artifacts', 'deployments', 'versions'], option: 'force' } },
  }),
  refine('apigeeregistry.apis.deployments', { deletion: { refused: { contents: ['artifacts'], option: 'force' } } }),
  refine('apigeeregistry.apis.versions', {
    deletion: { refused: { contents: ['artifacts', 'specs'], option: 'force' } },
  }),
  refine('apigeeregistry.apis.versions.specs', { deletion: { refused: { contents: ['artifacts'], option: 'force' } } }),
];
