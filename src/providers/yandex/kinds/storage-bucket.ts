import * as z from 'zod/mini';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { creationMark } from '../../../core/steps/creation-mark.ts';
import { opensWith, protects } from '../../kit/dangers.ts';
import { defaultKey } from '../../kit/edit-effects.ts';
import { choiceField, numberField } from '../../kit/inputs.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { added, defineKind, reference } from '../define-kind.ts';
import {
  ACL_TRAITS,
  aclRow,
  CUSTOM_ACLS,
  CUSTOM_PUBLIC_ACL,
  GRANTS,
  liveAcl,
  PREDEFINED_ACLS,
  withOneAclForm,
} from '../inputs/bucket-acl.ts';
import { BUCKET_SETTINGS, liveSettings, SETTING_DANGERS } from '../inputs/bucket-settings.ts';
import { switchField } from '../inputs/fields.ts';
import { matches } from '../inputs/formats.ts';
import { clearedTo, staysOpen } from '../inputs/if-removed.ts';
import { settingAt } from '../inputs/watched-settings.ts';
import { BUCKET_ACL } from '../read/bucket-grants.ts';
import { bool, freeText, GIB, id, int, listOf, timestamp, word } from '../yc/response-schemas.ts';
import { kmsKey } from './kms-key.ts';
import { serviceAccount } from './service-account.ts';

const bucketNameRule = matches(
  /^(?!.*(\.[-.]|-\.))(?!(\d+\.){3}\d+$)[a-z0-9][-.a-z0-9]{1,61}[a-z0-9]$/,
  'The name %s must have 3 to 63 lower-case letters, digits, hyphens and dots, with a letter or digit at each end and on each side of a dot, and be no IP address.',
  /[-.a-z0-9]/,
);

const row = z.pipe(
  z.looseObject({
    name: z.string().check(z.regex(/^[a-z0-9][-.a-z0-9]{2,62}$/)),
    folder_id: id,
    created_at: z.optional(timestamp),
    tags: listOf(z.object({ key: z.string(), value: freeText })),
    default_storage_class: z._default(word, ''),
    max_size: z._default(int, 0),
    versioning: z._default(word, 'VERSIONING_DISABLED'),
    anonymous_access_flags: z.optional(z.object({ read: bool, list: bool, config_read: bool })),
    acl: z.optional(z.object({ grants: listOf(aclRow) })),
    encryption: z.optional(z.object({ rules: listOf(z.object({ kms_master_key_id: z._default(id, '') })) })),
  }),
  z.transform(({ tags, ...found }) => {
    const labels = Object.fromEntries(tags.map(({ key, value }) => [key, value]));
    return { ...found, id: found.name, description: '', labels };
  }),
);

