import { expect, test } from 'vitest';
import { WHY, Withheld } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { terraform } from '../../../../../src/providers/google/services/servicenetworking/terraform.ts';
import { refreshed, stepsOf } from '../support/terraform-types.ts';

const TYPE = 'service_networking_connection';
const [network, service] = ['projects/shop/global/networks/main', 'servicenetworking.googleapis.com'];

test.each([network, `https://www.googleapis.com/compute/v1/${network}`, 'main'])(
  'a connection of %s names its network in full',
  (given) => {
    expect(
      stepsOf(terraform, TYPE, { project: 'shop', network: given, service, reserved_peering_ranges: ['sql'] }),
    ).toEqual([
      {
        action: 'servicenetworking.services.connections.ensure',
        input: { network, service, reservedPeeringRanges: ['sql'] },
      },
    ]);
  },
);

test('a connection is left out unless all its ranges are known', () => {
  const reserved_peering_ranges = ['sql', new Withheld(WHY.unknown, 'is unknown')];
  expect(() => stepsOf(terraform, TYPE, { network, service, reserved_peering_ranges })).toThrow('is unknown');
});

test('a live import takes the live ranges, and notices that the connection is gone', async () => {
  const live = { name: 'projects/42', projectId: 'shop', connections: [{ reservedPeeringRanges: ['redis'] }] };
  expect(await refreshed(terraform, TYPE, { network, service }, live)).toEqual({ reserved_peering_ranges: ['redis'] });
  await expect(refreshed(terraform, TYPE, { network, service }, { ...live, connections: [] })).rejects.toMatchObject({
    why: WHY.gone,
  });
});
