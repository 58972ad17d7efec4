import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  prefixes: ['kms'],
  unasked: { cloudkms: { chosen: 'nextRotationTime' } },
  nameResult: { field: 'name' },
  nouns: { 'cloudkms.keyRings.cryptoKeys': 'key' },
};
