import { NEW_REVISION } from '../../../../core/advised-edits.ts';
import { advice } from '../../../../core/command-hints.ts';
import { protects } from '../../../kit/dangers.ts';
import { PICKED, ZERO } from '../../definition/field-facts.ts';
import { maskingMembersOf, ROTATION } from '../../generic/model/common-rules.ts';
import { refine, usualPermissions } from '../../generic/model/kind-rules.ts';
import { REVISION } from '../../generic/model/resource.ts';
import { describeService, lettersAnd, PAGE_SIZE } from '../../generic/model/service-rules.ts';
import { withDestruction } from './destruction.ts';
import { withFirstRotation, withNextRotation, withRevisions } from './rotation.ts';
import { previousVersion, withNamedCreate } from './versions.ts';

export const service = describeService('cloudkms', {
  product: 'Cloud KMS',
  idForms: { keyRings: lettersAnd('-_', 63), 'keyRings.cryptoKeys': lettersAnd('-_', 63) },
  wholeLists: { version: 'v1', page: PAGE_SIZE, kinds: ['keyRings'] },
  referredTo: { byText: [[/^(projects\/.+)\/cryptoKeyVersions\/\d+/, '$1']] },
});

const ring = refine('cloudkms.keyRings', {
  example: { project: 'acme-logs', location: 'europe', name: 'main' },
  changes: { knownInDepth: true },
  deletion: { refused: { contents: ['cryptoKeys'] } },
  replacement: { reservesName: true },
  permissions: { ...usualPermissions('cloudkms.keyRings'), update: [] },
});

const key = refine('cloudkms.keyRings.cryptoKeys', {
  summary: '{purpose}, {primary.state:state}',
  coversMethods: { updatePrimaryVersion: 'google.cloudkms.keyRings.cryptoKeys' },
  example: { project: 'acme-logs', location: 'europe', key_ring: 'main', name: 'audit', purpose: 'ENCRYPT_DECRYPT' },
  naming: { aliases: { keyRing: ['key_ring'] } },
  changes: {
    knownInDepth: true,
    changeable: ['nextRotationTime'],
    fixed: ['purpose', 'importOnly', 'destroyScheduledDuration', 'cryptoKeyBackend', 'versionTemplate.protectionLevel'],
  },
  requests: {
    additions: {
      nextRotationTime: (live, time) => (live && time !== null ? 'so the new period starts with the apply' : null),
    },
    complete: { create: withFirstRotation, update: withNextRotation },
  },
  effects: [
    {
      sort: 'new parts',
      fields: ['versionTemplate.algorithm'],
      consequence: "takes effect with the key's next version",
    },
  ],
  dangers: { rotationPeriod: protects() },
  deletion: { alsoDeletes: 'access to all data that it encrypted', holdsData: true },
  traits: { hasFirmProtection: true },
  replacement: { reservesName: true },
  extend: (built) => ({
    ...withDestruction(withRevisions(built)),
    write: async (operation, writing) => (await import('./key-write.ts')).writeKey(built, operation, writing),
  }),
  fields: {
    rotationPeriod: { absent: ZERO },
    nextRotationTime: { created: PICKED, moved: ROTATION },
    versionTemplate: { absent: { algorithm: 'GOOGLE_SYMMETRIC_ENCRYPTION', protectionLevel: 'SOFTWARE' } },
  },
});

const version = refine('cloudkms.keyRings.cryptoKeys.cryptoKeyVersions', {
  noun: 'key version',
  naming: { uniqueBy: [REVISION] },
  order: { uses: previousVersion },
  requests: { complete: { update: maskingMembersOf('externalProtectionLevelOptions') } },
  deletion: { holdsData: true },
  traits: { yieldsToContainer: true, hasFirmProtection: true },
  replacement: {
    refusal: () => ({
      detail: 'A replacement would destroy the version, and with it access to the data that it encrypted.',
      hint: advice`Change the step's ${NEW_REVISION} instead.`,
    }),
  },
  extend: (built) => ({
    ...withDestruction(withNamedCreate(built)),
    notes:
      "A new `revision` adds a version, which does not become the key's primary version. The step's former version stays, and each apply exits 2 until you `forget` that version.",
    write: async (operation, writing) => (await import('./key-write.ts')).writeVersion(built, operation, writing),
  }),
});

export const refinement = [ring, key, version];
