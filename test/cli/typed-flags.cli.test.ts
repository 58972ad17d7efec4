import { expect, test } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside, TOKEN } from '../support/cloud/google.ts';
import { folder, google, type Step } from '../support/cloud/playbooks.ts';

const named = (step: string, tool = {}) =>
  folder(step, { parent: ORG, display_name: `${step}-{{ workload.shop.env }}-{{ workload.shop.size }}` }, tool);
const workload = { shop: { env: 'dev', size: 'small' } };
const FILES = ['--workload', 'prod.yaml', '--workload', 'size.yaml'];
/** A plan does not store a playbook that holds a token. */
const INLINE_TOKEN = { auth: { type: 'bearer', token: TOKEN } };

async function open(defaults = {}, steps: readonly Step[] = [named('shop')]) {
  const cloud = await openCloudInside();
  cloud.write({ steps, workload, defaults });
  cloud.writeText('prod.yaml', 'shop: { env: prod, size: medium }');
  cloud.writeText('size.yaml', 'shop: { size: large }');
  return cloud;
}

test('workload files merge in order, and a stored plan keeps them all', async () => {
  const cloud = await open();
  const { plan } = await cloud.plan(...FILES);
  cloud.writeText('size.yaml', '[broken');
  expectExit(await cloud.run(['apply', '--confirm', `${plan.digest}`]), 0);
  expect(cloud.folderNamed('shop-prod-large').parent).toBe(ORG);
  expect((await cloud.run(['plan', 'playbook.yaml', ...FILES])).stderr).toContain('size.yaml:1');
});

test.each(['plan', 'destroy'])(
  'where apply refuses the digest of a %s alone, its hint works as printed',
  async (verb) => {
    const cloud = await open(INLINE_TOKEN, [named('shop', { protect: false }), named('other')]);
    const flags = [...FILES, '--stack', 'prod', '--target', 'shop'];
    if (verb === 'destroy') await cloud.converge(...flags);
    const { digest } = JSON.parse((await cloud.run([verb, 'playbook.yaml', ...flags, '--format', 'json'])).stdout);
    const hint = (await cloud.fail(['apply', '--confirm', digest])).failure.diagnostics[0]?.hint ?? '';
    expect(hint).toContain(flags.join(' '));
    expectExit(await cloud.run(hint.split(' ').slice(1)), 0);
  },
);

test("prune reads the stack's other playbooks with the workload, even if it can't be stored", async () => {
  const cloud = await open(INLINE_TOKEN);
  cloud.write({ name: 'second', steps: [named('other')], workload }, 'second.yaml');
  cloud.writeText('infra.yaml', 'stack: prod\nplaybooks: [playbook.yaml, second.yaml]');
  await cloud.applied('second.yaml', ...FILES);
  expect((await cloud.plan(...FILES, '--prune')).plan.summary).toMatchObject({ none: 1, delete: 0, undeclared: 0 });
});

test.each([
  ['--stack preview-17', ['FLAG_UNUSED']],
  ['--reconcile adopt', ['FLAG_UNUSED']],
  ['--include-found', ['FLAG_UNUSED']],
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
