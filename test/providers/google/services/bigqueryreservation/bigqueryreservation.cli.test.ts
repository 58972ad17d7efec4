import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it('says how to stop paying for a BI reservation', async () => {
  const { cloud, apply } = await openWorkload('bigqueryreservation.biReservation', 'locations/eu/biReservation', {
    size: 1024,
  });
  const { stdout, stderr } = await cloud.run(['destroy', 'playbook.yaml', '--include-found', '--format', 'json']);
  expect(stdout + stderr).toContain('size: 0');
  expect((await apply({ size: 0 })).queries).toMatchObject([{ updateMask: ['size'] }]);
});

it.each([
  [1024, 'Apply its step with size: 0'],
  [0, 'To keep it unmanaged'],
])('a removed BI reservation of size %i is held with the advice "%s"', async (size, words) => {
  const topic = google('jobs', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/jobs` });
  const kind = 'bigqueryreservation.biReservation';
  const { cloud } = await openWorkload(kind, 'locations/eu/biReservation', { size }, [topic]);
  cloud.write({ steps: [topic], defaults: { stack: 'prod' } });
  for (const flags of [[], ['--include-found']]) {
    const { plan } = await cloud.plan(...flags);
    const held = plan.steps.flatMap(({ diagnostics }) => diagnostics).find(({ code }) => code === 'NOT_PRUNED');
    expect(held?.hint).toContain(words);
  }
});
