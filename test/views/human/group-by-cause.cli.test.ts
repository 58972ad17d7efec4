import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { edited, linesOf, numbered, REFUSAL, topic, topics } from '../support/edited-topics.ts';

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
