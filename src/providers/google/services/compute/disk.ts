import { textAt } from '../../../../core/values/value.ts';
import { protectsEach } from '../../../kit/dangers.ts';
import { given, pinned } from '../../definition/field-facts.ts';
import { ONE_AT_A_TIME } from '../../generic/model/calls.ts';
import { isNoSmaller } from '../../generic/model/common-rules.ts';
import { refine, type Same } from '../../generic/model/kind-rules.ts';
import { projectOf, relativeName } from '../../tables/names.ts';
import { computeLink } from './fields.ts';
import { COMPUTE_LINKS } from './resource-users.ts';

/** Google returns the image that a family had when the disk was made. */
const ofFamily: Same = (declared, live) => {
  const project = projectOf(relativeName(String(declared)));
  const isFamily = String(declared).includes('images/family/');
  return isFamily && typeof live === 'string' && ['', projectOf(relativeName(live))].includes(project);
};

export const refinement = refine('compute.disks', {
  summary: '{sizeGb} GB {type:id}',
  coversMethods: { createSnapshot: 'google.compute.snapshots', bulkSetLabels: 'labels' },
  example: { project: 'acme-web', zone: 'europe-west1-b', name: 'data', sizeGb: 100 },
  changes: {
    knownInDepth: true,
    fixed: [
      'description',
      'type',
      'sourceImage',
      'sourceSnapshot',
      'sourceDisk',
      'sourceInstantSnapshot',
      'sourceStorageObject',
      'sourceMachineImage',
      'sourceImageEncryptionKey',
      'sourceSnapshotEncryptionKey',
      'diskEncryptionKey',
      'architecture',
      'guestOsFeatures',
      'storagePool',
      'enableConfidentialCompute',
      'replicaZones',
      'physicalBlockSizeBytes',
    ],
    canUpdateTo: { sizeGb: isNoSmaller },
  },
  compare: { keptByPrune: { sizeGb: true, resourcePolicies: true }, same: { sourceImage: ofFamily } },
  update: {
    repeats: ['name'],
    clashingMembers: { resourcePolicies: ONE_AT_A_TIME },
    // The size limits the performance, and never shrinks.
    turns: {
      sizeGb: ({ provisionedIops, provisionedThroughput }) =>
        provisionedIops || provisionedThroughput ? 'first' : undefined,
    },
  },
  lists: {
    // The disk's image adds features and licences of its own.
    shared: { guestOsFeatures: true, licenses: true },
  },
  effects: [
    {
      sort: 'boot',
      fields: ['sizeGb'],
      consequence: 'grows the disk, but not yet its file system',
      hint: "A public image grows its boot disk's file system at the next boot. Grow any other inside the machine.",
    },
  ],
  dangers: { resourcePolicies: protectsEach },
  // Compute names a disk's users.
  traits: { mayBeUsedUnseen: false },
  deletion: {
    alsoDeletes: 'its data',
    holdsData: true,
    storesFiles: true,
    refused: { listsUsers: { ...COMPUTE_LINKS, field: 'users', remedy: 'Detach the disk first.' } },
  },
  fields: {
    physicalBlockSizeBytes: { absent: '4096' },
    licenseCodes: { outputOnly: true },
    type: pinned(
      given(({ resource }) => computeLink(textAt(resource, 'name').replace(/disks\/[^/]*$/, 'diskTypes/pd-standard'))),
    ),
  },
});
