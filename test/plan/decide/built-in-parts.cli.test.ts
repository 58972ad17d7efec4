import { expect, it } from 'vitest';
import { applySteps } from '../../support/cloud/resources.ts';
import { openInStages } from '../../support/scenes/staged-removals.ts';
import { record, zone } from '../../support/scenes/zone-apex.ts';

it.each([
  ['acme.example.', false],
  ['{{ steps.zone.resource.dnsName }}', false],
  ['acme.example.', true],
])('a record of the apex is updated in a new zone, named %s (slow: %s)', async (name, isSlow) => {
  const opened = await openInStages();
  const cloud = isSlow ? opened.slow : opened;
  const { plan, writes } = await applySteps(cloud, [
    zone,
    record('ns', 'NS', name, { zone: '{{ steps.zone.resource.name }}' }),
    record('soa', 'SOA', name),
  ]);
  expect(writes.map(({ method }) => method)).toEqual(['POST', 'PATCH', 'PATCH']);
  expect(JSON.stringify(plan.steps.slice(1))).not.toContain('POST');
});
