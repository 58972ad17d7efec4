import { textAt } from '../../../../core/values/value.ts';
import { refine, usualPermissions } from '../../generic/model/refine.ts';

const key = refine('cloudresourcemanager.tagKeys', {
  knownInDepth: true,
  example: { parent: 'organizations/123456789012', shortName: 'environment' },
  key: ['parent', 'shortName'],
  fixed: ['parent', 'shortName', 'purpose', 'purposeData'],
  permissions: usualPermissions('resourcemanager.tagKeys'),
  listedIn: ['organizations/*', 'projects/*'],
});

const value = refine('cloudresourcemanager.tagValues', {
  knownInDepth: true,
  example: { parent: 'tagKeys/281474976710001', shortName: 'prod' },
  key: ['parent', 'shortName'],
  fixed: ['parent', 'shortName'],
  permissions: usualPermissions('resourcemanager.tagValues'),
  listedIn: ['tagKeys/*'],
});

const binding = refine('cloudresourcemanager.tagBindings', {
  knownInDepth: true,
  example: { parent: '//cloudresourcemanager.googleapis.com/folders/1001', tagValue: 'tagValues/281474976710002' },
  key: ['parent', 'tagValue', 'tagValueNamespacedName'],
  // The bindings of a regional or zonal resource are on that location's host.
  request: (request, desired) => {
    const location = /\/(?:locations|regions|zones)\/(?!global\/)([a-z\d-]+)\//.exec(textAt(desired, 'parent'))?.[1];
    return location === undefined
      ? request
      : { ...request, service: `${location}-cloudresourcemanager.googleapis.com` };
  },
  permissions: {
    ...usualPermissions('resourcemanager.tagValueBindings'),
    update: [],
    read: ['resourcemanager.hierarchyNodes.listTagBindings'],
  },
  listedByFullName: true,
  notImported: ['tagValueNamespacedName'],
});

export const refinement = [key, value, binding];
