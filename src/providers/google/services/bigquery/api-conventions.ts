import type { Conventions } from '../../tables/conventions.ts';
import {
  accessRead,
  accessWrite,
  authorizedIn,
  authorizingEntry,
  isDataset,
  memberOn,
  policyOfDataset,
} from './dataset-access.ts';

export const conventions: Conventions = {
  otherNames: [
    [/^projects\/([^/]+)\/datasets\/(\w+)$/, '$1.$2'],
    [/^projects\/([^/]+)\/datasets\/(\w+)\/tables\/([^/]+)$/, '$1.$2.$3', '$1:$2.$3'],
  ],
  selfLink: /^https:\/\/\w+\.googleapis\.com\/bigquery\/\w+\//,
  grantsInField: {
    field: 'access',
    has: isDataset,
    read: accessRead,
    member: memberOn,
    policyIn: policyOfDataset,
    write: accessWrite,
    ownerRole: 'roles/bigquery.dataOwner',
    authorizedIn,
    authorizedBy: (steps) => authorizedIn({ access: steps.map(authorizingEntry) }),
  },
  defaultGrants: { pattern: /^roles\/bigquery\.data(Owner projectOwner|Editor projectEditor|Viewer projectViewer):/ },
  // Google's own client libraries refuse any other version for a table.
  plainPolicies: /^\/\/bigquery\.googleapis\.com\/.+\/(?:tables|routines)\/[^/]+$/,
};
