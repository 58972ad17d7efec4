import { anyOf, clashing, orElse, type Successors, valuesIn } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'bigqueryreservation.reservations.assignments': clashing({
    reason: 'A project, folder or organisation has one assignment for each job type and location.',
    // The reservations may belong to different projects.
    same: [
      'assignee',
      'jobType',
      orElse('principal', 'all'),
      (fields) =>
        valuesIn(fields, anyOf('name', 'parent')).flatMap((name) => name.toLowerCase().match(/locations\/[^/]+/) ?? []),
    ],
  }),
};
