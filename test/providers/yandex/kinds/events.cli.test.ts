// The tables that hold for triggers, API gateways, log options and the policies of Kubernetes together.
import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { EVENTS, EVENTS_EDITS, POLICIES, POLICIES_EDITS } from '../../../support/yandex-services/events.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  edited,
  openYcWithKnobs,
  settled,
  specFor,
} from '../../../support/yandex-services/steps.ts';
import { BY_HAND, runLine } from '../support/events.ts';
import { IN_FOLDER } from '../support/services.ts';

test.each([
  ['triggers, gateways and log options', EVENTS, EVENTS_EDITS],
  ['the policies of Kubernetes', POLICIES, POLICIES_EDITS],
])('%s are created, imported, changed in place and destroyed', { timeout: 60_000 }, async (_, steps, edits) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  await settled(cloud);
  cloud.writeText('playbook.yaml', (await runLine(cloud, `import --no-short ${IN_FOLDER} --kind all`)).stdout);
  const declared = (await cloud.plan()).plan.steps.map(({ change }) => change);
  expect(declared).toEqual(Object.keys(steps).map(() => 'none'));

  declareServices(cloud, edited(steps, edits));
  expect(await changes(cloud)).toEqual(Object.fromEntries(Object.keys(edits).map((step) => [step, 'update'])));
  await settled(cloud);
  expectExit(await runLine(cloud, 'drift playbook.yaml --strict'), 0);
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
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
