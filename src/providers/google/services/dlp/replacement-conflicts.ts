import { listOf, objectOf } from '../../../../core/values/value.ts';
import { clashing, orElse, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'dlp.discoveryConfigs': clashing({
    reason: 'An organisation, folder or project has one discovery configuration.',
    within: 'parent',
    same: [
      orElse('orgConfig.location.folderId', 'all'),
      (config) => listOf(config['targets']).flatMap((target) => Object.keys(objectOf(target))),
    ],
  }),
};
