import { expect, test } from 'vitest';
import { type Cloud, codesOf, expectExit } from '../support/cloud/google.ts';
import { NUMBER, openedWith } from '../support/cloud/numbered.ts';
import { confirmed } from '../support/cloud/ownership.ts';
import { enable, google, type Step } from '../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../support/cloud/resources.ts';
import { machine, startCloud } from '../support/scenes/team.ts';
import { BUCKET, topic as teamTopic } from '../support/scenes/team-project.ts';

const topic = (env: string) => [
  google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders`, labels: { env } }),
];
const driftOfStack = (cloud: Cloud, stack: string) => cloud.json('drift', 'playbook.yaml', '--stack', stack);

async function contested(): Promise<Cloud> {
  const cloud = await openProject();
  cloud.letStacksShare();
  for (const stack of ['prod', 'dev']) await applySteps(cloud, topic(stack), { stack });
  return cloud;
}

test.each([
  ['prod', 'modified'],
  ['dev', 'in_sync'],
])('a resource of two stacks is compared with what %s applied', async (stack, verdict) => {
  const { resources, diagnostics } = await driftOfStack(await contested(), stack);
  expect(resources).toMatchObject([{ stack, drift: verdict, desired: { labels: { env: stack } } }]);
  expect(codesOf(diagnostics)).toEqual(['OTHER_STACK']);
});

test('the overtaken stack gives up its claim, and the other keeps the resource', async () => {
  const cloud = await contested();
  const forget = [(await driftOfStack(cloud, 'prod')).resources[0].urn, '--stack', 'prod'];
  expectExit(await cloud.run(['forget', ...forget, '--confirm', (await cloud.json('forget', ...forget)).digest]), 0);
  expect((await driftOfStack(cloud, 'prod')).resources).toEqual([]);
  expect(await driftOfStack(cloud, 'dev')).toMatchObject({ resources: [{ drift: 'in_sync' }], diagnostics: [] });
});

test('the drift of a stack is refused without any log', async () => {
  const ended = await (await openProject()).fail(['drift', '--stack', 'prod']);
  expect([ended.code, codesOf(ended.failure.diagnostics)]).toEqual([3, ['FILE_UNREADABLE']]);
});

const bucket = (tool = {}) => [
  google('files', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-files', location: 'EU' }, tool),
];

async function destroyed(cloud: Cloud, stack: string, steps: Step[]) {
  cloud.write({ steps, defaults: { stack } });
  return (await confirmed(cloud, 'destroy', 'playbook.yaml')).done;
}

test("the maker's destroy leaves the resource to the other stack, which then deletes it", async () => {
  const cloud = await contested();
  expect((await cloud.json('log', 'owned', '--stack', 'prod')).owned).toMatchObject([{ stack: 'prod' }]);
  cloud.write({ steps: topic('prod'), defaults: { stack: 'prod' } });
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  expect(stdout).toContain('stays for another stack, stop managing it');
  expectExit(await destroyed(cloud, 'prod', topic('prod')), 0);
  expect((await cloud.json('log', 'owned')).owned).toMatchObject([{ stack: 'dev' }]);
  expectExit(await destroyed(cloud, 'dev', topic('dev')), 0);
  expect(cloud.state.resources).toEqual({});
});

test("a claimant's default protection outranks the other's protect: false", async () => {
  const cloud = await openProject();
  cloud.letStacksShare();
  await applySteps(cloud, bucket(), { stack: 'prod' });
  await applySteps(cloud, bucket({ protect: false }), { stack: 'dev' });
  expectExit(await destroyed(cloud, 'prod', bucket()), 0);
  expectExit(await destroyed(cloud, 'dev', bucket({ protect: false })), 2);
  expect(Object.keys(cloud.state.resources)).toHaveLength(1);
});

test('--take-over renames a stack in one run', async () => {
  const cloud = await openProject();
  await applySteps(cloud, topic('prod'), { stack: 'old' });
  cloud.write({ steps: topic('prod'), defaults: { stack: 'new' } });
  const applied = await cloud.converge('--take-over', 'old');
  expectExit(applied, 0);
  expect(applied.stderr).not.toContain('warning');
  expect((await cloud.json('log', 'owned', '--stack', 'old')).owned).toEqual([]);
  expect(await cloud.json('orphans', 'playbook.yaml')).toMatchObject({ orphans: [], conflicts: [] });
  expectExit(await destroyed(cloud, 'new', topic('prod')), 0);
  expect(cloud.state.resources).toEqual({});
});

test('two stacks that enable one API get no warning', async () => {
  const cloud = await openedWith([]);
  const steps = [enable('run', { project_id: 'acme-web', service: 'run.googleapis.com' })];
  await applySteps(cloud, steps, { stack: 'prod' });
  cloud.write({ steps, defaults: { stack: 'dev' } });
  for (const { code, stdout, stderr } of [await cloud.converge(), await cloud.run(['drift', 'playbook.yaml'])]) {
    expect(code).toBe(0);
    expect(stdout + stderr).not.toMatch(/warning|undo each/);
  }
});

test("the making passes to a stack that has the resource under the project's number", async () => {
  const cloud = await openedWith([]);
  const api = (project_id: string, id: string) => [enable(id, { project_id, service: `${id}.googleapis.com` })];
  await applySteps(cloud, api('acme-web', 'redis'), { stack: 'prod' });
  await applySteps(cloud, api(NUMBER, 'redis'), { stack: 'dev' });
  cloud.write({ steps: api('acme-web', 'run'), defaults: { stack: 'prod' } });
  await cloud.applied('--prune');
  expect(cloud.enabledServices('acme-web')).toContain('redis.googleapis.com');
  cloud.declare(api(NUMBER, 'redis'), { stack: 'dev' });
  cloud.switchToNoetl();
  await cloud.confirm('destroy playbook.yaml');
  expect(cloud.enabledServices('acme-web')).not.toContain('redis.googleapis.com');
});

test('through a shared store, the last of two stacks deletes the resource, each run on a fresh machine', async () => {
  const [cloud, store] = [await startCloud(), await startCloud()];
  const variables = { INFRA_EVENTLOG: `gs://${BUCKET}/team`, STORAGE_EMULATOR_HOST: store.url };
  const fresh = (stack: string) => {
    const own = machine(cloud, variables, [teamTopic('orders')], stack);
    own.letStacksShare();
    return own;
  };
  const destroy = async (stack: string) => {
    const { digest } = (await fresh(stack).run('destroy', 'p.yaml')).json;
    const { code, text } = await fresh(stack).run('destroy', 'p.yaml', '--confirm', digest);
    expect(code, text).toBe(0);
    return cloud.requests.filter(({ method }) => method === 'DELETE').length;
  };
  const owned = async (...flags: string[]) => (await fresh('prod').run('log', 'owned', ...flags)).json.owned;
  expect((await fresh('prod').apply()).code).toBe(0);
  expect(await fresh('dev').apply()).toMatchObject({ code: 0, text: expect.stringContaining('--take-over prod') });
  for (const stack of ['prod', 'dev']) expect(await owned('--stack', stack)).toMatchObject([{ stack }]);

  expect(await destroy('prod')).toBe(0);
  expect(await owned()).toMatchObject([{ stack: 'dev' }]);
  expect(await destroy('dev')).toBe(1);
  expect(await owned()).toEqual([]);
});
