import * as z from 'zod/mini';
import { protects } from '../../kit/dangers.ts';
import { defineKind, descriptionUpTo, protectionObstacle, reference } from '../define-kind.ts';
import { NEGATABLE_PROTECTION } from '../inputs/fields.ts';
import { freeName } from '../inputs/names.ts';
import { base, bool, id, statusOf, word } from '../yc/response-schemas.ts';
import { kmsKey } from './kms-key.ts';

export const lockboxSecret = defineKind({
  kind: 'lockbox_secret',
  service: 'lockbox',
  noun: 'secret',
  dangers: { deletion_protection: protects() },
  plural: 'secrets',
  data: 'protected',
  roles: { read: 'auditor', prefixes: ['lockbox'] },
  fields: [
    descriptionUpTo(1024),
    reference('kms_key', kmsKey, 'replace', { flag: '--kms-key-id' }),
    NEGATABLE_PROTECTION,
  ],
  naming: { rule: freeName },
  links: { namedIn: { input: 'lockbox_variables', key: 'id' } },
  uses: { noUse: { 'current_version.id': 'part', 'current_version.secret_id': 'own' } },
  requests: { replacesLabels: true },
  traits: { isContainer: true },
  row: z.object({
    ...base,
    status: z.optional(word),
    kms_key_id: z._default(id, ''),
    deletion_protection: bool,
    current_version: z.optional(z.object({ id })),
  }),
  live: ({ description, status, kms_key_id, deletion_protection, current_version }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'INACTIVE']),
    currentItem: current_version?.id,
    deletionObstacle: protectionObstacle(deletion_protection),
    fields: { description, kms_key_id, deletion_protection },
  }),
});
