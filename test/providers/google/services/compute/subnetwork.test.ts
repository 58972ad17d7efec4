import { expect, it } from 'vitest';
import { applied, merging } from '../../support/merging.ts';

it('sends false to the setter of a cleared switch', async () => {
  const live = { privateIpGoogleAccess: true };
  const { sent } = await merging('compute.subnetworks', {}, live, applied(live, { prunes: true }));
  expect(sent.map(({ body }) => body)).toEqual([{ privateIpGoogleAccess: false }]);
});
