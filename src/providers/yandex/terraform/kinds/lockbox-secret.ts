import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_lockbox_secret',
  undeclarable: ['password_payload_specification'],
};
