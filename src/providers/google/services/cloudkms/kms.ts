import { rotated } from '../../generic/model/common-rules.ts';
import { refine, usualPermissions } from '../../generic/model/refine.ts';

const RINGS = 'projects/{project}/locations/{location}/keyRings';

const ring = refine('cloudkms.keyRings', {
  knownInDepth: true,
  example: { project: 'acme-logs', location: 'europe', name: 'main' },
  name: `${RINGS}/{name}`,
  permissions: { ...usualPermissions('cloudkms.keyRings'), update: [] },
});

const key = refine('cloudkms.keyRings.cryptoKeys', {
  knownInDepth: true,
  example: { project: 'acme-logs', location: 'europe', key_ring: 'main', name: 'audit', purpose: 'ENCRYPT_DECRYPT' },
  name: [`${RINGS}/{key_ring}/cryptoKeys/{name}`, '{key_ring}/cryptoKeys/{name}'],
  fixed: ['purpose', 'importOnly', 'destroyScheduledDuration', 'cryptoKeyBackend', 'versionTemplate.protectionLevel'],
  movedByGoogle: { nextRotationTime: rotated },
  deletes: 'access to all data that it encrypted',
});

export const refinement = [ring, key];
