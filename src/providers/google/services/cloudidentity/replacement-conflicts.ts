import { clashing, orElse, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'cloudidentity.groups': clashing({
    reason: "A group's address is unique.",
    same: ['groupKey.id', orElse('groupKey.namespace', 'none')],
    losesData: true,
  }),
};
