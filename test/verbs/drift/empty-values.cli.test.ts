// Undeclared empty values that mean something else than no value.
import { expect, test } from 'vitest';
import { encodeRow } from '../../../src/eventlog/rows/encode.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { DRIFT } from '../../support/scenes/terraform-shop.ts';
import { reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { driftWithFields } from '../../support/scenes/undeclared-fields.ts';
import { adopt, byHand, MACHINE, machine, openShop, revert, SHOP } from '../../support/scenes/watching.ts';

const [TOPIC, MAIL] = [`${SHOP}/topics/orders`, `${SHOP}/subscriptions/mail`];
const pushEndpoint = 'https://mail.acme.example/';
const path = 'pushConfig.noWrapper';
const QUIET = { code: 0, fields: [] };

const steps = (more = {}) => [
  google('orders', 'pubsub.topics.ensure', { name: TOPIC }),
  google('mail', 'pubsub.subscriptions.ensure', { name: MAIL, topic: TOPIC, pushConfig: { pushEndpoint }, ...more }),
];
const shop = rewinding(() => openShop(steps()));
const push = (cloud: Cloud, more: object) =>
  byHand(cloud, 'ann', `PATCH pubsub v1/${MAIL}`, {
    subscription: { pushConfig: { pushEndpoint, ...more } },
    updateMask: 'pushConfig',
  });

test('an empty choice that comes or goes is drift, changes no plan, and can be reverted, adopted and ignored', async () => {
  const cloud = await shop();
  const { digest } = (await cloud.plan()).plan;
  await push(cloud, { noWrapper: {} });
  expect(await driftWithFields(cloud)).toMatchObject({
    code: 2,
    fields: [{ path, before: null, actual: {}, verdict: 'drift' }],
  });
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain(`${path}: (not set) → {}`);
  expect((await cloud.plan()).plan.digest).toBe(digest);
  await revert(cloud);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject(QUIET);

  await push(cloud, { noWrapper: {} });
  await adopt(cloud);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject(QUIET);
  await push(cloud, {});
  await applySteps(cloud, steps({ ackDeadlineSeconds: 20 }));
  expect(await driftWithFields(cloud)).toMatchObject({ code: 2, fields: [{ path, before: {}, actual: null }] });
  await revert(cloud);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject(QUIET);

  await push(cloud, {});
  cloud.writeText('infra.yaml', JSON.stringify({ ignore: [{ urn: '*', field: path, reason: 'agreed' }] }));
  expect(await driftWithFields(cloud)).toMatchObject({ code: 0, summary: { ignored: 1 } });
});

test('only the member is reported if such an object gains or loses its last value', async () => {
  const cloud = await shop();
  await push(cloud, { noWrapper: {} });
  for (const noWrapper of [{ writeMetadata: true }, {}]) {
    await adopt(cloud);
    await push(cloud, { noWrapper });
    expect((await driftWithFields(cloud)).fields).toMatchObject([{ path: `${path}.writeMetadata` }]);
    await revert(cloud);
    expect(await driftWithFields(cloud, '--strict')).toMatchObject(QUIET);
    await push(cloud, { noWrapper });
  }
});

/** Appends the last fact again, as that release would have written it if Google had not returned the `absent` fields. */
function recordAs(cloud: Cloud, release: string, absent: readonly string[] = []): void {
  const log = cloud.readText('.infra/eventlog.jsonl');
  const rows = log
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  const last = rows.at(-1);
  const row = { ...rows.findLast(({ type }) => type === 'provider.fact'), infra: release };
  for (const field of absent) delete row.provider_fact.memory.baseline[field];
  const place = { sequence: last.global_sequence + 1, prev: last.hash, recordedAt: last.recorded_at };
  cloud.writeText('.infra/eventlog.jsonl', log + encodeRow(row, row, place).line);
}

test('by a baseline of 0.9.0 it is not checked, until adopt --baseline records it', async () => {
  const cloud = await shop();
  const unrecorded = async () => {
    const report = await driftWithFields(cloud, '--strict');
    expect(report).toMatchObject(QUIET);
    return report.not_checked.filter(({ reason }: { reason: string }) => reason === 'unrecorded_fields');
  };
  recordAs(cloud, '0.9.0');
  expect(await unrecorded()).toEqual([]);
  await push(cloud, { noWrapper: {} });
  expect(await unrecorded()).toMatchObject([{ count: 1 }]);
  await adopt(cloud, '--baseline');
  expect(await unrecorded()).toEqual([]);
  await push(cloud, {});
  expect((await driftWithFields(cloud)).code).toBe(2);
});

test.each([
  [[], { noWrapper: {} }, 2],
  [[], { pubsubWrapper: {} }, 0],
  [[{ write_metadata: false }], { noWrapper: {} }, 0],
  [[{ write_metadata: false }], {}, 2],
])('beside a state with no_wrapper = %j, a live %j exits with %i', async (no_wrapper, live, code) => {
  const cloud = await shop();
  const attributes = {
    id: MAIL,
    name: 'mail',
    project: 'acme-shop',
    topic: TOPIC,
    push_config: [{ push_endpoint: pushEndpoint, no_wrapper }],
  };
  cloud.writeText('tf.json', stateOf([stored('pubsub_subscription.mail', attributes)]));
  await push(cloud, live);
  expect((await reportBeside(cloud, DRIFT)).code).toBe(code);
});

test('a dangerous first false is drift, of which no plan warns, and --revert ends it', async () => {
  const conditions = [{ displayName: 'Errors', conditionMatchedLog: { filter: 'severity=ERROR' } }];
  const alertStrategy = { notificationRateLimit: { period: '300s' } };
  const cloud = await openShop([
    google('errors', 'monitoring.alertPolicies.ensure', {
      parent: SHOP,
      displayName: 'Errors',
      combiner: 'OR',
      conditions,
      alertStrategy,
    }),
  ]);
  const [name] = /projects\/[\w-]+\/alertPolicies\/\d+/.exec(cloud.readText('.infra/eventlog.jsonl')) ?? [];
  recordAs(cloud, '0.9.0', ['enabled']);
  await byHand(cloud, 'ann', `PATCH monitoring v3/${name}?updateMask=enabled`, { enabled: false });
  expect(await driftWithFields(cloud)).toMatchObject({ code: 2, fields: [{ before: null, danger: 'protection-off' }] });
  expect(JSON.stringify((await cloud.plan()).plan)).not.toContain('DANGEROUS_DRIFT');
  await revert(cloud);
  expect(await driftWithFields(cloud, '--strict')).toMatchObject(QUIET);
});

test("an apply keeps an empty object in the baseline while its member's change is open", async () => {
  const cloud = await shop();
  await push(cloud, { noWrapper: {} });
  await adopt(cloud);
  await push(cloud, { noWrapper: { writeMetadata: true } });
  await applySteps(cloud, steps({ ackDeadlineSeconds: 20 }));
  await push(cloud, { noWrapper: {} });
  expect(await driftWithFields(cloud, '--strict')).toMatchObject(QUIET);
});

test.each([{}, { scheduling: { onHostMaintenance: 'MIGRATE' } }])(
  '--revert puts the default in place of a first false, on a machine with %j',
  async (more) => {
    const cloud = await openShop([machine(more)]);
    await byHand(cloud, 'ann', `PATCH compute compute/v1/${MACHINE}`, {
      description: 'Something to adopt',
      scheduling: { automaticRestart: null },
    });
    await adopt(cloud);
    const scheduling = { ...more.scheduling, automaticRestart: false };
    await byHand(cloud, 'ann', `POST compute compute/v1/${MACHINE}/setScheduling`, scheduling);
    expect(await driftWithFields(cloud)).toMatchObject({ code: 2, fields: [{ before: null, actual: false }] });
    await revert(cloud);
    expect(await driftWithFields(cloud, '--strict')).toMatchObject(QUIET);
    expect((await cloud.run(['plan', 'playbook.yaml', '--revert'])).stdout).not.toContain('automaticRestart');
  },
);

test('the report says why --revert leaves a first empty object that no update clears', async () => {
  const cloud = await shop();
  const body = { ...cloud.state.resources[`//pubsub/${MAIL}`], retryPolicy: {} };
  cloud.emulator.addFault({ method: 'GET', path: `${MAIL}$`, action: { kind: 'respond', status: 200, body } });
  const { code, stdout } = await cloud.run(['drift', 'playbook.yaml']);
  expect([code, stdout]).toEqual([2, expect.stringMatching(/retryPolicy.*empty\s+object/s)]);
  expect(stdout).toContain("--revert can't put back retryPolicy");
  expect(stdout).not.toContain('To undo it');
});

test('the log has an empty choice under its path', async () => {
  const cloud = await shop();
  await push(cloud, { noWrapper: {} });
  await adopt(cloud);
  const log = cloud.readText('.infra/eventlog.jsonl');
  expect(log).toContain(`"${path}":"{}"`);
  expect(log).not.toContain('@recorded');
});
