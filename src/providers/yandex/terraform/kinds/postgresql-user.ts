import { type JsonObject, listOf } from '../../../../core/values/value.ts';
import { named, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_mdb_postgresql_user',
  parent: ['cluster_id', 'cluster_id'],
  idSeparator: ':',
  rows: (user) => [{ ...withProtection(user), permissions: listOf(user['permission']) }],
  undeclarable: ['settings'],
  converted: { ...named('conn_limit', 'grants'), permissions: 'permission', undeclared_permissions: 'permission' },
  unread: { permission: ['permissions'] },
};

/** Terraform has this switch of a user or a database as a string: `true`, `false` or `unspecified`. */
export function withProtection({ deletion_protection: text, ...values }: JsonObject): JsonObject {
  return { ...values, deletion_protection: String(text) === 'true' };
}
