import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('gkehub', { product: 'GKE Hub' });

export const refinement = refine('gkehub.memberships', {
  deletion: { refused: { contents: ['bindings', 'rbacrolebindings'], option: 'force' } },
});
