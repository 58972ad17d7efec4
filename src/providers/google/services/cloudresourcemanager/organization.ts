import { textAt } from '../../../../core/values/value.ts';
import { type ReadDefinition, resultShape } from '../../definition/define-resource.ts';
import { organizationField } from '../../definition/inputs.ts';
import { nameSegments } from '../../names.ts';

const TIMES = ['createTime', 'updateTime', 'deleteTime'];

/** Organisations are only read: they come with a Cloud Identity account and can't be made by this API. */
export const kind: ReadDefinition = {
  type: 'organization',
  service: 'cloudresourcemanager',
  noun: 'organization',
  actions: [
    {
      name: 'cloudresourcemanager.organizations.get',
      kind: 'read',
      result: resultShape(['name', 'state', 'etag', 'displayName', ...TIMES, 'directoryCustomerId']),
      input: [organizationField],
      request: (desired) => ({ service: 'crm', method: 'GET', path: nameSegments(textAt(desired, 'organization')) }),
      read: (desired, reads) => reads.organization(textAt(desired, 'organization')),
    },
  ],
};
