import { beforeAll, expect, it, vi } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside } from '../support/cloud/google.ts';
import { folder, project } from '../support/cloud/playbooks.ts';
import { ensureBuilt } from '../support/program/cli-process.ts';

beforeAll(ensureBuilt);

const PROJECT = 'google:cloudresourcemanager:project:acme-dns';
const CREDENTIAL =
  'credentials:\n  ci: { type: bearer, token_env: INFRA_TEST_TOKEN }\nstacks:\n  prod: { credential: ci }\n';

/** An apply that is killed between a request and its outcome. */
async function killed(kind: 'hang' | 'hangAfter'): Promise<{ cloud: Cloud; digest: string }> {
  const cloud = await openCloudInside();
  cloud.writeText('.config/infra/config.yaml', CREDENTIAL);
  cloud.write({
    defaults: { stack: 'prod', auth: { type: 'bearer', token_env: 'INFRA_TEST_TOKEN', credential: 'ci' } },
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      project('dns', { project_id: 'acme-dns', parent: '{{ steps.shared.resource.name }}' }),
    ],
  });
  const { plan } = await cloud.plan();
  cloud.emulator.addFault({ method: 'POST', path: '^/v3/projects$', action: { kind } });
  const { child, ended } = cloud.start(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  await vi.waitFor(() => expect(cloud.writes).toContain('POST /v3/projects'), { timeout: 45_000, interval: 10 });
  child.kill('SIGKILL');
  await ended;
  cloud.emulator.clearFaults();
  const locked = await cloud.fail(['recover', '--endpoint', cloud.emulator.url]);
  expectExit(locked, 5);
  expect(codesOf(locked.failure.diagnostics)).toEqual(['LOCK_STALE']);
  const id = /infra unlock (\S+)/.exec(locked.stderr)?.[1] ?? '';
  expectExit(await cloud.run(['unlock', id]), 0);
  cloud.resetRequests();
  return { cloud, digest: plan.digest ?? '' };
}

async function recovered(cloud: Cloud, ...flags: readonly string[]) {
  const ended = await cloud.run(['recover', '--endpoint', cloud.emulator.url, '--format', 'json', ...flags]);
  return { ...ended, document: JSON.parse(ended.stdout) };
}

it('records the resource of an interrupted create without a write, and the next apply creates nothing twice', async () => {
  const { cloud, digest } = await killed('hangAfter');
  // Google may hide a new project for a while.
  cloud.deny('^/v3/projects');
  const early = await recovered(cloud);
  expect(early).toMatchObject({ code: 7, document: { resolved: [], unresolved: [{ urn: PROJECT }] } });
  cloud.emulator.clearFaults();
  const { code, document } = await recovered(cloud);
  expect(code).toBe(0);
  expect(document.resolved).toMatchObject([
    { urn: PROJECT, address: 'dns', verdict: 'found', resource_id: cloud.projectOf('acme-dns').name },
  ]);
  expect(document.unresolved).toEqual([]);
  expect(cloud.writes).toEqual([]);
  expectExit(await cloud.apply(digest), 0);
  expect(cloud.writes).toEqual([]);
});

it('leaves a create open while its resource is not visible, and the next apply sends it', async () => {
  const { cloud, digest } = await killed('hang');
  // Google answers 403 for a project that was never made, and for a while for one that was.
  const { code, document } = await recovered(cloud, '--stack', 'prod');
  expect(code).toBe(7);
  expect(document.resolved).toEqual([]);
  expect(document.unresolved).toMatchObject([{ urn: PROJECT, verdict: 'unreadable' }]);
  expect(document.unresolved[0].hint).toContain('An apply sends the create again');
  expect(cloud.writes).toEqual([]);
  expectExit(await cloud.apply(digest), 0);
  expect(cloud.writes).toEqual(['POST /v3/projects']);
});

it('reports a create as uncertain when reading is forbidden, and closes it only by hand', async () => {
  const { cloud } = await killed('hang');
  cloud.emulator.addFault({
    method: 'GET',
    path: '^/v3/projects',
    action: {
      kind: 'respond',
      status: 503,
      body: { error: { code: 503, status: 'UNAVAILABLE', message: 'not now' } },
    },
  });
  const { code, document } = await recovered(cloud);
  expect(code).toBe(7);
  expect(document.unresolved).toMatchObject([{ urn: PROJECT, verdict: 'unreadable' }]);
  expect(document.unresolved[0].hint).toContain(`infra recover --endpoint ${cloud.emulator.url} --abandon ${PROJECT}`);
  const none = await cloud.fail(['recover', '--endpoint', cloud.emulator.url, '--abandon', `${PROJECT}-2`]);
  expectExit(none, 3);
  const abandoned = await recovered(cloud, '--abandon', document.unresolved[0].address);
  expect(abandoned.code).toBe(0);
  expect(abandoned.document.abandoned).toMatchObject([{ urn: PROJECT, verdict: 'unreadable' }]);
  expectExit(await recovered(cloud), 0);
});

it('rolls back only resources that a nonce ties to the run', async () => {
  const { cloud } = await killed('hangAfter');
  const { code, document } = await recovered(cloud, '--rollback');
  expect(code).toBe(7);
  expect(document.rolled_back).toEqual([]);
  expect(document.unresolved.map(({ urn }: { urn: string }) => urn)).toContain(PROJECT);
  expect(cloud.writes).toEqual([]);
  expect(cloud.projectOf('acme-dns').state).toBe('ACTIVE');
});
