import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_cm_certificate',
  undeclarable: ['managed.0.challenge_type'],
  usual: { 'managed.0.challenge_type': 'DNS_CNAME' },
  unread: {
    'managed.challenge_type': ['challenge'],
    'self_managed.certificate': ['chain_file'],
    'self_managed.private_key': ['key_file'],
  },
};
