import { refine } from '../generic/refine.ts';

export const refinement = refine('eventarc.triggers', {
  knownInDepth: true,
  fixed: ['eventFilters', 'transport', 'channel'],
  sets: ['eventFilters'],
  keyed: { eventFilters: 'attribute' },
});
