import { expect, test } from 'vitest';
import { terraform } from '../../../../../src/providers/google/services/spanner/terraform.ts';
import { reshaped } from '../support/terraform-types.ts';

const TABLE = 'CREATE TABLE t';
const option = (setting: string) => `ALTER DATABASE \`app\` SET OPTIONS (${setting})`;

test.each([
  [{ version_retention_period: '1h', default_time_zone: '' }, [TABLE]],
  [
    { version_retention_period: '3d', default_time_zone: 'UTC' },
    [option('default_time_zone="UTC"'), TABLE, option('version_retention_period="3d"')],
  ],
  [
    { version_retention_period: '3d', database_dialect: 'POSTGRESQL' },
    [TABLE, 'ALTER DATABASE "app" SET spanner.version_retention_period TO "3d"'],
  ],
])('a database with %j is created with %j', (values, ddl) => {
  expect(reshaped(terraform, 'spanner_database', { name: 'app', ddl: [TABLE], ...values })).toMatchObject({ ddl });
});
