import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog } from '../../../support/yandex-services/documented.ts';
import { EVENTS } from '../../../support/yandex-services/events.ts';
import {
  changes,
  declareServices,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  settled,
  specFor,
  stored,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { blockedBy, byHand, runLine } from '../support/events.ts';
import { FAST, IN_FOLDER } from '../support/services.ts';

const withEvents = copying(() => openServices(EVENTS, { operationPolls: 0 }));

const ruleOf = (cloud: YcCloud, name: string) =>
  stored(cloud, 'serverless trigger').find(({ row }) => row['name'] === name)?.row['rule'];

test("the cloud gets a trigger's source, target and retries", async () => {
  const cloud = await withEvents();
  expect(ruleOf(cloud, 'uploads')).toMatchObject({
    object_storage: {
      event_type: ['OBJECT_STORAGE_EVENT_TYPE_CREATE_OBJECT', 'OBJECT_STORAGE_EVENT_TYPE_UPDATE_OBJECT'],
      invoke_container: {
        container_id: theOne(cloud, 'serverless container').id,
        service_account_id: theOne(cloud, 'iam service-account').id,
        retry_settings: { retry_attempts: '2', interval: '10s' },
      },
    },
  });
});

test('a trigger is created after the grant that lets it invoke its function', async () => {
  const cloud = await openYcWithKnobs();
  const { invoker, ...before } = only(EVENTS, 'account', 'logs', 'function', 'nightly', 'invoker');
  declareServices(cloud, { ...before, ...(invoker && { invoker }) });
  await cloud.applied('--parallelism', '1');
  expect(writesOf(cloud).slice(-2)).toEqual([
    'serverless function add-access-binding',
    'serverless trigger create timer',
  ]);
});

const NO_TIMER = { cron_expression: undefined, payload: undefined };

test.each([
  ['type', { ...NO_TIMER, type: 'logging', log_group_dependency: 'logs' }, 'replacing the trigger'],
  ['sort of target', { function_dependency: undefined, container_dependency: 'container' }, '--replace'],
])('another %s of a trigger takes a replacement', async (_, nightly, reason) => {
  const cloud = await withEvents();
  expect(await blockedBy(cloud, edited(EVENTS, { nightly }))).toContain(reason);
  await settled(cloud, '--replace', 'nightly');
});

test('drift reports a paused trigger, a new schedule and logs that were turned off', async () => {
  const cloud = await withEvents();
  await byHand(cloud, 'serverless trigger pause --name jobs');
  await cloud.yc(...'serverless trigger update timer --name nightly --new-cron-expression'.split(' '), '5 5 ? * *');
  await byHand(cloud, 'logging group update --name logs --retention-period 1h');
  cloud.fake.change(({ services }) => {
    for (const { parts } of Object.values(services['serverless function'] ?? {}))
      Object.assign(parts['deployments']?.[0] ?? {}, { log_options: { disabled: true } });
  });
  const { code, stdout } = await runLine(cloud, 'drift playbook.yaml');
  expect(code).toBe(2);
  for (const text of ['PAUSED', '5 5 ? * *', 'retention_period_hours', 'disabled']) expect(stdout).toContain(text);
});

test('unmanaged triggers, gateways and log groups are found, but not the default log group', async () => {
  const cloud = await withEvents();
  await byHand(cloud, 'logging group create --name default');
  await byHand(cloud, 'logging group create --name stray');
  cloud.writeText('spec.json', JSON.stringify(specFor('/', 'd4e1')));
  await byHand(cloud, `serverless api-gateway create --name stray --spec ${join(cloud.folder, 'spec.json')}`);
  cloud.fake.change(({ services }) => {
    const row = { id: 'a1smail', folder_id: FOLDER, name: 'mail', rule: { mail: { email: 'a@example.com' } } };
    Object.assign(services['serverless trigger'] ?? {}, { a1smail: { id: row.id, folderId: FOLDER, row, parts: {} } });
  });
  const { unmanaged } = await cloud.json('orphans playbook.yaml --unmanaged');
  expect(unmanaged.map(({ kind, name }: { kind: string; name: string }) => `${kind} ${name}`).sort()).toEqual([
    'logging_group stray',
    'serverless_api_gateway stray',
    'serverless_trigger mail',
  ]);
  const { playbook, left_out } = await cloud.json(`import --no-short ${IN_FOLDER} --unmanaged`);
  expect(parse(playbook).workflow.map(({ input }: { input: object }) => input)).toEqual([
    { name: 'stray', retention_period_hours: 72 },
    { name: 'stray', spec: specFor('/', 'd4e1') },
  ]);
  expect(JSON.stringify(left_out)).toContain('a type or a target that no input declares');
});

test.each([
  { rule: {} },
  { rule: undefined },
  { rule: { telegram: {} } },
  { rule: { timer: {} } },
  { rule: undefined, source: { timer: {} }, action: [{}] },
])('a trigger of "trigger v2" that is listed as %j is in nobody\'s way', async (shown) => {
  const steps = only(EVENTS, 'net', 'logs', 'account', 'function', 'nightly');
  const cloud = await openServices(steps, FAST);
  cloud.fake.change(({ services }) => {
    const row = { id: 'a1sother', folder_id: FOLDER, name: 'other', ...shown };
    Object.assign(services['serverless trigger'] ?? {}, { a1sother: { id: row.id, folderId: FOLDER, row, parts: {} } });
  });
  expect(await changes(cloud)).toEqual({});
  const imported = await cloud.run(
    `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox --kind all`.split(' '),
  );
  expect(imported).toMatchObject({ code: 0, stdout: expect.stringContaining('a1sother') });
});

test('drift reports a trigger that somebody has pointed at another tag', async () => {
  const steps = edited(only(EVENTS, 'net', 'logs', 'account', 'function', 'nightly'), {
    nightly: { function_tag: undefined },
  });
  const cloud = await openServices(steps, FAST);
  await cloud.yc(...'serverless trigger update timer --name nightly --new-invoke-function-tag debug'.split(' '));
  expect(await driftOfLog(cloud)).toMatchObject({ code: 2, stdout: expect.stringContaining('debug') });
});
