import { expect, test } from 'vitest';
import { REDACTED } from '../../src/core/values/redaction-marks.ts';
import { openCaller, topic } from '../playbook/modules/support/modules.ts';
import { expectExit } from '../support/cloud/google.ts';
import { PROJECT } from '../support/cloud/resources.ts';
import { rewinding } from '../support/cloud/shared-set-up.ts';

const outputs = {
  team: '{{ steps.orders.resource.labels.team }}',
  later: '{{ steps.later.resource.labels.team }}',
  word: "{{ 'made-up-word' | secret }}",
};

/** Of two topics, only `orders` exists. */
const open = rewinding(async () => {
  const steps = ['orders', 'later'].map((name) => topic(name, name, { team: 'shop' }));
  const cloud = await openCaller(steps, { outputs });
  await cloud.applied('--target', 'orders');
  return { cloud };
});

test('prints one live value, reads only its resource, and logs nothing', async () => {
  const { cloud } = await open();
  const edit = { topic: { labels: { team: 'by-hand' } }, updateMask: 'labels' };
  await cloud.outOfBand('PATCH', `/v1/${PROJECT}/topics/orders`, edit, 'pubsub');
  const { rows } = cloud;
  cloud.resetRequests();
  expect(await cloud.run(['output', 'playbook.yaml', 'team'])).toMatchObject({ code: 0, stdout: 'by-hand\n' });
  expect(cloud.requests).toEqual([`GET /v1/${PROJECT}/topics/orders`]);
  expect(cloud.rows).toEqual(rows);
});

test('among all outputs, a secret is hidden, and a value that does not exist yet is only a warning', async () => {
  const { cloud } = await open();
  expect(await cloud.report('output playbook.yaml')).toMatchObject({
    code: 0,
    outputs: { team: 'shop', later: null, word: REDACTED },
    diagnostics: [{ code: 'NOT_FOUND', severity: 'warning' }],
  });
});

test.each([
  ['later', 'NOT_FOUND', 6],
  ['word', 'SECRET_MISPLACED', 3],
])('a script that asks for %s gets no value, but %s', async (name, code, exit) => {
  const { cloud } = await open();
  const ended = await cloud.run(['output', 'playbook.yaml', name]);
  expect(ended).toMatchObject({ stdout: '', stderr: expect.stringContaining(code) });
  expect(ended.code).toBe(exit);
});

test('a misspelt name gets the nearest one', async () => {
  const { cloud } = await open();
  const ended = await cloud.run(['output', 'playbook.yaml', 'teem']);
  expectExit(ended, 3);
  expect(ended.stderr).toContain('did you mean "team"?');
});

test('a refused read is an error, and is not told as a missing resource', async () => {
  const { cloud } = await open();
  cloud.deny(`/v1/${PROJECT}/topics/orders`);
  const { code, stderr } = await cloud.run(['output', 'playbook.yaml']);
  expect(code).toBe(4);
  expect(stderr).not.toContain('does not exist yet');
});
