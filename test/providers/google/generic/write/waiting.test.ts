import { expect, it } from 'vitest';
import type { Step } from '../../../../../src/core/steps/step.ts';
import { apply, type Cloud, make, operationOf, see, sent } from '../../support/cloud.ts';
import { stepOf } from '../../support/steps.ts';
import { network, poll, refuse, sleptSecs } from '../../support/waiting.ts';
import { open, P } from '../support/writing.ts';

it('waits two hours for an operation, with growing pauses', async () => {
  const cloud = await open(1000);
  expect((await apply(cloud, network, { poll }))?.kind).toBe('pending');
  expect(cloud.sleeps.slice(0, 3)).toEqual([500, 750, 1000]);
  expect(sleptSecs(cloud)).toBeCloseTo(7200);
});

it('leaves an operation to the next run after 30 failed polls in a row', async () => {
  const cloud = await open(1000);
  const body = { error: { code: 404, message: 'No.' } };
  cloud.emulator.addFault({ method: 'GET', path: '/operations/', action: { kind: 'respond', status: 404, body } });
  expect((await apply(cloud, network, { poll }))?.kind).toBe('pending');
  expect(sent(cloud, 'GET', /operations/)).toHaveLength(30);
});

it.each([
  ['Exceeded rate limits: too many dataset metadata update operations for this dataset.', ''],
  ['Slow down.', 'rateLimitExceeded'],
])('takes 403 "%s" %s for a rate limit', async (message, reason) => {
  const cloud = await open();
  refuse(cloud, 3, 403, message, reason);
  expect((await apply(cloud, network, { poll }))?.kind).toBe('done');
});

it.each([
  [2, 'done'],
  [1000, 'failed'],
])("after %i activations that end with Google's internal error, the step is %s", async (times, outcome) => {
  const cloud = await open();
  const message =
    'The service encountered internal error: type: internal subject: "160009" with failed services [pubsub]';
  const body = { name: 'operations/one', done: true, error: { code: 13, message } };
  cloud.emulator.addFault({ method: 'POST', times, action: { kind: 'respond', status: 200, body } });
  const step = stepOf('it', 'serviceusage.services.enable', {
    project_id: 'acme-logs',
    service: 'pubsub.googleapis.com',
  });
  expect((await apply(cloud, step, { poll }))?.kind).toBe(outcome);
  expect(sleptSecs(cloud)).toBeLessThan(130);
});

/** Google is busy once, because somebody else applies `theirs`. */
async function writeAfter(cloud: Cloud, ours: Step, theirs: () => Promise<unknown>) {
  const { declaration, desired, observation } = await see(cloud, ours);
  refuse(cloud, 1, 400, 'The resource is not ready', '', 'PATCH');
  const operation = operationOf(
    declaration,
    desired,
    observation,
    observation.kind === 'present' ? 'update' : 'create',
  );
  const idle = async () => void (await theirs());
  return (await cloud.provider.write([operation], { signal: new AbortController().signal, onOperation() {}, idle }))[0];
}

it.each([
  [{ theirs: 'x' }, { kind: 'done', resource: { labels: { team: 'new', theirs: 'x' } } }],
  [{ team: 'theirs' }, { kind: 'stale' }],
])('reads again after waiting, while somebody sets the labels %j', async (labels, result) => {
  const cloud = await open();
  const topic = (step: string, own: Record<string, string>) =>
    stepOf(step, 'pubsub.topics.ensure', { name: `${P}/topics/audit`, labels: own });
  await make(cloud, topic('it', { team: 'old' }));
  expect(
    await writeAfter(cloud, topic('it', { team: 'new' }), () => make(cloud, topic('other', labels))),
  ).toMatchObject(result);
});
