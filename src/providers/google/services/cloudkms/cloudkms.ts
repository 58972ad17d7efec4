import { rotated } from '../../generic/model/common-rules.ts';
import { refine, usualPermissions } from '../../generic/model/refine.ts';

const RINGS = 'projects/{project}/locations/{location}/keyRings';

const ring = refine('cloudkms.keyRings', {
  example: { project: 'acme-logs', location: 'europe', name: 'main' },
  naming: { templates: `${RINGS}/{name}` },
  changes: { knownInDepth: true },
  permissions: { ...usualPermissions('cloudkms.keyRings'), update: [] },
});

const key = refine('cloudkms.keyRings.cryptoKeys', {
  example: { project: 'acme-logs', location: 'europe', key_ring: 'main', name: 'audit', purpose: 'ENCRYPT_DECRYPT' },
  naming: { templates: [`${RINGS}/{key_ring}/cryptoKeys/{name}`, '{key_ring}/cryptoKeys/{name}'] },
  changes: {
    knownInDepth: true,
    fixed: ['purpose', 'importOnly', 'destroyScheduledDuration', 'cryptoKeyBackend', 'versionTemplate.protectionLevel'],
  },
  compare: { movedByGoogle: { nextRotationTime: rotated } },
  deletion: { alsoDeletes: 'access to all data that it encrypted' },
});

export const refinement = [ring, key];
