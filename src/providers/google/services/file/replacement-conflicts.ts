import { clashing, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'file.instances': clashing({
    reason: "An instance's range can't overlap another range of its network.",
    within: 'owner',
    sameLink: ['networks.network'],
    overlapping: 'networks.reservedIpRange',
  }),
};
