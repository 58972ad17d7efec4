import { expect, test } from 'vitest';
import { google, type Step, yamlText } from '../../support/cloud/playbooks.ts';
import { bucket, ensure, openProject, PROJECT } from '../../support/scenes/policies.ts';

const topic = (step: string, input: object = {}) => ensure(step, 'pubsub.topics', input);
const TOPICS = Array.from({ length: 12 }, (_, at) => topic(`queue${at}`));
const grant = (step: string, role: string) =>
  google(step, 'iam.bindings.ensure', { resource: `projects/${PROJECT}`, role, member: `group:${step}@acme.example` });
const role = (...includedPermissions: string[]) =>
  google('role', 'iam.roles.ensure', { project: PROJECT, name: 'lister', includedPermissions });
const ending = (text: string) => text.trimEnd().split('\n').slice(-8).join('\n');

test.each(['human', 'markdown'])('a plan in %s ends with the forbidden steps, by policy', async (format) => {
  const cloud = await openProject();
  cloud.writeText('infra.yaml', 'policies: [infra/baseline]\n');
  cloud.write({ steps: [grant('ann', 'roles/editor'), grant('bob', 'roles/owner'), ...TOPICS] });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', format]);
  expect([code, ending(stdout)]).toEqual([5, expect.stringContaining('Forbidden by no-basic-role: ann, bob')]);
});

test('a long report ends with the steps that are blocked or held, and adopt lists only its adoptions', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [bucket('files', {}, { protect: true }), ...TOPICS] });
  await cloud.converge();
  expect(ending((await cloud.run(['destroy', 'playbook.yaml'])).stdout)).toContain('Held (protected): files');
  await cloud.outOfBand('PATCH', '/storage/v1/b/acme-files', { labels: { by: 'hand' } });
  const { stdout } = await cloud.run(['adopt', 'playbook.yaml']);
  expect(['acme-files', 'acme-queue'].map((name) => stdout.includes(name))).toEqual([true, false]);
  expect((await cloud.run(['adopt', 'playbook.yaml', '-v'])).stdout).toContain('acme-queue');
  const labelled = TOPICS.map((_, at) => topic(`queue${at}`, { labels: { team: 'web' } }));
  cloud.write({ steps: [bucket('files', { location: 'EU' }), ...labelled] });
  expect(ending((await cloud.run(['plan', 'playbook.yaml'])).stdout)).toMatch(/^Stopped by [A-Z_]+: files$/m);
});

test('a wider role is named among many new grants, and is dangerous drift if somebody widens it', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [role('storage.buckets.list')] });
  await cloud.converge();
  const grants = TOPICS.map((_, at) => grant(`team${at}`, 'roles/browser'));
  const includedPermissions = ['storage.buckets.list', 'storage.buckets.delete'];
  cloud.write({ steps: [role(...includedPermissions), ...grants] });
  const said = /its\s+holders\s+gain\s+storage\.buckets\.delete/;
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toMatch(said);
  await cloud.outOfBand('PATCH', `/v1/projects/${PROJECT}/roles/lister`, { includedPermissions });
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toMatch(said);
});

test('restoring a deleted role is a danger', async () => {
  const cloud = await openProject();
  const input = { project: PROJECT, name: 'lister', includedPermissions: ['storage.buckets.list'] };
  cloud.write({ steps: [google('role', 'iam.roles.ensure', input)] });
  await cloud.converge();
  await cloud.outOfBand('DELETE', `/v1/projects/${PROJECT}/roles/lister`);
  const { steps } = (await cloud.plan()).plan;
  expect(steps).toMatchObject([{ change: 'create', dangers: expect.arrayContaining(['role-gained']) }]);
});

