import { among, clashing, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'alloydb.clusters.instances': clashing({
    reason: 'A cluster has one primary instance.',
    within: 'parent',
    same: [among('instanceType', 'PRIMARY')],
  }),
};
