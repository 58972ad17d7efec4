// A report tells what is new, and says each thing once.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emulatedFolder } from '../../support/cloud/emulated-life.ts';
import { expectExit } from '../../support/cloud/google.ts';
import { google, type Step, yamlText } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { type Ended, ROOT } from '../../support/program/cli-process.ts';
import { openPlainFolder, queue } from '../../support/scenes/everyday.ts';

const linesOf = ({ stdout, stderr }: Ended) => (stderr + stdout).trimEnd().split('\n');
const digestIn = ({ stdout }: Ended) => /Digest: (\w+)/.exec(stdout)?.[1] ?? '';
const topic = (id: string, more = {}) =>
  google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}`, ...more });

function topics(ids: readonly string[]): Step {
  const name = `${PROJECT}/topics/{{ iter.id }}`;
  return { ...google('queues', 'pubsub.topics.ensure', { name }), loop: { in: ids, iterator: 'id' } };
}
const numbered = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);

async function edited(before: readonly Step[], after: readonly Step[], defaults = {}) {
  const cloud = await openProject();
  await applySteps(cloud, before);
  cloud.write({ steps: after, defaults: { stack: 'prod', ...defaults } });
  return cloud;
}

test("the README's service has a short clean plan, clean drift and deploy, with stderr", async () => {
  const service = readFileSync(join(ROOT, 'fixtures/playbooks/small-service/playbook.yaml'), 'utf8');
  const text = service + yamlText({ outputs: { url: '{{ steps.app.outputs.url }}', team: 'shop' } });
  const { run, write } = emulatedFolder();
  const apply = async () => run('apply', '--confirm', digestIn(await run('plan')));
  write(text);
  expect((await apply()).stdout).toContain('Outputs (2)');
  for (const verb of ['plan', 'drift']) {
    const clean = await run(verb);
    expect(clean.stdout).not.toContain('secret');
    expect(linesOf(clean).length, clean.stdout).toBeLessThanOrEqual(3);
  }
  expect((await run('plan', '-v')).stdout).toContain('Outputs (2)');
  expect((await run('plan', '--format', 'markdown')).stdout).not.toContain('Outputs');
  expect((await run('drift', '-v')).stdout).toContain('SECRET_NOT_COMPARED');

  write(text.replace('container/hello', 'container/hello:2'));
  const deployed = await apply();
  expect(deployed.stdout).toContain('Result: 1 changed');
  expect(linesOf(deployed).length, deployed.stdout).toBeLessThanOrEqual(6);
});

test('--brief has one line for each change, then every deletion, and the same digest', async () => {
  const old = numbered('old', 12);
  const cloud = await edited([topic('jobs'), topics(old)], [topic('jobs', { labels: { team: 'web' } }), topic('mail')]);
  const brief = await cloud.run(['plan', 'playbook.yaml', '--prune', '--brief']);
  const [changes = '', dangers = '', ...ending] = brief.stdout.split('\n\n');
  expect(changes.split('\n').slice(1)).toHaveLength(14);
  expect(changes).toMatch(/~ jobs +change Pub\/Sub topic ".*": labels.team$/m);
  for (const id of old) expect(dangers).toContain(`topics/${id}"`);
  expect(ending.join()).not.toContain('--brief');
  expect(digestIn(brief)).toBe((await cloud.plan('--prune')).plan.digest);
  expectExit(await cloud.run(['apply', '--confirm', digestIn(brief)]), 0);
});

const REFUSAL = {
  kind: 'respond',
  status: 400,
  body: { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'Refused.' } },
} as const;

test('--brief names a read that failed', async () => {
  const cloud = await edited([topic('jobs')], [topic('jobs')]);
  cloud.emulator.addFault({ method: 'GET', path: '/topics', action: REFUSAL });
  expect((await cloud.run(['plan', 'playbook.yaml', '--brief'])).stdout).toMatch(/REQUEST_REFUSED.*at jobs/s);
});

test.each([
  ['one failure that keeps forty resources', 1],
  ['forty failures with one cause', 40],
])('%s: the report is short, and blames no other element of the loop', async (_, failures) => {
  const cloud = await edited([topics(numbered('old', 40))], [topics(numbered('new', failures))]);
  cloud.emulator.addFault({ method: 'PUT', path: '/topics/new', action: REFUSAL });
  const { plan } = await cloud.plan('--prune');
  const { stdout, stderr } = await cloud.run(['apply', '--confirm', plan.digest ?? '']);
  expect(stdout).toContain('queues (40 steps)');
  expect(stdout).not.toContain('PREDECESSOR_STAYS');
  expect(stderr).not.toContain('blocked');
  expect(stdout.split('\n').length, stdout).toBeLessThan(35);
});

test('a dropped field is told once, with its value and its remedy', async () => {
  const ids = numbered('jobs', 3);
  const cloud = await edited(
    ids.map((id) => topic(id, { messageRetentionDuration: '900s' })),
    ids.map((id) => topic(id, { labels: { team: 'web' } })),
  );
  await cloud.applied();
  for (const verb of ['plan', 'drift']) {
    const { stdout } = await cloud.run([verb, 'playbook.yaml']);
    expect(stdout.match(/900s/g), stdout).toHaveLength(1);
    expect(stdout).toMatch(/FIELD_DROPPED.*--prune/s);
  }
});

