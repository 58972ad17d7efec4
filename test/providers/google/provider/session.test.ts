import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../src/core/values/value.ts';
import { openGoogleSession } from '../../../../src/providers/google/provider/session.ts';
import { ACCOUNT, type Cloud, cloudOf, ORG, targetOf } from '../support/cloud.ts';
import { api, link, project, seed } from '../support/organization.ts';
import { ok, scripted } from '../support/scripted.ts';
import { declared, guardOf, stepOf } from '../support/steps.ts';

describe('a resource whose parent is yet to be created', () => {
  it('is absent without a read of its own; a project may still exist elsewhere', async () => {
    const cloud = await cloudOf({ seed });
    const pending = new Set(['p']);
    const owner = project('acme-new');
    for (const step of [
      link('acme-new'),
      api('acme-new', 'run.googleapis.com'),
      stepOf('g', 'cloudresourcemanager.projects.iam.ensure_binding', {
        project_id: 'acme-new',
        role: 'roles/viewer',
        member: 'user:a@example.com',
      }),
    ]) {
      const declaration = declared(step, [owner]);
      expect(await cloud.provider.openSession().observe(targetOf(declaration, { pending }))).toEqual({
        kind: 'absent',
      });
    }
    // The only read checks that the billing account is open.
    expect(cloud.emulator.requests.map(({ path }) => path)).toEqual([`/v1/${ACCOUNT}`]);
    cloud.emulator.resetRequests();
    const inside = stepOf('in', 'cloudresourcemanager.projects.ensure', {
      project_id: 'acme-prod',
      parent: 'folders/by-display-name/fresh',
      organization: ORG,
    });
    const declaration = declared(inside, [
      stepOf('fresh', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'fresh' }),
    ]);
    expect(
      await cloud.provider.openSession().observe(targetOf(declaration, { pending: new Set(['fresh']) })),
    ).toMatchObject({ kind: 'present' });
    expect(cloud.emulator.requests.map(({ path }) => path)).toEqual(['/v3/projects/acme-prod']);
  });

  it('is unreadable when the parent is unknown and not planned', async () => {
    const cloud = await cloudOf({ seed });
    const inside = stepOf('in', 'cloudresourcemanager.folders.ensure', {
      parent: 'folders/by-display-name/fresh',
      display_name: 'inner',
      organization: ORG,
    });
    const declaration = declared(inside, [
      stepOf('fresh', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'fresh' }),
    ]);
    expect(await cloud.provider.openSession().observe(targetOf(declaration))).toMatchObject({
      kind: 'unreadable',
      why: { code: 'BLOCKED' },
    });
    expect(await cloud.provider.openSession().observe(targetOf(declaration, { pending: new Set(['fresh']) }))).toEqual({
      kind: 'absent',
    });
  });
});

it('values from results are normalised like literal ones', async () => {
  const cloud = await cloudOf();
  const declaration = declared(project('acme-x-prod'));
  const desired = { project_id: 'acme-x-prod', parent: '10', display_name: 12345, labels: { tier: 1 } };
  expect(await cloud.provider.openSession().resolve(targetOf(declaration, { desired }))).toEqual({
    kind: 'resolved',
    desired: { project_id: 'acme-x-prod', parent: 'folders/10', display_name: '12345', labels: { tier: '1' } },
  });
});

describe('read actions', () => {
  const read = async (cloud: Cloud, action: string, input: Record<string, Json>) => {
    const declaration = declared(stepOf('r', action, input));
    return cloud.provider.openSession().read(declaration, declaration.desired);
  };

  it('return complete results', async () => {
    const cloud = await cloudOf({ seed, pageSize: 1 });
    expect(await read(cloud, 'cloudresourcemanager.organizations.get', { organization: ORG })).toMatchObject({
      kind: 'done',
      resource: { displayName: 'acme.example' },
    });
    expect(await read(cloud, 'cloudresourcemanager.folders.list', { parent: ORG })).toMatchObject({
      kind: 'done',
      resource: { folders: [{ displayName: 'platform' }, { displayName: 'shared' }] },
    });
    expect(await read(cloud, 'cloudresourcemanager.projects.describe', { project_id: 'acme-prod' })).toMatchObject({
      kind: 'done',
      resource: { projectId: 'acme-prod' },
    });
    expect(await read(cloud, 'serviceusage.services.list_enabled', { project_id: 'acme-prod' })).toMatchObject({
      kind: 'done',
      resource: { services: [{ state: 'ENABLED' }] },
    });
    expect(await read(cloud, 'cloudresourcemanager.organizations.iam.get_policy', { organization: ORG })).toMatchObject(
      { kind: 'done', resource: { etag: expect.any(String) } },
    );
    expect(
      await read(cloud, 'cloudbilling.billing_accounts.iam.get_policy', { billing_account: ACCOUNT }),
    ).toMatchObject({ kind: 'done', resource: { etag: expect.any(String) } });
  });

  it('report why they failed', async () => {
    const cloud = await cloudOf({ seed });
    expect(await read(cloud, 'cloudresourcemanager.projects.describe', { project_id: 'nobody-knows' })).toMatchObject({
      kind: 'failed',
      why: { code: 'NOT_VISIBLE', address: 'r' },
    });
  });
});

describe("a folder's path in a generic kind", () => {
  const PROD = 'folders/by-display-name/prod';
  const POLICY = '/policies/compute.requireOsLogin';
  const guard = guardOf({ requireOrg: ORG.replace('organizations/', '') });
  const declaration = declared(stepOf('it', 'orgpolicy.policies.ensure', { name: PROD + POLICY }, { guard }));
  const session = (displayName: string) =>
    openGoogleSession(scripted([ok({ folders: [{ name: 'folders/10', parent: ORG, displayName }] })]).reads);

  it("resolves to the folder's id", async () => {
    expect(await session('prod').resolve(targetOf(declaration))).toMatchObject({
      desired: { name: `folders/10${POLICY}` },
    });
    expect(await session('prod').lookUp?.(declaration, PROD)).toBe('folders/10');
  });

  it('fails its step if no folder has it', async () => {
    expect(await session('dev').resolve(targetOf(declaration))).toMatchObject({
      why: { code: 'NOT_FOUND', address: 'it' },
    });
    expect(await session('dev').lookUp?.(declaration, PROD)).toBeNull();
  });

  it('is not looked up without an organisation', async () => {
    const target = targetOf({ ...declaration, options: {} });
    expect(await session('prod').resolve(target)).toMatchObject({ why: { code: 'MISSING_KEY' } });
  });
});
