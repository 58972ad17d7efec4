import { expect, test } from 'vitest';
import { RESULT_SCHEMAS } from '../../src/core/documents/schemas/results.ts';
import { openPlainFolder, queue } from '../support/scenes/everyday.ts';

const PATH = '/v1/projects/acme-dev/topics/orders';

async function openQueues() {
  const folder = await openPlainFolder();
  folder.writeWorkflow([queue('orders'), queue('mails')]);
  await folder.confirmFlat('apply app.yaml --stack prod');
  return folder;
}

test('the list has a line for each resource, with its step and all its stacks, and sends no request', async () => {
  const folder = await openQueues();
  folder.cloud.letStacksShare();
  await folder.confirmFlat('apply app.yaml --stack second --target orders');
  folder.cloud.resetRequests();
  const { stdout } = await folder.cloud.run(['show']);
  expect(stdout).toMatch(
    /^STACK +STEP +RESOURCE\nprod +mails +Pub\/Sub topic "\S+"\nprod,second +orders +Pub\/Sub topic "\S+"\n\n2 resources owned/,
  );
  expect((await folder.cloud.json('show --stack second')).resources).toMatchObject([
    { step: 'orders', stacks: ['prod', 'second'] },
  ]);
  expect((await folder.cloud.json('log owned')).owned[1].stacks).toEqual(['prod', 'second']);
  expect((await folder.runFlat('log owned')).output).toContain('also owned by stack prod');
  expect(folder.cloud.requests).toEqual([]);
  expect((await folder.runFlat('show orders --stack prod')).code).toBe(0);
});

test('a step or a URN gives the live values, also those that no step declares', async () => {
  const folder = await openQueues();
  const live = { labels: { team: 'ops' }, messageRetentionDuration: '900s' };
  await folder.cloud.outOfBand('PATCH', PATH, { topic: live, updateMask: 'labels,messageRetentionDuration' });
  const document = await folder.cloud.json('show orders');
  expect(RESULT_SCHEMAS.report.parse(document)).toMatchObject({ resources: [{ step: 'orders', live }] });
  expect(folder.cloud.requests).toEqual([`GET ${PATH}`]);
  expect((await folder.runFlat(`show ${document.resources[0].urn}`)).output).toMatch(/team: "?ops/);
});

test('an unknown step, a deleted resource, a refused read and a missing log each get one error', async () => {
  const folder = await openQueues();
  expect((await folder.cloud.json('show ordres')).diagnostics).toMatchObject([
    { code: 'UNKNOWN_STEP', hint: expect.stringContaining('orders') },
  ]);
  await folder.cloud.outOfBand('DELETE', PATH);
  expect((await folder.cloud.json('show orders')).diagnostics).toMatchObject([{ code: 'NOT_FOUND' }]);
  folder.cloud.deny(PATH);
  expect(await folder.runFlat('show orders')).toMatchObject({ code: 4 });
  expect((await (await openPlainFolder()).cloud.json('show')).diagnostics).toMatchObject([{ code: 'FILE_UNREADABLE' }]);
});

test('a playbook may come before the step, as in `output`, or alone', async () => {
  const folder = await openQueues();
  expect((await folder.cloud.json('show app.yaml')).resources).toHaveLength(2);
  for (const line of ['show app.yaml orders', 'show orders app.yaml'])
    expect((await folder.cloud.json(line)).resources, line).toMatchObject([{ step: 'orders', live: {} }]);
});

test('a lost value of the last apply is the one error', async () => {
  const folder = await openPlainFolder();
  folder.writeWorkflow([queue('orders')], { workload: { db_password: '' } });
  await folder.confirmFlat('apply app.yaml --set db_password=Zq81kkPwvT55aa');
  expect((await folder.cloud.json('show orders')).diagnostics).toMatchObject([
    { hint: 'add --set db_password=<value>' },
  ]);
});

test('a renamed step is found under its new name, which the log lacks', async () => {
  const folder = await openQueues();
  folder.writeWorkflow([{ ...queue('orders'), step: 'sales' }, queue('mails')]);
  for (const line of ['show sales', 'show sales app.yaml --stack prod'])
    expect((await folder.cloud.json(line)).resources, line).toMatchObject([
      { live: { name: PATH.slice('/v1/'.length) } },
    ]);
});
