import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startGoogleEmulator } from '../../src/emulator/google/server.ts';
import { FakeForge } from '../support/ci/forge.ts';
import { planAndApply, succeed } from '../support/ci/repository.ts';
import { argumentsOf, jobFor } from '../support/ci/runner.ts';
import { closeAfterwards } from '../support/opened.ts';
import { infraInside } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const PLANNER = 'serviceAccount:infra-plan-4711@acme-ci.iam.gserviceaccount.com';
const TOPIC = { step: 'topic', action: 'google.pubsub.topics.ensure', input: { name: 'orders' } };

async function openShop(permissions = ['resourcemanager.projects.*', 'storage.buckets.get']) {
  const tokens = {
    'of-planner': { name: PLANNER, permissions },
    'of-admin': { name: 'user:ann@acme.example', permissions: '*' as const },
  };
  const seed = { projects: [{ projectId: 'acme-shop', services: ['pubsub.googleapis.com'] }] };
  const cloud = closeAfterwards(await startGoogleEmulator({ seed, tokens }));
  const [cwd, env] = [temporaryFolder(), { INFRA_ALLOW_ENDPOINT: cloud.url, INFRA_TOKEN: 'of-planner' }];
  const defaults = {
    project: 'acme-shop',
    reconcile: 'enforce',
    endpoint: cloud.url,
    auth: { type: 'bearer', token_env: 'INFRA_TOKEN' },
  };
  const declare = (...workflow: object[]) =>
    writeFileSync(
      join(cwd, 'playbook.yaml'),
      JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow }),
    );
  declare(TOPIC);
  return { cloud, cwd, env, declare, plan: () => succeed('plan playbook.yaml --format json', { cwd, env }) };
}

test('only a sure no warns, and the digest stays', async () => {
  const { cloud, plan } = await openShop();
  const warned = await plan();
  expect(warned).toContain('lacks pubsub.topics.get on projects/acme-shop');
  cloud.addFault({ path: 'testIamPermissions', action: { kind: 'respond', status: 403 } });
  const unsure = await plan();
  expect(unsure).not.toContain('READ_PERMISSION');
  expect(JSON.parse(unsure).digest).toBe(JSON.parse(warned).digest);
});

test("a project that can't be read gives no warning", async () => {
  expect(await (await openShop(['dns.*'])).plan()).not.toContain('READ_PERMISSION');
});

test("an object's permission is tested on its bucket", async () => {
  const { cwd, env, declare, plan } = await openShop();
  const bucket = {
    step: 'site',
    action: 'google.storage.buckets.ensure',
    input: { name: 'acme-site', location: 'EU' },
  };
  declare(bucket);
  await planAndApply('playbook.yaml', { cwd, env: { ...env, INFRA_TOKEN: 'of-admin' } });
  declare(bucket, {
    step: 'page',
    action: 'google.storage.buckets.objects.ensure',
    input: { bucket: 'acme-site', name: 'a', content: 'a' },
  });
  expect(await plan()).toContain('lacks storage.objects.get');
});

test('an apply names the contents that the planner could not list, and that make its digest stale', async () => {
  const { cloud, cwd, env, declare } = await openShop(['resourcemanager.projects.*', 'storage.buckets.*', 'pubsub.*']);
  const admin = { cwd, env: { ...env, INFRA_TOKEN: 'of-admin' } };
  const input = { name: 'acme-site', location: 'EU' };
  declare(TOPIC, { step: 'site', action: 'google.storage.buckets.ensure', protect: false, input });
  await planAndApply('playbook.yaml', admin);
  const upload = { method: 'POST', body: 'a', headers: { authorization: 'Bearer of-admin' } };
  await fetch(`${cloud.url}/upload/storage/v1/b/acme-site/o?uploadType=media&name=page`, upload);
  declare(TOPIC);
  const { digest } = JSON.parse(await succeed('plan playbook.yaml --prune --no-save --format json', { cwd, env }));
  const { code, stderr } = await infraInside(['apply', 'playbook.yaml', '--prune', '--confirm', digest], admin);
  expect(code).toBe(5);
  for (const part of ['DIGEST_STALE', 'NOT_EMPTY', 'gs://acme-site']) expect(stderr).toContain(part);
});

test('the plan job fails only beside the file of values, and not if the plan grants it the access', async () => {
  const { cwd, env, declare } = await openShop();
  await succeed('init --ci github --project acme-ci --repository-id 4711 --source ./../infra.tgz', { cwd });
  const forge = await new FakeForge('github').start();
  const exitWith = async (role: string, member: string) => {
    declare(
      { step: 'grant', action: 'google.cloudresourcemanager.projects.iam.ensure_binding', input: { role, member } },
      TOPIC,
    );
    const job = jobFor(cwd, forge, { name: 'pull_request', pull: forge.open() });
    const { code, stdout } = await infraInside(argumentsOf(job), {
      cwd,
      env: { ...job.env, ...env, INFRA_EVENTLOG: '' },
    });
    expect(stdout).toContain('lacks pubsub.topics.get');
    expect(stdout).toContain(
      role.endsWith('viewer') && member === PLANNER ? 'READ_PERMISSION_PENDING' : 'READ_PERMISSION_MISSING',
    );
    return code;
  };
  expect(await exitWith('roles/pubsub.viewer', PLANNER)).toBe(0);
  expect(await exitWith('roles/pubsub.publisher', PLANNER)).toBe(4);
  expect(await exitWith('roles/pubsub.viewer', PLANNER.replace('plan', 'app'))).toBe(4);
  expect(await exitWith('roles/pubsub.viewer', 'group:web@acme.example')).toBe(4);
  rmSync(join(cwd, 'pipeline-access.yaml'));
  expect(await exitWith('roles/pubsub.publisher', PLANNER)).toBe(0);
});

test("a grant's refused read is tested on its bucket", async () => {
  const { cwd, env, declare } = await openShop();
  declare({ step: 'old', action: 'google.storage.buckets.ensure', input: { name: 'acme-old', location: 'EU' } });
  await planAndApply('playbook.yaml', { cwd, env: { ...env, INFRA_TOKEN: 'of-admin' } });
  const input = { resource: 'gs://acme-old', role: 'roles/storage.objectViewer', member: 'group:a@acme.example' };
  declare({ step: 'grant', action: 'google.iam.bindings.ensure', input });
  const { stdout } = await infraInside(['plan', 'playbook.yaml', '--format', 'json'], { cwd, env });
  expect(stdout).toMatch(/lacks storage.buckets.getIamPolicy on \S+acme-old.*infra init --access/s);
});
