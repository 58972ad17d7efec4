import { expect, test } from 'vitest';
import { emulatedFolder } from '../../../support/cloud/emulated-life.ts';
import { ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { openStacks } from '../../../support/cloud/stacks.ts';
import { topicNamed } from '../../../support/scenes/needs.ts';
import { declareServices, EVERYTHING, only, openServices } from '../../../support/yandex-services/steps.ts';

const playbook = (...steps: readonly string[]) => `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: shop, project: acme-shop, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
${steps.map((step) => `  - ${step}\n`).join('')}`;
const topic = (id: string, keys = '') =>
  `{ step: ${id}, action: google.pubsub.topics.ensure, input: { name: ${id} }${keys} }`;
const times = (text: string, part: string) => text.split(part).length - 1;

const PROJECT = { projectId: 'acme-dev', parent: ORG, services: ['pubsub.googleapis.com'] };
const openProject = () => openCloudInside({ seed: { projects: [PROJECT] } });

test('no report advises --prune to a playbook that prunes by default', async () => {
  const cloud = await openProject();
  const steps = (...ids: string[]) =>
    ids.map((id) => ({
      step: id,
      action: 'google.pubsub.topics.ensure',
      input: { name: `projects/acme-dev/topics/${id}` },
    }));
  cloud.declare(steps('orders', 'events'));
  await cloud.applied();
  cloud.declare(steps('orders'), { prune: true });
  const printed = async (verb: string) => (await cloud.run([verb, 'playbook.yaml'])).stdout;
  expect(await printed('drift')).toContain('The stack still owns these. Run a plan to delete them.');
  expect(await printed('orphans')).toMatch(/To delete (it|them), apply this plan:\n +infra plan (?!.*--prune)/);
});

test('a held deletion on Yandex has the name that the log knows', async () => {
  const kept = { protect: true };
  const steps = Object.entries(only(EVERYTHING, 'net', 'account', 'key'));
  const cloud = await openServices({
    secret: ['lockbox.secret', { name: 'app' }, kept],
    ...Object.fromEntries(steps.map(([name, [kind, input]]) => [name, [kind, input, kept] as const])),
  });
  const destroy = await cloud.run(['destroy', 'playbook.yaml']);
  expect(destroy.stdout).toContain('  secret   protect: true  Lockbox secret "app"\n');
  declareServices(cloud, { other: ['vpc.network', { name: 'other' }] });
  for (const form of [['--brief'], ['--format', 'markdown'], ['--format', 'html']]) {
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune', ...form]);
    expect(/Lockbox secret ("|&quot;|&#34;)app/.test(stdout), form.join(' ')).toBe(true);
    expect(/IAM static key of \w+/.test(stdout), form.join(' ')).toBe(true);
    expect(stdout.match(/.{0,80}yandex:\w+:.*/)?.[0]).toBeUndefined();
  }
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune', '--brief']);
  expect(stdout).toContain('held (protected), would delete Lockbox secret "app"');
});

test("the hints give up an adopted resource whose step has another one now, and show's list marks it", async () => {
  const cloud = await openProject();
  const nameTopic = (name: string) => cloud.declare([topicNamed('jobs', name)], { prune: false });
  nameTopic('first');
  await cloud.applied('--eventlog', 'other.jsonl');
  await cloud.applied();
  nameTopic('second');
  await cloud.applied();

  const rows = (await cloud.run(['show'])).stdout.split('\n');
  expect(rows.filter((row) => row.includes('no longer declared'))).toEqual([expect.stringContaining('topics/first')]);
  const pruning = (await cloud.run(['plan', 'playbook.yaml', '--prune'])).stdout;
  expect(pruning).toMatch(/hint: [^-]*infra forget google:\S+topics\/first.*--include-found/s);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).not.toContain('<step>');
  const [, operand = ''] = /infra forget (google:\S+)/.exec(stdout) ?? [];
  expect(operand).toContain('topics/first');
  await cloud.confirm(`forget ${operand}`);
  expect((await cloud.plan()).plan.undeclared).toEqual([]);
});

test('many resources that the stack only found are held under one message', async () => {
  const cloud = await openProject();
  cloud.declare([...'abcdefg'].map((id) => topicNamed(id, `top-${id}`)));
  await cloud.applied('--eventlog', 'other.jsonl');
  await cloud.applied();
  cloud.declare([topicNamed('a', 'top-a')]);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
  expect(times(stdout, 'NOT_PRUNED')).toBe(1);
  expect(stdout).toContain('That message is for b.');
});

test('the stack that gives steps away says so once, and does not offer to delete them', async () => {
  const stacks = await openStacks();
  const [rest, gone] = [topicNamed('rest', 'rest'), topicNamed('gone', 'gone')];
  const moved = ['one', 'two'].map((id) => topicNamed(id, id));
  stacks.cloud.writeText('infra.yaml', 'stacks: { old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml] } }');
  stacks.writeWorkflow([rest, gone, ...moved], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  stacks.writeWorkflow(moved, {}, 'new.yaml');
  const optedOut = { defaults: { ...stacks.cloud.defaults, prune: false } };
  stacks.writeWorkflow([rest], optedOut, 'old.yaml');
  expect((await stacks.runFlat('plan --stack old')).output).toMatch(/to hand over those .*, and to delete the rest\./);
  stacks.writeWorkflow([rest, gone], optedOut, 'old.yaml');
  const { output } = await stacks.runFlat('plan --stack old');
  expect(output).toMatch(/one: .*, declared by stack "new" two/);
  expect(output).toContain('Plan with --prune to hand them over.');
  expect((await stacks.runFlat('drift --stack old')).output).toContain('Plan with --prune to hand them over.');
  for (const format of ['human', 'markdown']) {
    const pruning = await stacks.runFlat(`plan --stack old --prune --format ${format}`);
    expect(pruning.code).toBe(0);
    expect(times(pruning.output, 'OTHER_STACK')).toBe(1);
  }
});

test('a removed step has no line in its file, and its hold has its reason once', async () => {
  const { run, write, apply } = emulatedFolder();
  write(playbook(topic('kept'), topic('old'), topic('safe', ', protect: true')));
  await apply();
  write(playbook(topic('kept')));
  for (const format of ['human', 'markdown', 'html', 'github']) {
    const { stdout } = await run('plan', '--prune', '--format', format);
    expect(stdout, format).not.toMatch(/:1:1|line=1,/);
    expect(stdout, format).toContain('held (protected), would delete');
    if (format !== 'github') expect(stdout, format).not.toMatch(/(held|It stays): protected/);
  }
  const { steps } = JSON.parse((await run('plan', '--prune', '--format', 'json')).stdout);
  expect(steps.at(-1).source).toEqual({ file: 'playbook.yaml', line: 1, column: 1 });
});

test("each deletion of a removed module has its own step's name", async () => {
  const { run, write, apply } = emulatedFolder();
  write(playbook(topic('one'), topic('two'), topic('three')).replace(/defaults.*\n/, ''), 'part.yaml');
  write(playbook(topic('kept'), '{ step: part, use: ./part.yaml }'));
  await apply();
  write(playbook(topic('kept')));
  const { stdout } = await run('plan', '--prune');
  expect(stdout).toContain('- part: delete 3 resources');
  expect(stdout).toContain('  part/one: delete Pub/Sub topic');
});
