import { omit } from '../../../../core/values/value.ts';
import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_iam_workload_identity_federated_credential',
  parent: ['service_account_id', 'service_account_id'],
  rows: (credential) => [omit(credential, ['created_at'])],
};
