import { expect, it } from 'vitest';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { writesOfEdit } from '../../support/edits.ts';
import { ensureNamed } from '../support/one-step.ts';

const REGION = `${PROJECT}/locations/europe-west1`;

it("names the members of a queue's limits in the mask", async () => {
  const queue = { name: `${REGION}/queues/mail`, rateLimits: { maxConcurrentDispatches: 5 } };
  const [write] = await writesOfEdit('cloudtasks.queues', queue, { rateLimits: { maxConcurrentDispatches: 9 } });
  expect(String(write?.query['updateMask'])).toMatch(/^(rateLimits\.max(Concurrent|Dispatches)\w+,?)+$/);
});

it('pauses a new queue', async () => {
  const { writes } = await applySteps(
    await openProject(),
    ensureNamed('cloudtasks.queues', `${REGION}/queues/a`, { state: 'PAUSED' }),
  );
  expect(writes.map(({ path }) => path.replace(/.*\//, ''))).toEqual(['queues', 'a:pause']);
});
