import type { CallsFor } from '../../generic/model/calls.ts';
import { refine } from '../../generic/model/kind-rules.ts';

/** An update adds a revision, and a read of the schema returns the newest one. */
const commit: CallsFor = () => [
  {
    method: 'commit',
    content: ({ name, type, definition }) => ({
      slots: Object.entries({ 'schema.name': name, 'schema.type': type, 'schema.definition': definition }),
    }),
  },
];

export const refinement = refine('pubsub.schemas', {
  // Google refuses a revision that is not compatible with the earlier ones.
  changes: { uncertain: ['type'] },
  update: { calls: { definition: commit, type: commit } },
});
