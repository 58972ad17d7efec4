import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { named, open } from './support/workloads.ts';

test.each([
  ['--stack preview-17', ['FLAG_UNUSED']],
  ['--reconcile adopt', ['FLAG_UNUSED']],
  ['--include-found --no-prune', ['FLAG_UNUSED']],
  ['--include-found', []],
  ['--take-over dev', []],
  ['--stack prod --reconcile enforce --include-found --prune', []],
])('plan %s of an enforced playbook of prod gives %j', async (flags, codes) => {
  const { code, plan } = await (await open({ stack: 'prod' })).plan(...flags.split(' '));
  expect([code, codesOf(plan.diagnostics)]).toEqual([0, codes]);
});

test('destroy refuses a stack that no declared resource is in, before any request', async () => {
  const read = google('look', 'cloudresourcemanager.projects.describe', { project_id: 'acme-web' });
  const cloud = await open({}, [named('shop', { stack: 'prod' }), read]);
  const { code, failure } = await cloud.fail(['destroy', 'playbook.yaml', '--stack', 'preview-17']);
  expect([code, cloud.requests]).toEqual([3, []]);
  expect(failure.diagnostics[0]?.detail).toMatch(/preview-17.*prod/);
});

test.each(['plan', 'apply'])("%s refuses to change the playbook's own stack under another name", async (verb) => {
  const cloud = await openProject();
  const write = (env: string) =>
    cloud.declare([google('orders', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders`, labels: { env } })]);
  write('prod');
  await cloud.applied();
  write('staging');
  const confirm = verb === 'apply' ? ['--confirm', await cloud.digestOf('apply playbook.yaml')] : [];
  cloud.resetRequests();
  const { code, failure } = await cloud.fail([verb, 'playbook.yaml', '--stack', 'staging', ...confirm]);
  expect([code, codesOf(failure.diagnostics), cloud.writes]).toEqual([3, ['STEP_IN_OTHER_STACK'], []]);
});

test('a plan takes --stack if only some steps name another one', async () => {
  const cloud = await open({}, [named('shop', { stack: 'prod' }), named('preview')]);
  expect((await cloud.plan('--stack', 'preview-17')).code).toBe(0);
});

test("destroy refuses to take other stacks' steps along, and its hint spares them", async () => {
  const cloud = await open({ protect: false }, [named('shop', { stack: 'prod' }), named('preview')]);
  await cloud.applied('--stack', 'preview-17');
  const line = ['destroy', 'playbook.yaml', '--stack', 'preview-17'] as const;
  const { code, failure } = await cloud.fail([...line]);
  expect([code, failure.diagnostics[0]?.hint]).toEqual([3, expect.stringContaining('add --exclude shop.')]);
  const { steps } = await cloud.json(...line, '--exclude', 'shop');
  expect(steps.filter(({ change }: { change: string }) => change === 'delete')).toMatchObject([{ address: 'preview' }]);
});

test.each(['--include-found', '--allow-self-lockout', '--take-over=dev'])(
  '%s warns on a stored plan that was made without it',
  async (flag) => {
    const cloud = await open();
    const apply = async (...planned: string[]) =>
      cloud.run(['apply', '--confirm', `${(await cloud.plan(...planned)).plan.digest}`, flag]);
    expect(await apply()).toMatchObject({ code: 0, stderr: expect.stringContaining('no effect on a stored plan') });
    expect((await apply(flag)).stderr).not.toContain('no effect');
  },
);
