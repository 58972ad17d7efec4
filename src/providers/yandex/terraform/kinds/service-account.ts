import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = { type: 'yandex_iam_service_account' };
