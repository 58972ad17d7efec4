import { expect, test } from 'vitest';
import { terraform } from '../../../../../src/providers/google/services/aiplatform/terraform.ts';
import { reshaped } from '../support/terraform-types.ts';

test("an index's metadata becomes nested objects in camel case, without the unset attributes", () => {
  const algorithm_config = [{ tree_ah_config: [], brute_force_config: [null] }];
  const metadata = [{ contents_delta_uri: 'gs://a/b', config: [{ dimensions: 2, shard_size: '', algorithm_config }] }];
  expect(reshaped(terraform, 'vertex_ai_index', { metadata })).toEqual({
    metadata: { contentsDeltaUri: 'gs://a/b', config: { dimensions: 2, algorithmConfig: { bruteForceConfig: {} } } },
  });
});
