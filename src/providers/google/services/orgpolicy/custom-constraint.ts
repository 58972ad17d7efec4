import { refine, trimmed } from '../../generic/model/refine.ts';

export const refinement = refine('orgpolicy.customConstraints', {
  knownInDepth: true,
  example: {
    parent: 'organizations/123456789012',
    name: 'custom.gkeAutoUpgrade',
    resourceTypes: ['container.googleapis.com/NodePool'],
    methodTypes: ['CREATE', 'UPDATE'],
    condition: 'resource.management.autoUpgrade == false',
    actionType: 'DENY',
  },
  name: '{parent}/customConstraints/{name}',
  fixed: ['resourceTypes'],
  sets: ['resourceTypes', 'methodTypes'],
  same: { condition: trimmed },
  replacesWhole: true,
});
