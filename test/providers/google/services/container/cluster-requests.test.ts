import { expect, it } from 'vitest';
import { merging } from '../../support/merging.ts';

it.each([
  [false, 0],
  [true, 1],
])('changes the additive DNS scope of a cluster only without Autopilot: %s', async (enabled, refusals) => {
  const networkConfig = { dnsConfig: { additiveVpcScopeDnsDomain: 'gke.acme.example' } };
  const { seen } = await merging('container.clusters', { networkConfig }, { autopilot: { enabled } });
  expect(seen.change.refusals).toHaveLength(refusals);
});
