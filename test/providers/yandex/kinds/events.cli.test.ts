import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { everythingIn, FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { EVENTS, EVENTS_EDITS, POLICIES, POLICIES_EDITS } from '../../../support/yandex-services/events.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  specFor,
  stored,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const IN_FOLDER = `--provider yandex --folder ${FOLDER} --credential sandbox`;
const BY_HAND = 'by-hand-77ac01';
const withEvents = copying(() => openServices(EVENTS, { operationPolls: 0 }));

const run = (cloud: YcCloud, line: string) => cloud.run(line.split(' '));
const byHand = (cloud: YcCloud, line: string) => cloud.yc(...line.split(' '));
const ruleOf = (cloud: YcCloud, name: string) =>
  stored(cloud, 'serverless trigger').find(({ row }) => row['name'] === name)?.row['rule'];

async function blockedBy(cloud: YcCloud, steps: Steps): Promise<string> {
  declareServices(cloud, steps);
  const blocked = (await cloud.plan()).plan.steps.filter(({ change }) => change === 'blocked');
  return JSON.stringify(blocked.flatMap(({ diagnostics }) => diagnostics));
}

test.each([
  ['triggers, gateways and log options', EVENTS, EVENTS_EDITS],
  ['the policies of Kubernetes', POLICIES, POLICIES_EDITS],
])('%s are created, imported, changed in place and destroyed', { timeout: 60_000 }, async (_, steps, edits) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  await settled(cloud);
  cloud.writeText('playbook.yaml', (await run(cloud, `import ${IN_FOLDER} --kind all`)).stdout);
  const declared = (await cloud.plan()).plan.steps.map(({ change }) => change);
  expect(declared).toEqual(Object.keys(steps).map(() => 'none'));

  declareServices(cloud, edited(steps, edits));
  expect(await changes(cloud)).toEqual(Object.fromEntries(Object.keys(edits).map((step) => [step, 'update'])));
  await settled(cloud);
  expectExit(await run(cloud, 'drift playbook.yaml --strict'), 0);
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
});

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

test("a plan refuses to remove a gateway's last variable, for which yc has no flag", async () => {
  const cloud = await withEvents();
  expect(await blockedBy(cloud, edited(EVENTS, { api: { variables: {} } }))).toContain('keep one variable');
});

test('logs that are turned off and on again, or lose their level, are as declared', { timeout: 60_000 }, async () => {
  const cloud = await openYcWithKnobs({ operationPolls: 0 });
  const steps = only(EVENTS, 'net', 'logs', 'function', 'container', 'api');
  const chosen = { log_group_id: '{{ steps.logs.resource.id }}', min_level: 'WARN' };
  for (const log_options of [chosen, { disabled: true }, {}, chosen, {}]) {
    declareServices(
      cloud,
      edited(steps, { function: { log_options }, container: { log_options }, api: { log_options } }),
    );
    await settled(cloud);
  }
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
  const { code, stdout } = await run(cloud, 'drift playbook.yaml');
  expect(code).toBe(2);
  for (const text of ['PAUSED', '5 5 ? * *', 'retention_period_hours', 'disabled']) expect(stdout).toContain(text);
});

test('a specification that somebody has edited is drift, and its secrets are shown nowhere', async () => {
  const cloud = await withEvents();
  const route = `{ get: { x-yc-apigateway-integration: { type: http, headers: { X-Api-Key: ${BY_HAND} } } } }`;
  cloud.writeText('spec.yaml', `openapi: 3.0.0\ninfo: { title: Shop, version: 1.0.0 }\npaths:\n  /theirs: ${route}\n`);
  await byHand(cloud, `serverless api-gateway update --name api --spec ${join(cloud.folder, 'spec.yaml')}`);
  cloud.writeText('spec.yaml', '');
  const drift = await run(cloud, 'drift playbook.yaml');
  expect(drift).toMatchObject({ code: 2, stdout: expect.stringContaining('/theirs') });
  const others = [
    await run(cloud, 'plan playbook.yaml --record recording.json'),
    await run(cloud, `import ${IN_FOLDER} --kind all`),
  ];
  await settled(cloud);
  expect(JSON.stringify([drift, others]) + everythingIn(cloud.folder)).not.toContain(BY_HAND);
});

test('a route that is named like a secret is no drift, and its change is sent', async () => {
  const cloud = await openYcWithKnobs();
  for (const functionId of ['d4e1', 'd4e2']) {
    declareServices(cloud, { api: ['serverless.api_gateway', { name: 'api', spec: specFor('/token', functionId) }] });
    await settled(cloud);
    expect(theOne(cloud, 'serverless api-gateway').parts['spec']).toEqual([specFor('/token', functionId)]);
  }
});

