import { expect, it } from 'vitest';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { merging } from '../../support/merging.ts';

it.each([
  ['a regional rule', { region: 'europe-west1' }, 'EXTERNAL_MANAGED'],
  ['an internal scheme', {}, 'INTERNAL_MANAGED'],
])('blocks the move to the managed load balancer for %s', async (_, place, loadBalancingScheme) => {
  const live = { ...place, loadBalancingScheme: 'EXTERNAL' };
  const { seen } = await merging('compute.forwardingRules', { loadBalancingScheme }, live);
  expect(seen.change.fixed).toEqual(['loadBalancingScheme']);
});

it('keeps the target of a Private Service Connect endpoint', async () => {
  const target = (id: string) => ({ target: `${PROJECT}/regions/europe-west1/serviceAttachments/${id}` });
  const { seen } = await merging('compute.forwardingRules', target('new'), target('old'));
  expect(seen.change.fixed).toEqual(['target']);
});

it.each([
  ['INTERNAL', true, 0],
  ['INTERNAL_MANAGED', true, 1],
  ['INTERNAL_MANAGED', null, 1],
])('changes global access in place only without a proxy: %s to %s', async (scheme, allowGlobalAccess, refusals) => {
  const live = { loadBalancingScheme: scheme, allowGlobalAccess: !allowGlobalAccess };
  const { seen } = await merging('compute.forwardingRules', { allowGlobalAccess }, live);
  expect(seen.change.refusals).toHaveLength(refusals);
});
