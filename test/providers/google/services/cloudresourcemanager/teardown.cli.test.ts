import { describe, expect, test } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG } from '../../../../support/cloud/google.ts';
import { confirmed, documentOf, owned, verbPlanSchema } from '../../../../support/cloud/ownership.ts';
import { folder, google, grant, project } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';

const emptyProject = rewinding(() => openProject());

const FREE = { protect: false };
const RESTRICTED = { origin: 'platform', reason: 'production', restrictions: ['resourcemanager.projects.delete'] };
const lien = (parent: string) => google('lien', 'cloudresourcemanager.liens.ensure', { parent, ...RESTRICTED });
const destroyPlan = async (cloud: Cloud) =>
  (await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml')).document;

async function expectDestroyed(cloud: Cloud) {
  expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
  expect((await owned(cloud)).stdout).not.toContain('google:');
}

describe('a lien', () => {
  const shop = project('shop', { project_id: 'acme-shop', parent: ORG }, FREE);
  const PARENTS = ['projects/acme-shop', 'projects/{{ steps.shop.resource.projectNumber }}'];

  test.each(PARENTS)('of the stack on %s goes before its project in one destroy', async (parent) => {
    const cloud = await emptyProject();
    await applySteps(cloud, [shop, lien(parent)]);
    await expectDestroyed(cloud);
  });

  test.each(PARENTS)('of the stack on %s goes before its project in one prune', async (parent) => {
    const cloud = await emptyProject();
    const other = folder('other', { parent: ORG, display_name: 'other' });
    await applySteps(cloud, [other, shop, lien(parent)]);
    cloud.write({ steps: [other], defaults: { stack: 'prod', reconcile: 'enforce', poll: { interval_ms: 1 } } });
    await cloud.applied('--prune');
    expect((await owned(cloud)).stdout).not.toContain('acme-shop');
  });

  test('of somebody else still blocks the project', async () => {
    const cloud = await emptyProject();
    await applySteps(cloud, [shop, lien('projects/acme-shop')]);
    await cloud.outOfBand('POST', '/v3/liens', { ...RESTRICTED, parent: 'projects/acme-shop', origin: 'audit' });
    const { diagnostics = [] } = (await destroyPlan(cloud)).steps.find(({ address }) => address === 'shop') ?? {};
    expect(diagnostics.filter(({ code }) => code === 'LIEN')).toMatchObject([
      { detail: expect.stringContaining('"audit"') },
    ]);
  });

  test('that somebody deleted has an unknown author, and does not count as untouched', async () => {
    const cloud = await emptyProject();
    await applySteps(cloud, [lien(PROJECT)]);
    const { liens } = (await cloud.outOfBand('GET', `/v3/liens?parent=${PROJECT}`)) as { liens: { name: string }[] };
    await cloud.outOfBand('DELETE', `/v3/${liens[0]?.name}`);
    const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--who', '--format', 'json']);
    expect(JSON.parse(stdout).resources).toMatchObject([{ drift: 'missing', changed_by: null }]);
    expect(stdout).toContain('AUTHORS_UNREAD');
  });
});

describe("a folder's last administrators", () => {
  const team = folder('team', { parent: ORG, display_name: 'team' }, FREE);
  const admins = (more: object = {}) =>
    grant('admins', {
      folder: '{{ steps.team.resource.name }}',
      members: { 'roles/resourcemanager.folderAdmin': ['user:ann@acme.example', 'user:bo@acme.example'] },
      ...more,
    });
  const lockouts = ({ steps }: Pick<Awaited<ReturnType<typeof destroyPlan>>, 'steps'>) =>
    steps.filter(({ change, diagnostics }) => change === 'blocked' && codesOf(diagnostics).includes('SELF_LOCKOUT'));

  test('go with the folder, if their step is authoritative', async () => {
    const cloud = await emptyProject();
    await applySteps(cloud, [team, admins({ authoritative: 'policy' })]);
    await expectDestroyed(cloud);
  });

  test('are judged together by the plans of destroy and prune, as the apply judges them', async () => {
    const cloud = await emptyProject();
    await applySteps(cloud, [team, admins()]);
    expect(lockouts(await destroyPlan(cloud))).toHaveLength(2);
    cloud.write({ steps: [team], defaults: { stack: 'prod', reconcile: 'enforce', poll: { interval_ms: 1 } } });
    expect(lockouts((await cloud.plan('--prune')).plan)).toHaveLength(2);
    await cloud.applied('--prune', '--allow-self-lockout');
  });
});
