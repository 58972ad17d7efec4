import { clashing, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'logging.buckets.links': clashing({ reason: 'A log bucket has one link.', within: 'parent' }),
};
