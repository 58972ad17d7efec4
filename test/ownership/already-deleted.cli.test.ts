import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside } from '../support/cloud/google.ts';
import { confirmed, owned } from '../support/cloud/ownership.ts';
import { enable, google, project } from '../support/cloud/playbooks.ts';
import { applySteps } from '../support/cloud/resources.ts';
import type { Ended } from '../support/program/cli-process.ts';

const web = (tool = {}) => project('web', { project_id: 'acme-web', parent: ORG }, tool);
const bucket = (tool = {}) =>
  google('files', 'storage.buckets.ensure', { project: 'acme-web', name: 'acme-files', location: 'EU' }, tool);
const api = enable('api', { project_id: 'acme-web', service_name: 'iam.googleapis.com' });
const OTHERS = [google('org', 'cloudresourcemanager.organizations.iam.get_policy', { organization: ORG })];

const VERBS: Record<string, (cloud: Cloud) => Promise<Ended>> = {
  destroy: async (cloud) => (await confirmed(cloud, 'destroy', 'playbook.yaml')).done,
  prune: (cloud) => {
    cloud.write({ steps: OTHERS, defaults: { stack: 'prod' } });
    return cloud.converge('--prune');
  },
  'a clean-up': async (cloud) => {
    cloud.write({ steps: OTHERS, defaults: { stack: 'prod' } });
    await cloud.run(['orphans', 'playbook.yaml', '--stack', 'prod', '--plan-destroy', 'clean.yaml']);
    const { plan } = await cloud.planOf('clean.yaml');
    return cloud.run(['apply', 'clean.yaml', '--confirm', plan.digest ?? '']);
  },
};

async function expectNothingOwned(cloud: Cloud): Promise<void> {
  expect((await owned(cloud)).stdout).not.toContain('google:');
}

it.each(Object.entries(VERBS))('%s records a protected bucket as gone, which then keeps nothing', async (_, remove) => {
  const cloud = await openCloudInside();
  await applySteps(cloud, [web({ protect: false }), bucket({ protect: true })]);
  const headers = { authorization: 'Bearer other', 'x-forwarded-host': 'storage.googleapis.com' };
  const { ok } = await fetch(`${cloud.emulator.url}/storage/v1/b/acme-files`, { method: 'DELETE', headers });
  expect(ok).toBe(true);
  expectExit(await remove(cloud), 0);
  expect(cloud.projectOf('acme-web').state).toBe('DELETE_REQUESTED');
  await expectNothingOwned(cloud);
});

it.each(Object.entries(VERBS).slice(0, 2))('%s records a deleted project with its contents', async (_, remove) => {
  const cloud = await openCloudInside();
  await applySteps(cloud, [web(), api, bucket()]);
  await cloud.outOfBand('DELETE', '/v3/projects/acme-web');
  expect(await remove(cloud)).toMatchObject({ code: 0 });
  expect(cloud.writes).toEqual([]);
  await expectNothingOwned(cloud);
});

it('keeps a protected resource that it may not read', async () => {
  const cloud = await openCloudInside();
  await applySteps(cloud, [web({ protect: false }), bucket()]);
  cloud.deny('/b/acme-files');
  expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 2);
  expect((await owned(cloud)).stdout).toContain('acme-files');
});
