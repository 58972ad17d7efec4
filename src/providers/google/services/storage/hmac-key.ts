import { loosens } from '../../../kit/access-widening.ts';
import { problem } from '../../../kit/inputs.ts';
import { NO_REPLACEMENT } from '../../generic/model/issued-secret.ts';
import { refine } from '../../generic/model/kind-rules.ts';

export const refinement = refine('storage.hmacKeys', {
  noun: 'HMAC key',
  summary: 'of {serviceAccountEmail}',
  input: {
    // The parent is only the project, so a field has to say whose key it is.
    check: (desired) =>
      Object.keys(desired).some((key) => key !== 'parent' && !key.startsWith('@'))
        ? []
        : [problem([], 'An HMAC key needs "serviceAccountEmail".', 'MISSING_KEY', 'write it in "input"')],
  },
  secrets: {
    issued: {
      field: 'secret',
      resourceIn: 'metadata',
      idField: 'accessId',
      createdAt: 'timeCreated',
      worksAfterMs: 60_000,
      whenNew: { state: 'ACTIVE' },
      beforeDelete: { state: 'INACTIVE' },
    },
  },
  changes: { fixed: ['serviceAccountEmail'] },
  dangers: { state: loosens('protection-off', ['INACTIVE', 'ACTIVE']) },
  lock: { per: 'parent' },
  replacement: NO_REPLACEMENT,
  extend: () => ({ notes: "The key's public id is `resource.accessId`." }),
});
