import type { JsonObject } from '../../../../core/values/value.ts';
import { protects } from '../../../kit/dangers.ts';
import { NO_REPLACEMENT } from '../../generic/model/issued-secret.ts';
import { refine } from '../../generic/model/kind-rules.ts';

export const isSystemKey = ({ keyType }: JsonObject) => keyType === 'SYSTEM_MANAGED';

const accountKey = refine('iam.serviceAccounts.keys', {
  dangers: { disabled: protects() },
  secrets: {
    issued: {
      field: 'privateKeyData',
      isGoogles: isSystemKey,
      isListedByHolder: true,
      createdAt: 'validAfterTime',
      worksAfterMs: 60_000,
      unanswered: { privateKeyType: 'TYPE_GOOGLE_CREDENTIALS_FILE' },
      whenNew: { disabled: false, keyType: 'USER_MANAGED', keyOrigin: 'GOOGLE_PROVIDED' },
    },
  },
  compare: { notReturned: ['privateKeyType'] },
  lock: { per: 'parent' },
  replacement: NO_REPLACEMENT,
  extend: () => ({
    notes:
      'To change `keyAlgorithm`, give the step a new `revision` too. If you move the step to another service account, `apply` deletes the old key.',
  }),
});

const scimToken = refine('iam.workforcePools.providers.scimTenants.tokens', {
  secrets: { issued: { field: 'securityToken' } },
  // A deleted token stays for 30 days.
  replacement: { reservesName: true },
  extend: () => ({
    notes:
      'Google returns the token only once, in `securityToken`. Store it in a secret version in the same apply. To rotate it, change `name`.',
  }),
});

export const refinement = [accountKey, scimToken];
