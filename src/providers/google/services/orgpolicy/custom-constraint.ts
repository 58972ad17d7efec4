import { protects } from '../../../kit/dangers.ts';
import { refine, trimmed } from '../../generic/model/refine.ts';

export const refinement = refine('orgpolicy.customConstraints', {
  example: {
    parent: 'organizations/123456789012',
    name: 'custom.gkeAutoUpgrade',
    resourceTypes: ['container.googleapis.com/NodePool'],
    methodTypes: ['CREATE', 'UPDATE'],
    condition: 'resource.management.autoUpgrade == false',
    actionType: 'DENY',
  },
  naming: { templates: '{parent}/customConstraints/{name}' },
  changes: { knownInDepth: true, fixed: ['resourceTypes'] },
  compare: { same: { condition: trimmed } },
  lists: { sets: ['resourceTypes', 'methodTypes'] },
  update: { replacesWhole: true },
  dangers: { actionType: protects('DENY') },
});
