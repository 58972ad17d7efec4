import { joinAssessments } from '../../../../core/steps/write-assessment.ts';
import { displayObject, type JsonObject, jsonEquals, objectOf, omit } from '../../../../core/values/value.ts';
import { expiresAfter, protects, shortens } from '../../../kit/dangers.ts';
import { defaultKey } from '../../../kit/edit-effects.ts';
import type { Target } from '../../../read-records.ts';
import { given, pinned } from '../../definition/field-facts.ts';
import { lostContents } from '../../generic/deletion/data-loss.ts';
import { ROTATION } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';

/** The secret alone. secret-version.ts gives it a value. */
export const refinement = refine('secretmanager.secrets', {
  coversMethods: { addVersion: 'google.secretmanager.secrets.versions' },
  example: { project: 'acme-ci', name: 'deploy-key', replication: { automatic: {} } },
  create: { refusesDuplicate: true, answersAsRead: true },
  changes: { knownInDepth: true, fixed: ['replication'] },
  compare: { keepFalse: ['replication.automatic'], storedAs: { ttl: 'expireTime' } },
  deletion: { alsoDeletes: 'all its versions, at once and for good', holdsData: true },
  import: {
    // Regional secrets have a host for each region, and no list across them.
    locations: [],
  },
  effects: [
    defaultKey(
      'customerManagedEncryption',
      'replication.automatic.customerManagedEncryption',
      'replication.userManaged.replicas.customerManagedEncryption',
    ),
  ],
  dangers: {
    expireTime: expiresAfter,
    ttl: expiresAfter,
    versionDestroyTtl: [protects(), shortens],
    'replication.automatic.customerManagedEncryption.kmsKeyName': protects(),
    'customerManagedEncryption.kmsKeyName': protects(),
  },
  replacement: { contents: ['versions'], isNoLoss: ({ state }) => state === 'DESTROYED' },
  order: {
    // A secret is of use only with its version and its grants.
    usedWithContents: true,
  },
  extend: (generic) => ({
    observe: async (target, reads) => {
      const seen = await generic.observe(target, reads);
      const isKept = seen.kind === 'present' && staysAutomatic(target, objectOf(seen.resource));
      return isKept ? { ...seen, asRecorded: objectOf(target.recorded) } : seen;
    },
    assess: async (write, target, reads) => {
      const usual = await generic.assess(write, target, reads);
      if (write.kind !== 'delete') return usual;
      const versions = await lostContents(write.live.id ?? '', [{ kind: 'secretmanager.secrets.versions' }], reads);
      return joinAssessments(usual, versions.assessment);
    },
  }),
  fields: {
    'rotation.nextRotationTime': { moved: ROTATION },
    expireTime: pinned(given(({ holder }) => ('ttl' in holder ? undefined : null))),
  },
});

/**
 * Whether the step has only begun to name a region for new secrets, as in infra/postgres, whose fact may lack one. That
 * says nothing new about a secret that is replicated automatically.
 */
function staysAutomatic({ desired, recorded }: Target, live: JsonObject): boolean {
  const declared = displayObject(desired);
  return (
    jsonEquals(declared['@create_only'], ['replication']) &&
    'userManaged' in objectOf(declared['replication']) &&
    'automatic' in objectOf(live['replication']) &&
    jsonEquals(recorded, { ...omit(declared, ['@create_only']), replication: { automatic: {} } })
  );
}
