import type { TerraformKind } from '../attributes.ts';
import { terraform as authorizedKey } from './authorized-key.ts';

export const terraform: TerraformKind = { ...authorizedKey, type: 'yandex_iam_service_account_static_access_key' };
