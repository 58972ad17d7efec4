import { expect, test } from 'vitest';
import { expectExit, ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { infraInside } from '../../../../support/program/cli-host.ts';
import { plan, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const zone = 'europe-west1-b';

const topic = (index: string, values = {}) =>
  resource(`pubsub_topic.all["${index}"]`, { project, name: index, ...values }, { index });

test('an instance that is left out holds the others of its block, and so does one that is held by them', async () => {
  const reader = (index: string) =>
    resource(`pubsub_subscription.each["${index}"]`, { project, name: index, topic: index }, { index });
  const { held, removed, text } = await translate(
    state(topic('nameless', { name: null }), topic('fine'), reader('fine'), reader('foreign')),
  );
  expect([held, removed]).toEqual([['all_fine', 'each_fine', 'each_foreign'], ['google_folder.top']]);
  expect(text).toMatch(/# Held: Terraform keeps its whole block, because .*nameless.* is left out\n/);
});

test('a loss holds the step and its dependants, and keeps their blocks in Terraform', async () => {
  const { playbook, text, held, removed } = await translate(
    state(
      topic('lossy', { novelty: 'x' }),
      topic('fine'),
      resource('pubsub_subscription.reader', { project, name: 'reader', topic: 'lossy' }),
      resource(
        'pubsub_subscription.other',
        { project, name: 'other', topic: 'fine' },
        { depends_on: ['google_pubsub_topic.all'] },
      ),
      resource('compute_instance.vm', {}),
      resource('pubsub_topic.late', { project, name: 'late' }, { depends_on: ['google_compute_instance.vm'] }),
      resource('compute_disk.guess', { project, zone, name: 'guess', image: 'debian-cloud/debian-12' }),
      resource('sql_user.app', { project, instance: 'db', name: 'app', password: 'canary-unmarked' }),
    ),
  );
  expect(held).toEqual(['all_lossy', 'all_fine', 'reader', 'other', 'late', 'guess', 'app']);
  expect(text).toMatch(/# Held: novelty .*\n {2}- step: all_lossy/);
  expect(text).toMatch(/# Held: Terraform keeps its whole block, because .*lossy.* is held\n {2}- step: all_fine/);
  expect(removed).toEqual(['google_folder.top']);

  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG }] } });
  const written = JSON.stringify({ ...playbook, defaults: cloud.defaults });
  cloud.writeText('playbook.yaml', written);
  expectExit(await cloud.plan(), 0);
  await cloud.converge();
  expect(cloud.writes.map((request) => request.replace(/.*\//, '')).sort()).toEqual(['folders']);

  cloud.writeText('playbook.yaml', written.replaceAll('"dry_run":true,', ''));
  const released = await cloud.run(['plan', 'playbook.yaml']);
  expectExit(released, 3);
  expect(released.stderr).toContain('env has no "APP_PASSWORD"');
});

test('a value that a plan does not know holds the step', async () => {
  const unknown = { kms_key_name: ['local.key'] };
  expect((await translate(plan(resource('pubsub_topic.x', { project, name: 'x' }, { unknown })))).held).toEqual(['x']);
});

test('a loop gives each instance its own values and address', async () => {
  const labels = { note: '{{ kept }}' };
  const { playbook } = await translate(state(topic('one', { labels }), topic('two', { name: 'second' })));
  expect(playbook.workflow.map(({ step }) => step)).toEqual(['top', 'all']);
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG }] } });
  cloud.writeText('playbook.yaml', JSON.stringify({ ...playbook, defaults: cloud.defaults }));
  const steps = (await cloud.plan()).plan.steps.filter(({ step }) => step === 'all');
  expect(steps.map((step) => [step['desc'], step.desired])).toEqual([
    ['google_pubsub_topic.all["one"]', { name: `${P}/topics/one`, labels }],
    ['google_pubsub_topic.all["two"]', { name: `${P}/topics/second` }],
  ]);
});

test('a raw state on stdin has modules, marks and deposed objects', async () => {
  const mark = [
    { type: 'get_attr', value: 'labels' },
    { type: 'index', value: { value: 'note', type: 'string' } },
  ];
  const block = (name: string, ...instances: object[]) => ({
    module: 'module.app["eu"]',
    mode: 'managed',
    type: 'google_pubsub_topic',
    name,
    instances: instances.map((one) => ({ attributes: { project, name }, ...one })),
  });
  const marked = { attributes: { project, name: 'marked', labels: { note: 'canary' } }, sensitive_attributes: [mark] };
  const resources = [block('plain', { index_key: 0 }), block('marked', marked), block('twice', {}, { deposed: '1' })];
  const ended = await infraInside(['import', '--no-short', '--from-terraform', '-'], {
    input: JSON.stringify({ version: 4, resources }),
  });
  expectExit(ended, 0);
  expect(ended.stdout).toContain('desc: module.app["eu"].google_pubsub_topic.plain[0]');
  expect(ended.stderr).toContain('3 steps for stdin.');
  expect(ended.stdout).not.toContain('canary');
  expect(ended.stdout.match(/from = .*/g)).toEqual(['from = module.app']);
});
