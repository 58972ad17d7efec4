import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_iam_service_account_key',
  lacksImport: true,
  parent: ['service_account_id', 'service_account_id'],
  // A key's row has no private part. No step declares the time of creation, so a state may lack it.
  rows: ({ id = null, description = null, key_algorithm = null }) => [
    { id, description, key_algorithm, created_at: new Date(0).toISOString() },
  ],
  unread: { 'output_to_lockbox.secret_id': ['lockbox_id'] },
};
