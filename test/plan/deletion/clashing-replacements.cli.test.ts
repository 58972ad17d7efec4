import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { declareAfresh, edited, network } from '../../support/scenes/successors.ts';

it('does not replace a subnet by one with the range of another step', async () => {
  const subnet = (name: string, ipCidrRange: string) =>
    google(name, 'compute.subnetworks.ensure', {
      name: `${PROJECT}/regions/europe-west1/subnetworks/${name}`,
      network: '{{ steps.network.resource.selfLink }}',
      ipCidrRange,
    });
  const withApp = (range: string) => [network, subnet('app', range), subnet('db', '10.2.0.0/24')];
  const cloud = await edited(withApp('10.1.0.0/24'), withApp('10.2.0.0/25'));
  expect(stepAt((await cloud.plan('--replace', 'app')).plan, 'app')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'CONFLICT', detail: expect.stringContaining("can't overlap") }],
  });
  declareAfresh(cloud, withApp('10.3.0.0/24'));
  await cloud.applied('--replace', 'app');
});