export const storageBucket = defineKind({
  kind: 'storage_bucket',
  service: 'storage',
  noun: 'bucket',
  dangers: {
    public_read: opensWith(true),
    public_list: opensWith(true),
    public_config_read: opensWith(true),
    versioning: protects('enabled'),
    kms_key_id: protects(),
    // Nobody knows how far another public list goes, so it is compared with none.
    acl: [opensWith('authenticated-read', 'public-read', 'public-read-write'), opensWith(CUSTOM_PUBLIC_ACL)],
    ...SETTING_DANGERS,
  },
  plural: 'buckets',
  data: 'protected',
  roles: { read: 'auditor', prefixes: ['storage'], write: writerRole },
  fields: [
    {
      input: choiceField('default_storage_class', ['STANDARD', 'COLD', 'ICE'], {
        normalize: (text) => text.toUpperCase(),
      }),
      change: 'in place',
      flag: '--default-storage-class',
      ifRemoved: clearedTo('STANDARD'),
    },
    {
      input: numberField('max_size_gib', { min: 0, max: 1_048_576 }),
      change: 'in place',
      flag: (gib) => [
        '--max-size',
        Number.isNaN(Number(gib)) ? PLACEHOLDERS.bytes(String(gib)) : String(Number(gib) * GIB),
      ],
      ifRemoved: clearedTo(0),
    },
    switchField('public_read', '--public-read'),
    switchField('public_list', '--public-list'),
    added(switchField('public_config_read', '--public-config-read')),
    {
      input: choiceField('acl', [...PREDEFINED_ACLS.keys()]),
      change: 'in place',
      flag: '--acl',
      ifRemoved: clearedTo('private'),
    },
    added(GRANTS),
    {
      input: choiceField('versioning', ['enabled', 'suspended', 'disabled']),
      change: 'in place',
      isSetAfterCreate: true,
      updateFlag: (state) => ['--versioning', `versioning-${state}`],
      refusal: (state) => (state === 'disabled' ? "can't be disabled once it was enabled: write suspended" : null),
      ifRemoved: staysOpen('unsendable', 'disabled'),
    },
    {
      ...reference('kms_key', kmsKey, 'in place', { mayBeEmpty: true }),
      isSetAfterCreate: true,
      updateFlag: (keyId) => (keyId === '' ? ['--remove-encryption'] : ['--encryption', `key-id=${keyId}`]),
      ifRemoved: staysOpen('protection', ''),
    },
    ...BUCKET_SETTINGS,
  ],
  peers: { list: 'grants', input: 'service_account_dependency', field: 'service_account_id', kind: serviceAccount },
  acl: BUCKET_ACL,
  effects: [
    { sort: 'default', fields: ['default_storage_class'] },
    defaultKey('kms_key_id'),
    {
      sort: 'irreversible',
      fields: ['versioning'],
      consequence: "can't be undone: versioning can be suspended, but never disabled",
      holdsFor: ({ actual }) => actual === 'disabled',
    },
  ],
  naming: { asId: bucketNameRule, uniqueIn: 'all clouds' },
  input: {
    atMostOneOf: [['acl', 'grants']],
    // Recorded, so that a bucket that somebody opens shows as drift.
    defaults: () => ({ public_read: false, public_list: false }),
  },
  uses: {
    noUse: { resource_id: 'own', 'cors.id': 'part', 'lifecycle_rules.id': 'part', 'acl.grants.grantee_id': 'user' },
    further: ['kms_key'],
  },
  requests: {
    labelsFlag: '--tags',
    replacesLabels: true,
    // Only `get --full` shows the tags.
    getFlags: ['--full'],
  },
  deletion: {
    emptying: {
      words: (name) => ['storage', 's3', 'rm', `s3://${name}`, '--recursive', '--only-show-errors'],
      effect: 'the bucket is emptied first: every object is deleted',
      obstacle: ({ fields }) =>
        fields['versioning'] === 'disabled'
          ? null
          : "yc can't list versions of objects, and one that is left stops the delete. Remove those with an S3 client.",
    },
  },
  traits: { mustBeEmpty: true, summaries: { acl: CUSTOM_ACLS }, ...ACL_TRAITS },
  watching: {
    settings: {
      access_logs: settingAt('logging'),
      object_lock: settingAt('object_lock'),
      allowed_private_endpoints: settingAt('allowed_private_endpoints'),
      disabled_statickey_auth: settingAt('disabled_statickey_auth'),
    },
  },
  import: { fields: ({ fields }) => withOneAclForm(fields) },
  row,
  live: (found) => {
    const keyId = found.encryption?.rules[0]?.kms_master_key_id ?? '';
    return {
      creationMark: found.created_at && creationMark('created_at', found.created_at),
      fields: {
        default_storage_class: found.default_storage_class,
        max_size_gib: found.max_size / GIB,
        public_read: found.anonymous_access_flags?.read ?? false,
        public_list: found.anonymous_access_flags?.list ?? false,
        public_config_read: found.anonymous_access_flags?.config_read ?? false,
        versioning: found.versioning.replace('VERSIONING_', '').toLowerCase(),
        kms_key_id: keyId,
        ...liveAcl(found.acl?.grants ?? []),
        ...liveSettings(found),
      },
    };
  },
});

/** An editor does not decide who may use a bucket, and does not set its versioning. */
function writerRole({ desired }: Declaration): string | null {
  const access = ['acl', 'grants', 'policy', 'public_read', 'public_list', 'public_config_read'];
  if (access.some((key) => desired[key])) return 'admin';
  const { versioning = 'disabled' } = desired;
  return versioning === 'disabled' ? null : 'storage.admin';
}
