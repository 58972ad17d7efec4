import * as z from 'zod/mini';
import type { JsonObject } from '../../../core/values/value.ts';
import { protects } from '../../kit/dangers.ts';
import { choiceField, numberField } from '../../kit/inputs.ts';
import { defineKind, descriptionUpTo, protectionObstacle } from '../define-kind.ts';
import { NEGATABLE_PROTECTION } from '../inputs/fields.ts';
import { staysOpen } from '../inputs/if-removed.ts';
import { freeName } from '../inputs/names.ts';
import type { Words } from '../kind-types.ts';
import { base, bool, seconds, statusOf, word } from '../yc/response-schemas.ts';

const HOUR = 3600;
const ROTATION = '--rotation-period';

export const kmsKey = defineKind({
  kind: 'kms_key',
  service: 'kms',
  command: ['kms', 'symmetric-key'],
  noun: 'KMS key',
  dangers: { deletion_protection: protects(), rotation_period_hours: protects() },
  plural: 'KMS keys',
  data: 'protected',
  roles: { read: 'auditor', prefixes: ['kms'], write: ({ action }) => (action.kind === 'delete' ? 'admin' : null) },
  fields: [
    descriptionUpTo(1024),
    {
      input: choiceField('default_algorithm', ['aes-128', 'aes-192', 'aes-256', 'aes-256-hsm', 'gost-r-3412-2015-k']),
      change: 'in place',
      flag: '--default-algorithm',
      ifRemoved: staysOpen('protection', 'aes-128'),
    },
    {
      input: numberField('rotation_period_hours', { min: 24, max: 87_600 }),
      change: 'in place',
      flag: (hours) => [ROTATION, `${hours}h`],
      ifRemoved: staysOpen('protection', ''),
    },
    NEGATABLE_PROTECTION,
  ],
  effects: [
    {
      sort: 'new parts',
      fields: ['default_algorithm'],
      consequence: 'counts only for new versions of the key',
      hint: 'Rotate the key to get a version with that algorithm. A rotation takes effect within three hours.',
    },
  ],
  naming: { rule: freeName },
  uses: { noUse: { 'primary_version.id': 'part', 'primary_version.key_id': 'own' } },
  requests: { replacesLabels: true },
  update: { resentFlags: keptRotation },
  traits: { hasFirmProtection: true },
  row: z.object({
    ...base,
    status: z.optional(word),
    default_algorithm: z._default(word, ''),
    primary_version: z.optional(z.object({ algorithm: z.optional(word) })),
    rotation_period: z.optional(seconds),
    deletion_protection: bool,
  }),
  live: ({
    description,
    status,
    default_algorithm,
    primary_version,
    rotation_period: period,
    deletion_protection,
  }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'INACTIVE']),
    deletionObstacle: protectionObstacle(deletion_protection),
    running: { default_algorithm: algorithmName(primary_version?.algorithm ?? default_algorithm) },
    fields: {
      description,
      default_algorithm: algorithmName(default_algorithm),
      rotation_period_hours: period === undefined ? '' : period / HOUR,
      deletion_protection,
    },
  }),
});

function algorithmName(ofApi: string): string {
  return ofApi.toLowerCase().replaceAll('_', '-');
}

/** By Yandex's how-to, an update without a period turns the automatic rotation off. */
function keptRotation({ rotation_period_hours: hours }: JsonObject, given: Words): Words {
  return hours && !given.includes(ROTATION) ? [ROTATION, `${hours}h`] : [];
}
