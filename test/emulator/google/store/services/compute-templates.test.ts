import { expect, test } from 'vitest';
import { LINK, open, P, STRICT, status } from '../support.ts';

test("a machine has its template's properties, unless the request overrides them", async () => {
  const { compute } = await open(STRICT);
  const zone = `${LINK}/zones/us-west1-a`;
  await compute('POST global/networks', { name: 'hub' });
  const metadata = { items: [{ key: 'startup-script', value: 'echo hi' }] };
  const properties = {
    machineType: 'e2-small',
    metadata,
    labels: { team: 'shop' },
    scheduling: { automaticRestart: true, onHostMaintenance: 'MIGRATE' },
    disks: [{ boot: true, initializeParams: { diskType: 'pd-ssd' } }, { source: 'data' }],
    guestAccelerators: [{ acceleratorType: 'nvidia-l4' }],
    networkInterfaces: [{ network: 'global/networks/hub' }],
  };
  const { targetId } = await compute('POST global/instanceTemplates', { name: 'web', properties });
  const from = `POST zones/us-west1-a/instances?sourceInstanceTemplate=${P}/global/instanceTemplates`;
  const own = { metadata: {}, labels: { a: 'b' }, scheduling: { onHostMaintenance: 'TERMINATE' } };
  await compute(`${from}/${targetId}`, { name: 'vm', ...own });
  const machine = await compute('GET zones/us-west1-a/instances/vm');
  expect(machine).toMatchObject({
    machineType: `${zone}/machineTypes/e2-small`,
    metadata,
    scheduling: { automaticRestart: true, onHostMaintenance: 'TERMINATE' },
    disks: [{ source: `${zone}/disks/vm` }, { source: `${zone}/disks/data` }],
    guestAccelerators: [{ acceleratorType: `${zone}/acceleratorTypes/nvidia-l4` }],
    networkInterfaces: [{ network: `${LINK}/global/networks/hub`, networkIP: expect.any(String) }],
  });
  expect(machine.labels).toEqual({ a: 'b' });
  expect(await compute('GET zones/us-west1-a/disks/vm')).toMatchObject({ type: `${zone}/diskTypes/pd-ssd` });
  expect(await compute(`${from}/absent`, { name: 'other' })).toEqual(status(404));
});