test('a gateway in its final failed state blocks its step', async () => {
  const cloud = await withEvents();
  cloud.fake.change(({ services }) => {
    for (const { row } of Object.values(services['serverless api-gateway'] ?? {})) row['status'] = 'ERROR';
  });
  expect(await blockedBy(cloud, EVENTS)).toContain('FAILED_STATE');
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
  const { playbook, left_out } = await cloud.json(`import ${IN_FOLDER} --unmanaged`);
  expect(parse(playbook).workflow.map(({ input }: { input: object }) => input)).toEqual([
    { name: 'stray', retention_period_hours: 72 },
    { name: 'stray', spec: specFor('/', 'd4e1') },
  ]);
  expect(JSON.stringify(left_out)).toContain('a type or a target that no input declares');
});

test('a step takes over the default log group that the cloud has made', async () => {
  const cloud = await openYcWithKnobs();
  await byHand(cloud, 'logging group create --name default');
  declareServices(cloud, { logs: ['logging.group', { name: 'default', retention_period_hours: 24 }] });
  expect((await run(cloud, 'plan playbook.yaml')).stdout).toContain('Rules that delete data (1):');
  await settled(cloud);
  expect(theOne(cloud, 'logging group').row['retention_period']).toBe('86400s');
});

test('windows that the cloud shows as one are the declared ones', async () => {
  const window = (day: string) => ({ day, start_time: '22:00', duration: '3h' });
  const nodes = { maintenance_policy: { maintenance_window: [window('sunday'), window('saturday')] } };
  const cloud = await openServices(edited(POLICIES, { nodes }), { operationPolls: 0 });
  await byHand(
    cloud,
    'managed-kubernetes node-group update --name nodes --weekly-maintenance-window days=[sunday,saturday],start=22:00,duration=3h',
  );
  expect(await changes(cloud)).toEqual({});
});

const window = (more: object) => ({ start_time: '22:00', duration: '3h', ...more });
const windows = (...list: readonly object[]) => ({ k8s: { maintenance_policy: { maintenance_window: list } } });

test.each<[string, Readonly<Record<string, object>>, string]>([
  ['a cron expression of Unix', { nightly: { cron_expression: '0 3 * * *' } }, 'must be "?"'],
  ['a timer without a schedule', { nightly: { cron_expression: undefined } }, 'needs "cron_expression"'],
  ['an input of another type', { nightly: { log_group_dependency: 'logs' } }, 'takes no "log_group_dependency"'],
  ['retries of a queue', { jobs: { retry_settings: { retry_attempts: 1 } } }, 'takes no "retry_settings"'],
  ['a FIFO queue', { jobs: { queue_id: 'yrn:yc:ymq:ru-central1:b1g:jobs.fifo' } }, 'standard queue'],
  ['a tag for a container', { uploads: { function_tag: 'stable' } }, 'takes no "function_tag"'],
  ['two targets', { errors: { container_dependency: 'container' } }, 'both given'],
  ['a cutoff of 0 for a bucket', { uploads: { batch_cutoff_seconds: 0 } }, 'cutoff of 0'],
  ['a short name of a trigger', { jobs: { name: 'ab' } }, 'at least 3 characters'],
  ['a short name of a log group', { logs: { name: 'ab' } }, 'two characters'],
  ['a secret in a payload', { nightly: { payload: `https://a:${BY_HAND}@example.com` } }, 'looks like a secret'],
  ['a secret in a variable', { api: { variables: { API_TOKEN: BY_HAND } } }, 'looks like a secret'],
  ['a specification without paths', { api: { spec: { openapi: '3.0.0', info: {} } } }, 'needs "paths"'],
  ['a specification with servers', { api: { spec: { ...specFor('/'), servers: [] } } }, 'into "servers"'],
  ['two destinations', { api: { log_options: { log_group_id: 'e231', folder_id: FOLDER } } }, 'both given'],
  ['a level for disabled logs', { api: { log_options: { disabled: true, min_level: 'INFO' } } }, 'has no effect'],
  ['a short window', windows(window({ duration: '59m' })), 'from 1h to 24h'],
  ['a daily window beside another', windows(window({}), window({ day: 'monday' })), 'one window'],
  ['a deployment that can replace no node', { nodes: { deploy_policy: { max_expansion: 0 } } }, 'above 0'],
  [
    'a log of a master without logging',
    { k8s: { master_logging: { enabled: false, audit_enabled: true } } },
    'no effect',
  ],
])('a plan refuses %s before any command', async (_, edits, detail) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, edited({ ...POLICIES, ...EVENTS }, edits));
  const { code, failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect([code, cloud.commands]).toEqual([3, []]);
  expect(failure.diagnostics.map((one) => one.detail)).toEqual([expect.stringContaining(detail)]);
});
