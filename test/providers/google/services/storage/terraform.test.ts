import { expect, test } from 'vitest';
import type { Block } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { terraform } from '../../../../../src/providers/google/services/storage/terraform.ts';
import { reshaped } from '../support/terraform-types.ts';

test.each<[Block, Block]>([
  [
    { with_state: 'LIVE', age: 0 },
    { is_live: true, age: 0 },
  ],
  [{ with_state: 'ARCHIVED' }, { is_live: false }],
  [
    { with_state: 'ANY', age: 0 },
    { is_live: null, age: '0' },
  ],
  [
    { age: 0, num_newer_versions: 3 },
    { is_live: null, age: 0, num_newer_versions: 3 },
  ],
])('the lifecycle condition %j is read as %j', (values, expected) => {
  expect(reshaped(terraform, 'storage_bucket', values, 'condition')).toEqual(expected);
});

test("an older provider's bucket_policy_only is uniform access", () => {
  expect(terraform.types?.['storage_bucket']?.prepare?.({ bucket_policy_only: true }, [])).toEqual({
    uniform_bucket_level_access: true,
  });
});
