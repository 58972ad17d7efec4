import { nameSegments } from '../../names.ts';
import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = {
  // `-` stands for the project that the address names.
  fullName: (written) =>
    written.replace(/\/projects\/-(\/serviceAccounts\/[^@/]+@([^./]+)\.iam\.gserviceaccount\.com)$/, '/projects/$2$1'),
  roleRead: (name) => ({ service: 'iam.googleapis.com', method: 'GET', path: `v1/${nameSegments(name)}` }),
  permissionField: { kind: 'iam.roles', path: 'includedPermissions' },
  accountKind: 'iam.serviceAccounts',
};
