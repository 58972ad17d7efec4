import { expect, it } from 'vitest';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it('says how to stop paying for a BI reservation', async () => {
  const { cloud, apply } = await openWorkload('bigqueryreservation.biReservation', 'locations/eu/biReservation', {
    size: 1024,
  });
  const { stdout, stderr } = await cloud.run(['destroy', 'playbook.yaml', '--include-found', '--format', 'json']);
  expect(stdout + stderr).toContain('size: 0');
  expect((await apply({ size: 0 })).queries).toMatchObject([{ updateMask: ['size'] }]);
});