test('a playbook that only reports says how to allow changes', async () => {
  const cloud = await edited([topic('jobs')], [topic('jobs'), topic('mail')], { reconcile: 'report' });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('set reconcile: enforce under defaults');
});

test('the kinds that no search covers are counted, unless a list has failed', async () => {
  const cloud = await edited([topic('jobs')], [topic('jobs')]);
  const orphans = async (...flags: string[]) =>
    (await cloud.run(['orphans', 'playbook.yaml', '--unmanaged', ...flags])).stdout;
  expect(await orphans()).toMatch(/Not checked: \d+ kinds that -v lists/);
  expect(await orphans('-v')).toMatch(/Not checked: .*storage.buckets.objects/);

  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'Denied.' } };
  for (const path of ['searchAllResources', '/subscriptions'])
    cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status: 403, body } });
  expect(await orphans()).toMatch(/Not checked: .*pubsub.subscriptions/);
});

test('a failed upload is one message, however many old files it keeps', async () => {
  const bucket = google('bucket', 'storage.buckets.ensure', { project: PROJECT.split('/')[1], name: 'acme-site' });
  const upload = { bucket: 'acme-site', name: '{{ iter.id }}.js', file: 'page.js' };
  const site = (ids: readonly string[]) => [
    bucket,
    { ...google('page', 'storage.buckets.objects.ensure', upload), loop: { in: ids, iterator: 'id' } },
  ];
  const cloud = await openProject();
  cloud.writeText('page.js', 'run();');
  await applySteps(cloud, site(numbered('old', 12)));
  cloud.write({ steps: site(['new']), defaults: { stack: 'prod' } });
  const { plan } = await cloud.plan('--prune');
  cloud.emulator.addFault({ method: 'POST', path: '/upload/', action: REFUSAL });
  const failed = await cloud.run(['apply', '--confirm', plan.digest ?? '']);
  expect(failed.stdout).toMatch(/REQUEST_REFUSED.*12 steps +blocked/s);
  expect(linesOf(failed).length, failed.stdout).toBeLessThan(30);
});

const times = (text: string, part: string) => text.split(part).length - 1;

function refuseByName(cloud: Awaited<ReturnType<typeof edited>>, method: 'GET' | 'PUT', ids: readonly string[]) {
  for (const id of ids) {
    const message = id === 'odd' ? 'Overloaded.' : `Frozen: '${PROJECT}/topics/${id}'.`;
    const action = { ...REFUSAL, body: { error: { ...REFUSAL.body.error, message } } };
    cloud.emulator.addFault({ method, path: `/topics/${id}`, action });
  }
}

const MANY = [...numbered('jobs', 8), 'odd'];
const MANY_TOPICS = MANY.map((id) => topic(id));

test('refused writes that differ only in their own names are one message, and another cause has its own', async () => {
  const cloud = await edited([topic('old')], [topic('old'), ...MANY_TOPICS]);
  const { plan } = await cloud.plan();
  refuseByName(cloud, 'PUT', MANY);
  const report = linesOf(await cloud.run(['apply', '--confirm', plan.digest ?? ''])).join('\n');
  expect([times(report, 'Frozen'), times(report, 'Overloaded')], report).toEqual([1, 1]);
});

test('reads that fail for one cause are one message, and each is named', async () => {
  const cloud = await edited(MANY_TOPICS, MANY_TOPICS);
  refuseByName(cloud, 'GET', MANY);
  cloud.emulator.addFault({ method: 'GET', path: '/topics', action: REFUSAL });
  for (const line of ['plan', 'plan --brief', 'drift']) {
    const { stdout } = await cloud.run([...line.split(' '), 'playbook.yaml']);
    expect.soft([times(stdout, 'Frozen'), times(stdout, 'Overloaded')], stdout).toEqual([1, 1]);
    for (const id of MANY) expect(stdout).toContain(id);
  }
  expect(times((await cloud.run(['drift', 'playbook.yaml', '-v'])).stdout, 'Frozen')).toBe(8);
});

test.each(['plan', 'plan --brief', 'drift'])('%s says once that the token is missing', async (line) => {
  const cloud = await edited(MANY_TOPICS, MANY_TOPICS, { auth: { type: 'bearer', token_env: 'INFRA_TOKEN' } });
  const { stdout } = await cloud.run([...line.split(' '), 'playbook.yaml'], { INFRA_TOKEN: '' });
  expect(times(stdout, 'holds the bearer token'), stdout).toBe(1);
});

test('a new or edited output is told until an apply has reported it', async () => {
  const folder = await openPlainFolder();
  const declareOrders = (team: string, outputs: object) => folder.write([queue('orders', team)], { outputs });
  const name = '{{ steps.orders.resource.name }}';
  declareOrders('web', { kept: name, release: 'monday' });
  await folder.confirm('apply app.yaml');
  declareOrders('ops', { kept: name, release: 'tuesday', added: `${name}/health` });
  const news = /Outputs \(2\) release tuesday added \S+health/;
  expect((await folder.run('plan app.yaml')).output).toMatch(news);
  expect(await folder.confirm('apply app.yaml')).toMatch(news);
  expect((await folder.run('plan app.yaml')).output).not.toContain('Outputs');
});
