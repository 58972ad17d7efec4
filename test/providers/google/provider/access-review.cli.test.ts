import { describe, expect, test } from 'vitest';
import { codesOf, ORG, stepAt } from '../../../support/cloud/google.ts';
import { google, grant, project } from '../../../support/cloud/playbooks.ts';
import { openProject } from '../../../support/cloud/resources.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { applyAccess, blocksOf, browser, CUSTOM, ORG_ADMIN } from '../../../support/scenes/access-review.ts';
import { ANN, access, BO, BROWSER, byHand, live, OWNER, removal } from '../../../support/scenes/authority.ts';

const emptyProject = rewinding(() => openProject());

const SETS = 'resourcemanager.projects.setIamPolicy';
const keeper = (permission: string) =>
  google('keeper', 'iam.roles.ensure', { name: CUSTOM, includedPermissions: [permission] });

describe('the last administrator', () => {
  test('keeps its group, and a namesake of a deleted group has no access', async () => {
    const cloud = await emptyProject();
    const member = 'group:admins@acme.example';
    const labels = { 'cloudidentity.googleapis.com/groups.discussion_forum': '' };
    const input = { parent: 'customers/C01234567', groupKey: { id: 'admins@acme.example' }, labels };
    const admins = google('admins', 'cloudidentity.groups.ensure', input, { protect: false });
    await applyAccess(cloud, [admins, browser]);
    await byHand(cloud, [[ORG_ADMIN, member]], ORG);
    expect(await blocksOf(cloud, [browser], '--prune')).toEqual(['SELF_LOCKOUT']);
    await applyAccess(cloud, [browser], '--prune', '--allow-self-lockout');
    await applyAccess(cloud, [admins, browser]);
    expect(live(cloud, ORG)).toEqual([expect.stringContaining(`deleted:${member}?uid=`)]);
  });

  test("keeps the project of its account, whose own policy needs no administrator once it's deleted", async () => {
    const cloud = await emptyProject();
    const home = project('home', { project_id: 'acme-robots', parent: ORG }, { protect: false });
    const member = 'serviceAccount:robot-1@acme-robots.iam.gserviceaccount.com';
    const admin = grant('admin', { organization: ORG, role: ORG_ADMIN, member });
    await applyAccess(cloud, [home, admin]);
    const deletion = google('out', 'cloudresourcemanager.projects.delete', { project_id: 'acme-robots' });
    expect(await blocksOf(cloud, [admin, deletion])).toEqual(['SELF_LOCKOUT']);
    await byHand(cloud, [[ORG_ADMIN, ANN]], ORG);
    expect(await blocksOf(cloud, [admin, deletion])).toEqual([]);
  });
});

describe('a custom role', () => {
  test('counts by its permissions, and can neither lose them nor go while it is the last way in', async () => {
    const cloud = await emptyProject();
    await byHand(cloud, [[OWNER, BO]]);
    const handOver = access({ [OWNER]: [], [CUSTOM]: [ANN] });
    expect(await blocksOf(cloud, [keeper('storage.buckets.list'), handOver])).toEqual(['SELF_LOCKOUT']);
    await applyAccess(cloud, [keeper(SETS), handOver]);
    expect(live(cloud)).toEqual([`${CUSTOM} ${ANN}`]);
    expect(await blocksOf(cloud, [keeper(SETS), removal(CUSTOM, ANN)])).toEqual(['SELF_LOCKOUT']);
    expect(await blocksOf(cloud, [keeper('storage.buckets.list'), handOver])).toEqual(['SELF_LOCKOUT', 'BLOCKED']);
    expect(await blocksOf(cloud, [google('out', 'iam.roles.delete', { name: CUSTOM })])).toContain('SELF_LOCKOUT');
  });

  test("that can't be read keeps nobody in, and its removal is a warning", async () => {
    const cloud = await emptyProject();
    await byHand(cloud, [[CUSTOM, ANN]]);
    cloud.deny(`/v1/${CUSTOM}`);
    cloud.declare([removal(CUSTOM, ANN)]);
    expect(stepAt((await cloud.plan()).plan, 'out')).toMatchObject({
      change: 'delete',
      diagnostics: [{ code: 'SELF_LOCKOUT', severity: 'warning' }],
    });
    await byHand(cloud, [[OWNER, BO]]);
    expect(await blocksOf(cloud, [removal(OWNER, BO)])).toEqual(['SELF_LOCKOUT']);
  });
});

test('a policy that would be too large gets a warning, and none of its new grants', async () => {
  const cloud = await emptyProject();
  const teams = Array.from({ length: 249 }, (_, index) => `group:team-${index}@acme.example`);
  await byHand(
    cloud,
    [BROWSER, 'roles/viewer'].flatMap((role) => teams.map((team) => [role, team] as const)),
  );
  const more = (...names: string[]) => access({ [BROWSER]: names.map((id) => `group:${id}@acme.example`) }, null);
  cloud.declare([more('red', 'blue')]);
  const { plan } = await cloud.plan();
  expect(codesOf(plan.steps.flatMap(({ diagnostics }) => diagnostics))).toEqual(['POLICY_TOO_LARGE']);
  const { report } = await cloud.apply(plan.digest);
  expect(report.steps.map(({ outcome }) => outcome)).toEqual(['failed', 'failed']);
  await applyAccess(cloud, [more('red')]);
  expect(live(cloud)).toHaveLength(499);
});
