import { expect, test } from 'vitest';
import type { Block } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { terraform } from '../../../../../src/providers/google/services/memorystore/terraform.ts';
import { reshaped } from '../support/terraform-types.ts';

test.each<[Block, Block]>([
  [{ automated_backup_config: [] }, { automated_backup_config: { automated_backup_mode: 'DISABLED' } }],
  [
    { automated_backup_config: [{ retention: '1s' }] },
    { automated_backup_config: [{ automated_backup_mode: 'ENABLED' }] },
  ],
  [{ endpoints: [{ connections: [] }] }, { endpoints: null }],
  [
    { desired_auto_created_endpoints: [{ network: 'n' }] },
    { endpoints: [{ connections: [{ psc_auto_connection: { network: 'n' } }] }] },
  ],
])('an instance with %j is read as %j', (values, expected) => {
  expect(reshaped(terraform, 'memorystore_instance', values)).toMatchObject(expected);
});
