import { clashing, orElse, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'container.clusters': clashing({
    reason: "A control plane's range can't overlap another range of its network.",
    within: 'owner',
    sameLink: [orElse('network', 'default')],
    overlapping: 'privateClusterConfig.masterIpv4CidrBlock',
  }),
};
