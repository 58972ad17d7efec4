import { clashing, isNot, orElse, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'firestore.databases.backupSchedules': clashing({
    reason: 'A database has one daily and one weekly backup schedule.',
    within: 'parent',
    same: [(schedule) => ['dailyRecurrence', 'weeklyRecurrence'].filter((key) => schedule[key] != null)],
  }),
  'firestore.databases.changeStreams': clashing({
    reason: 'A database, and each of its collection groups, has one change stream.',
    within: 'parent',
    same: [orElse('collectionGroupScope.collectionGroupId', '/')],
    losesData: true,
  }),
  'firestore.databases.collectionGroups.indexes': {
    warmUp: {
      reason: 'An index serves queries only once it is built.',
      useBoth: 'keep both indexes',
      // The create's operation ends when the index is built, but a run may stop waiting for it.
      startsIdle: () => false,
      isIdle: isNot('state', 'READY'),
    },
  },
};
