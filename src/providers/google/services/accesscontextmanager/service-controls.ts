import { refine, usualPermissions } from '../../generic/model/refine.ts';

const POLICY = 'accessPolicies/1001';

const policy = refine('accesscontextmanager.accessPolicies', {
  knownInDepth: true,
  example: { parent: 'organizations/123456789012', title: 'default' },
  key: ['parent', 'title'],
  fixed: ['parent', 'scopes'],
  deletes: 'its access levels and perimeters',
  permissions: usualPermissions('accesscontextmanager.policies'),
  listedIn: ['organizations/*'],
});

const level = refine('accesscontextmanager.accessPolicies.accessLevels', {
  knownInDepth: true,
  example: {
    policy: POLICY,
    name: 'office',
    title: 'Office',
    basic: { conditions: [{ ipSubnetworks: ['203.0.113.0/24'] }] },
  },
  name: '{policy}/accessLevels/{name}',
  // A key that somebody adds to a condition, such as `negate`, changes who is let in.
  exact: ['basic.conditions'],
});

const perimeter = refine('accesscontextmanager.accessPolicies.servicePerimeters', {
  knownInDepth: true,
  example: {
    policy: POLICY,
    name: 'data',
    title: 'Data',
    status: { resources: ['projects/555000111222'], restrictedServices: ['storage.googleapis.com'] },
  },
  name: '{policy}/servicePerimeters/{name}',
  fixed: ['perimeterType'],
  sets: ['status.resources', 'status.restrictedServices', 'spec.resources', 'spec.restrictedServices'],
});

export const refinement = [policy, level, perimeter];
