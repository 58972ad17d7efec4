import { importedByName, type TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  prefixes: ['kms'],
  nameResult: { field: 'name' },
  nouns: { 'cloudkms.keyRings.cryptoKeys': 'key' },
  imports: {
    'cloudkms.keyRings.cryptoKeys': importedByName('kms_crypto_key'),
  },
};
