import { clashing, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'spanner.instances': clashing({
    reason: "An instance's display name is unique in its project.",
    within: 'owner',
    same: ['displayName'],
  }),
};
