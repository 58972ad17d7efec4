import { textAt } from '../../../core/value.ts';
import { nameSegments, type ReadDefinition, resultShape } from '../define-resource.ts';
import { organizationField, present } from '../inputs.ts';

const ORGANIZATION = resultShape([
  'name',
  'state',
  'etag',
  'displayName',
  'createTime',
  'updateTime',
  'deleteTime',
  'directoryCustomerId',
]);

/** Organisations are only read: they come with a Cloud Identity account and can't be made by this API. */
export const kind: ReadDefinition = {
  type: 'organization',
  service: 'cloudresourcemanager',
  noun: 'organization',
  actions: [
    {
      name: 'cloudresourcemanager.organizations.get',
      kind: 'read',
      converge: 'single',
      result: ORGANIZATION,
      input: [organizationField],
      declare: (values) => ({ desired: present({ organization: values['organization'] }), options: {} }),
      request: (desired) => ({ service: 'crm', method: 'GET', path: nameSegments(desired['organization']) }),
      read: (desired, reads) => reads.organization(textAt(desired, 'organization')),
    },
  ],
};
