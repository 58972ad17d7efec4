import { expect, test } from 'vitest';
import { type Cloud, expectExit } from '../../support/e2e/cloud.ts';
import { google, type Step } from '../../support/e2e/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/e2e/resources.ts';

const topic = (id: string) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` });
const FORMATS = ['human', 'markdown', 'html', 'github', 'sarif', 'junit'];
const ALL_CLEAR = /No drift|No orphans|everything is as/i;

async function given(...steps: Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, steps);
  return cloud;
}

/** Runs the verb once, and expects the gap in each format. */
async function expectGap(cloud: Cloud, argv: string[], reason: string, words: string): Promise<void> {
  const outs = [...FORMATS, 'json'].flatMap((format) => ['--out', `${format}=out-${format}`]);
  expectExit(await cloud.run([...argv, ...outs]), 0);
  for (const format of FORMATS) {
    const text = cloud.readText(`out-${format}`).replaceAll('\\', '');
    expect(text, format).toMatch(new RegExp(`Not checked: .*${words}`));
    expect(text, format).not.toMatch(ALL_CLEAR);
  }
  expect(JSON.parse(cloud.readText('out-json')).not_checked).toMatchObject([{ reason, count: 1 }]);
}

test('a whole check gives the plain all-clear', async () => {
  const cloud = await given(topic('orders'));
  for (const verb of ['plan', 'drift', 'orphans']) {
    const { stdout } = await cloud.run([verb, 'playbook.yaml']);
    expect(stdout).toMatch(ALL_CLEAR);
    expect(stdout).not.toContain('Not checked');
  }
});

test('each verb counts what --target or --exclude left out', async () => {
  const cloud = await given(topic('orders'), topic('refunds'));
  for (const verb of ['plan', 'adopt', 'destroy'])
    await expectGap(cloud, [verb, 'playbook.yaml', '--target', 'orders'], 'unselected_steps', '1 step that');
  await expectGap(cloud, ['drift', 'playbook.yaml', '--target', 'orders'], 'unselected_resources', '1 resource that');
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
  for (const verb of ['plan', 'drift'])
    await expectGap(cloud, [verb, 'playbook.yaml'], 'secrets', '1 secret.*revision');
});

test('orphans without an event log says so, and keeps its exit code', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [topic('orders')], defaults: { stack: 'prod' } });
  await expectGap(cloud, ['orphans', 'playbook.yaml'], 'no_log', 'no event log');
});
