import { clashing, orElse, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'redis.instances': clashing({
    reason: "An instance's range can't overlap another range of its network.",
    within: 'owner',
    sameLink: [orElse('authorizedNetwork', 'default')],
    overlapping: 'reservedIpRange',
  }),
};
