import { expect, test } from 'vitest';
import { type Cloud, expectExit } from '../../support/e2e/cloud.ts';
import { google, type Step } from '../../support/e2e/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/e2e/resources.ts';

const topic = (id: string) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` });
const FORMATS = ['human', 'markdown', 'html', 'github', 'sarif', 'junit'];
const ALL_CLEAR = /No drift(?! of fields)|No orphans|everything is as/i;

async function given(...steps: Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, steps);
  return cloud;
}

/** Runs the verb once, and expects the gap in each format. */
async function expectGap(cloud: Cloud, argv: string[], reason: string, words: string): Promise<void> {
  const outs = [...FORMATS, 'json', 'ndjson'].flatMap((format) => ['--out', `${format}=out-${format}`]);
  expectExit(await cloud.run([...argv, ...outs]), 0);
  for (const format of FORMATS) {
    const text = cloud.readText(`out-${format}`).replaceAll('\\', '');
    expect(text, format).toMatch(new RegExp(`Not checked: .*${words}`));
    expect(text, format).not.toMatch(ALL_CLEAR);
  }
  const { not_checked: gaps } = JSON.parse(cloud.readText('out-json'));
  expect(gaps).toMatchObject([{ reason, count: 1 }]);
  expect(summaryIn(cloud.readText('out-ndjson')).not_checked).toEqual(gaps);
}

function summaryIn(ndjson: string) {
  const events = ndjson.trim().split('\n');
  return events.map((line) => JSON.parse(line)).findLast(({ type }) => type.endsWith('summary'));
}

test('a whole check gives the plain all-clear', async () => {
  const cloud = await given(topic('orders'));
  for (const verb of ['plan', 'drift --grants', 'orphans']) {
    const { stdout } = await cloud.run([...verb.split(' '), 'playbook.yaml']);
    expect(stdout).toMatch(ALL_CLEAR);
    expect(stdout).not.toContain('Not checked');
  }
});

test('each verb counts what --target or --exclude left out', async () => {
  const cloud = await given(topic('orders'), topic('refunds'));
  for (const verb of ['plan', 'adopt', 'destroy'])
    await expectGap(cloud, [verb, 'playbook.yaml', '--target', 'orders'], 'unselected_steps', '1 step that');
  await expectGap(
    cloud,
    ['drift', 'playbook.yaml', '--grants', '--target', 'orders'],
    'unselected_resources',
    '1 resource that',
  );
  await applySteps(cloud, [topic('orders')]);
  const orphan = `google:pubsub:topics:${PROJECT}/topics/refunds`;
  await expectGap(cloud, ['orphans', 'playbook.yaml', '--exclude', orphan], 'unselected_resources', '1 resource that');
});

test('plan and drift count a secret that they cannot compare, and name revision', async () => {
  const secret = `${PROJECT}/secrets/payment`;
  const instance = `${PROJECT}/instances/main`;
  const cloud = await given(
    google('secret', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
    google('value', 'secretmanager.secrets.versions.ensure', { secret, generate: {} }),
    google('db', 'sqladmin.instances.ensure', { name: instance, settings: { tier: 'db-f1-micro' } }),
    google('user', 'sqladmin.instances.users.ensure', {
      name: `${instance}/users/app`,
      password: '{{ steps.value.value }}',
    }),
  );
  for (const verb of ['plan', 'drift --grants'])
    await expectGap(cloud, [...verb.split(' '), 'playbook.yaml'], 'secrets', '1 secret.*revision');
});

test('orphans without an event log says so, and keeps its exit code', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [topic('orders')], defaults: { stack: 'prod' } });
  await expectGap(cloud, ['orphans', 'playbook.yaml'], 'no_log', 'no event log');
});

test('drift without --grants says that it read no grants', async () => {
  await expectGap(await given(topic('orders')), ['drift', 'playbook.yaml'], 'grants', '--grants');
});

test("NDJSON's summary has the gaps of an apply, and what a search covered", async () => {
  const cloud = await given(topic('orders'));
  cloud.write({ steps: [topic('orders'), topic('refunds')], defaults: { stack: 'prod' } });
  const run = async (line: string, format: string) =>
    (await cloud.run([...line.split(' '), '--format', format])).stdout;
  const { digest } = JSON.parse(await run('plan playbook.yaml --target refunds', 'json'));
  expect(summaryIn(await run(`apply playbook.yaml --target refunds --confirm ${digest}`, 'ndjson'))).toMatchObject({
    type: 'summary',
    not_checked: [{ reason: 'unselected_steps' }],
  });
  const search = 'orphans playbook.yaml --unmanaged';
  const { managed, left_out, not_searched, not_checked } = JSON.parse(await run(search, 'json'));
  expect(summaryIn(await run(search, 'ndjson'))).toMatchObject({ managed, left_out, not_searched, not_checked });
});
