import { clashing, orElse, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'tpu.nodes': clashing({
    reason: 'A range serves one TPU node.',
    within: 'owner',
    sameLink: [orElse('networkConfig.network', 'default')],
    overlapping: 'cidrBlock',
    losesData: true,
  }),
};
