import { clashing, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'aiplatform.tensorboards.experiments.runs': clashing({
    reason: "A run's display name is unique in its experiment.",
    within: 'parent',
    same: ['displayName'],
    losesData: true,
  }),
  'aiplatform.tensorboards.experiments.runs.timeSeries': clashing({
    reason: "A time series' display name is unique in its run.",
    within: 'parent',
    same: ['displayName'],
    losesData: true,
  }),
};
