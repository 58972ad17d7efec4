import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_resourcemanager_folder',
  row: ({ id = null }) => ({ folder_id: id }),
};
