import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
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

test('destroy warns that --stack does not spare the steps of other stacks', async () => {
  const cloud = await open({}, [named('shop', { stack: 'prod' }), named('preview')]);
  expect((await cloud.run(['destroy', 'playbook.yaml', '--stack', 'preview-17'])).stderr).toContain(
    'does not limit destroy',
  );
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
