import { clash, orElse, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'vpcaccess.connectors': {
    clashes: [
      clash({
        reason: "A connector's range can't overlap another range of its network.",
        within: 'owner',
        sameLink: [orElse('network', 'default')],
        overlapping: 'ipCidrRange',
      }),
      clash({
        reason: 'A subnet serves one connector.',
        within: 'location',
        same: ['subnet.name', orElse('subnet.projectId', 'own')],
      }),
    ],
  },
};
