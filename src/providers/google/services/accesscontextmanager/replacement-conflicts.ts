import { clash, clashing, orElse, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'accesscontextmanager.accessPolicies': clashing({
    reason: 'An organisation has one access policy for each scope, and one without a scope.',
    same: ['parent', orElse('scopes', 'all')],
    losesData: true,
  }),
  'accesscontextmanager.accessPolicies.accessLevels': clashing({
    reason: "An access level's title is unique in its policy.",
    within: 'parent',
    same: ['title'],
  }),
  'accesscontextmanager.accessPolicies.servicePerimeters': {
    clashes: [
      clash({ reason: "A perimeter's title is unique in its policy.", within: 'parent', same: ['title'] }),
      clash({
        reason: 'A project or network belongs to one regular perimeter.',
        same: ['status.resources'],
        also: (a, b) => [a, b].every(({ perimeterType }) => perimeterType !== 'PERIMETER_TYPE_BRIDGE'),
      }),
    ],
  },
};
