import { OF_FUNCTIONS, type Spellings } from '../../definition/spellings.ts';

export const spellings: Spellings = {
  hasMade: ({ labels }) => (labels['goog-managed-by'] === 'cloudfunctions' ? OF_FUNCTIONS : null),
};
