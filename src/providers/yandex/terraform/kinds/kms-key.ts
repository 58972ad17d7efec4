import { inSeconds, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_kms_symmetric_key',
  row: (key) => ({ rotation_period: inSeconds(key['rotation_period']) }),
};
