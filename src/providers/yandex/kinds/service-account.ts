import * as z from 'zod/mini';
import { textField } from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind } from '../define-kind.ts';
import { quoted } from '../inputs/formats.ts';
import { base, freeText, statusOf, word } from '../yc/response-schemas.ts';

const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/;

export const serviceAccount = defineKind({
  kind: 'service_account',
  service: 'iam',
  noun: 'service account',
  plural: 'service accounts',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['iam'] },
  isAccount: true,
  fields: [
    DESCRIPTION,
    { input: textField('expires_at', { rule: timeRule, normalize: inUtc }), change: 'replace', flag: '--expires-at' },
  ],
  naming: { uniqueIn: 'a cloud' },
  links: { namedIn: { input: 'dead_letter_queue', key: 'service_account_id' } },
  requests: { needsVersion: (desired) => ('expires_at' in desired ? '1.19.0' : null) },
  traits: { memberOf: ['storage_bucket'] },
  row: z.object({ ...base, status: z.optional(word), expires_at: freeText }),
  live: ({ description, status, expires_at }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'SUSPENDED', 'DELETING']),
    fields: { description, expires_at: inUtc(expires_at) },
  }),
});

/** Normalises a time to UTC. Any other string stays as it is. */
function inUtc(text: string): string {
  const time = TIME.test(text) ? Date.parse(text) : Number.NaN;
  return Number.isNaN(time) ? text : new Date(time).toISOString().replace('.000Z', 'Z');
}

function timeRule(text: string): string | null {
  const isTime = TIME.test(text) && !Number.isNaN(Date.parse(text));
  if (!isTime) return `${quoted(text)} is not a time such as 2030-01-31T12:00:00Z.`;
  return new Date(text).getUTCFullYear() > 2105 ? 'An account expires in the year 2105 at the latest.' : null;
}
