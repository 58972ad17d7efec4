import { expect, it } from 'vitest';
import { withBucket } from '../../../policy/support/bucket.ts';
import { EU_ONLY } from '../../../support/scenes/policies.ts';

it('explains a policy by its file or name', async () => {
  const cloud = await withBucket([EU_ONLY]);
  for (const subject of ['policies/all.yaml', 'eu-only', 'custom.eu-only'])
    expect((await cloud.run(['explain', subject])).stdout).toMatch(
      /^eu-only \(error, policies\/all.yaml:1\).*CREATE, UPDATE of google.storage.buckets.*Refuses if/s,
    );
  expect((await cloud.run(['explain', 'infra/baseline'])).stdout).toContain('no-basic-role');
});
