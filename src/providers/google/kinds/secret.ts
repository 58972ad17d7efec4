import { rotated } from '../generic/common-rules.ts';
import { refine } from '../generic/refine.ts';

/** The secret alone. secret-version.ts gives it a value. */
export const refinement = refine('secretmanager.secrets', {
  knownInDepth: true,
  example: { project: 'acme-ci', name: 'deploy-key', replication: { automatic: {} } },
  name: ['projects/{project}/locations/{location}/secrets/{name}', 'projects/{project}/secrets/{name}'],
  fixed: ['replication'],
  movedByGoogle: { 'rotation.nextRotationTime': rotated },
  keepFalse: ['replication.automatic'],
  deletes: 'all its versions, at once and for good',
  // Regional secrets have a host for each region, and no list across them.
  locations: [],
});
