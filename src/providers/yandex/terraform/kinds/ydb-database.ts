import { blockOf, hasValue, inBytes, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_ydb_database_serverless',
  row: (database) => {
    const limits = blockOf(database['serverless_database']);
    return { serverless_database: { ...limits, storage_size_limit: inBytes(limits['storage_size_limit'] ?? 0) } };
  },
  converted: { disabled_throttling_rcu: 'serverless_database.0.throttling_rcu_limit' },
  // An older provider stores no limits.
  unsure: (values) =>
    hasValue(values, 'serverless_database')
      ? []
      : ['storage_size_gib', 'throttling_rcu', 'disabled_throttling_rcu', 'provisioned_rcu'],
};
