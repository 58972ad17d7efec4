import { expect, it } from 'vitest';
import { smallestRoles } from '../../../../src/providers/google/preflight/roles.ts';

it.each([
  ['pubsub.topics.create pubsub.topics.setIamPolicy', 'pubsub.admin'],
  ['pubsub.topics.create resourcemanager.projects.undelete', 'pubsub.editor resourcemanager.projectDeleter'],
  ['run.services.create iam.serviceAccounts.actAs', 'run.developer iam.serviceAccountUser'],
  ['compute.subnetworks.create compute.networks.updatePolicy', 'compute.networkAdmin'],
  ['datamigration.connectionprofiles.create', 'datamigration.editor'],
  ['datamigration.connectionprofiles.setIamPolicy', 'datamigration.admin'],
])('the smallest roles for %s are %s', (permissions, roles) => {
  expect(smallestRoles(permissions.split(' '))).toEqual(roles.split(' ').map((role) => `roles/${role}`));
});
