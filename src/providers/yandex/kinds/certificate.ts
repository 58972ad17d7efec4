import * as z from 'zod/mini';
import { protects } from '../../kit/dangers.ts';
import { choiceField, textField } from '../../kit/inputs.ts';
import { NEGATABLE_PROTECTION, setField, sorted } from '../inputs/fields.ts';
import { domainRule } from '../inputs/formats.ts';
import { DESCRIPTION, defineKind, protectionObstacle } from '../kind.ts';
import { anyBase, bool, listOf, statusOf, word } from '../yc/answers.ts';

const STATUSES = ['VALIDATING', 'INVALID', 'ISSUED', 'REVOKED', 'RENEWING', 'RENEWAL_FAILED'];

const DOMAIN = textField('domains', { rule: domainRule, normalize: (name) => name.toLowerCase().replace(/\.$/, '') });

/** A managed certificate. No step waits for it to be issued, because the record that proves the domain comes later. */
export const certificate = defineKind({
  kind: 'certificate',
  service: 'certificatemanager',
  command: ['certificate-manager', 'certificate'],
  createVerb: 'request',
  noun: 'certificate',
  dangers: { deletion_protection: protects() },
  plural: 'certificates',
  replacesLabels: true,
  hiddenNoun: 'challenge type',
  outputs: ['challenge_cname'],
  fields: [
    DESCRIPTION,
    { input: setField(DOMAIN, { required: true, min: 1, max: 100 }), change: 'replace', flag: '--domains' },
    {
      input: choiceField('challenge', ['dns', 'http'], { isStatic: true }),
      change: 'create only',
      flag: '--challenge',
    },
    NEGATABLE_PROTECTION,
  ],
  defaults: () => ({ challenge: 'dns' }),
  row: z.object({
    ...anyBase,
    status: z.optional(word),
    type: z.optional(word),
    domains: listOf(z.string()),
    deletion_protection: bool,
  }),
  live: (found) => ({
    status: statusOf(found.status, STATUSES),
    deletionObstacle: protectionObstacle(found.deletion_protection),
    // The target of `_acme-challenge.<domain>`. Unlike the listed challenges, it stays the same for every renewal.
    outputs: { challenge_cname: `${found.id}.cm.yandexcloud.net.` },
    fields: {
      description: found.description,
      // No step can request an imported certificate.
      domains: found.type === 'IMPORTED' ? '' : sorted(found.domains),
      deletion_protection: found.deletion_protection,
    },
  }),
});
