import { bucket, openEmptyShop, setPolicies } from '../../support/scenes/policies.ts';

export async function withBucket(policies: readonly string[], config: object = {}) {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [bucket('logs')] });
  setPolicies(cloud, policies, config);
  return cloud;
}
