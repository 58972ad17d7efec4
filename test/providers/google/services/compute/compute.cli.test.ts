import { expect, it } from 'vitest';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { writesOfEdit } from '../../support/edits.ts';

it('resizes a reservation', async () => {
  const input = { name: `${PROJECT}/zones/europe-west1-b/reservations/batch`, specificReservation: { count: '1' } };
  expect(await writesOfEdit('compute.reservations', input, { specificReservation: { count: '3' } })).toMatchObject([
    { path: `/compute/v1/${input.name}/resize`, body: { specificSkuCount: '3' } },
  ]);
});
