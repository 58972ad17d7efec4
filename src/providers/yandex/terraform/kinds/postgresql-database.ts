import { listOf, textAt } from '../../../../core/values/value.ts';
import { named, type TerraformKind } from '../attributes.ts';
import { withProtection } from './postgresql-user.ts';

export const terraform: TerraformKind = {
  type: 'yandex_mdb_postgresql_database',
  parent: ['cluster_id', 'cluster_id'],
  idSeparator: ':',
  rows: (database) => [
    { ...withProtection(database), lc_ctype: textAt(database, 'lc_type'), extensions: listOf(database['extension']) },
  ],
  converted: { ...named('lc_collate', 'template_db'), lc_ctype: 'lc_type' },
};
