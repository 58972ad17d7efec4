import { clashing, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'eventarc.googleApiSources': clashing({
    reason: 'A project has one Google API source in a region.',
    within: 'location',
  }),
  'eventarc.messageBuses': clashing({ reason: 'A project has one message bus in a region.', within: 'location' }),
};
