import { inSeconds, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_logging_group',
  row: (group) => ({ retention_period: inSeconds(group['retention_period']) }),
};