test('drift --grants judges the grants that it finds, and calls an exempt one no error', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [grant('stranger', 'roles/editor')] }, 'other.yaml');
  const { digest } = await cloud.json('plan', 'other.yaml', '--eventlog', 'o.jsonl');
  await cloud.run(['apply', 'other.yaml', '--eventlog', 'o.jsonl', '--confirm', digest]);
  cloud.write({ steps: [grant('own', 'roles/browser')] });
  await cloud.converge();
  const driftExempting = (exempt: object[], ...flags: string[]) => {
    cloud.writeText('infra.yaml', yamlText({ policies: ['infra/baseline'], exempt }));
    return cloud.run(['drift', 'playbook.yaml', '--grants', ...flags]);
  };
  const { violations } = JSON.parse((await driftExempting([], '--format', 'json')).stdout);
  const urn = `google:iam:binding:projects/${PROJECT}/roles/editor/group:stranger@acme.example`;
  expect(violations).toMatchObject([{ urn, policy: 'no-basic-role', address: null, exempted: null }]);
  const { stdout } = await driftExempting([{ policy: 'no-basic-role', urn, reason: 'The old deployer.' }]);
  expect(stdout).toContain('1 exempt from a policy');
  expect(stdout).not.toMatch(/error|violation/i);
});

async function openTwoStacks(steps: readonly Step[]) {
  const cloud = await openProject();
  for (const stack of ['dev', 'prod']) cloud.writeText(`${stack}.yaml`, `prefix: ${stack}\nteam: web\n`);
  const stacks = { dev: { workload: ['dev.yaml'] }, prod: { workload: ['prod.yaml'] } };
  cloud.writeText('infra.yaml', yamlText({ playbooks: ['playbook.yaml'], stacks }));
  cloud.write({ steps, defaults: { stack: undefined } });
  return cloud;
}

const ofStack = (step: string, name = step, more = {}) =>
  topic(step, { name: `{{ workload.prefix }}-${name}`, ...more });

test.each(['plan', 'destroy', 'drift', 'graph'])(
  '%s without --stack has one error, which asks for it',
  async (verb) => {
    const cloud = await openTwoStacks([
      ofStack('one'),
      ofStack('two', 'two', { labels: { a: '{{ workload.team }}' } }),
    ]);
    const { code, stdout } = await cloud.run([verb, 'playbook.yaml', '--format', 'json']);
    const asking = { code: 'TEMPLATE_UNDEFINED', hint: 'add --stack with one of dev, prod' };
    expect([code, JSON.parse(stdout).diagnostics]).toMatchObject([3, [asking]]);
  },
);

test('Yandex steps without a stack are one error', async () => {
  const cloud = await openProject();
  const workflow = ['one', 'two'].map((step) => ({ step, action: 'yandex.vpc.network.ensure', input: { name: step } }));
  const defaults = { settings: { folder_id: 'b1gexamplefolder0000' } };
  cloud.writeText('nets.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'nets' }, defaults, workflow }));
  const { diagnostics } = await cloud.json('plan', 'nets.yaml', '--offline');
  expect(diagnostics.filter(({ hint }: { hint: string | null }) => hint?.includes('--stack'))).toHaveLength(1);
});

test('a plan without a stack says so if a stack owns its resources', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [topic('one')], defaults: { stack: 'prod' } });
  await cloud.converge();
  cloud.write({ steps: [topic('one')], defaults: { stack: undefined } });
  expect(ending((await cloud.run(['plan', 'playbook.yaml'])).stdout)).toContain('This run has no stack');
});

test('a value that no stack has is not blamed on --stack', async () => {
  const cloud = await openTwoStacks([topic('one', { name: '{{ nowhere }}' })]);
  const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, stderr.includes('--stack')]).toEqual([3, false]);
});

test('why follows a renamed step, and keeps to its --stack', async () => {
  const cloud = await openTwoStacks([ofStack('bridge')]);
  for (const stack of ['dev', 'prod']) {
    const { digest } = await cloud.json('plan', '--stack', stack);
    await cloud.run(['apply', '--stack', stack, '--confirm', digest]);
  }
  cloud.write({ steps: [ofStack('relay', 'bridge')], defaults: { stack: undefined } });
  const topicsOf = async (...words: string[]) => [
    ...new Set((await cloud.run(['why', ...words])).stdout.match(/\w+-bridge/g)),
  ];
  expect(await topicsOf('relay')).toEqual(['dev-bridge', 'prod-bridge']);
  expect(await topicsOf('relay', '--stack', 'prod')).toEqual(['prod-bridge']);
  expect(await topicsOf('bridge', '--stack', 'dev')).toEqual(['dev-bridge']);
  expect((await cloud.run(['why', 'relay', '--stack', 'prdo'])).code).toBe(3);
});
