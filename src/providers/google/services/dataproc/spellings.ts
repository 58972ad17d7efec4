import { OF_PARENT, type Spellings } from '../../definition/spellings.ts';

export const spellings: Spellings = {
  hasMade: ({ labels }) => ('goog-dataproc-cluster-name' in labels ? OF_PARENT : null),
};
