import { describe, expect, it } from 'vitest';
import { assessDelete, cloudOf, ORG, see, sent } from '../../support/cloud.ts';
import { project, seed } from '../../support/organization.ts';
import { stepOf } from '../../support/steps.ts';

describe('a project', () => {
  it("is shown by its parent's list, without a read of its own", async () => {
    const cloud = await cloudOf({ seed });
    expect((await see(cloud, project('acme-prod'))).observation).toMatchObject({
      kind: 'present',
      state: 'ACTIVE',
      actual: { project_id: 'acme-prod', parent: 'folders/10', display_name: 'Acme Prod', labels: { env: 'prod' } },
    });
    expect(cloud.emulator.requests.map(({ path }) => path)).toEqual(['/v3/projects']);
  });

  it('that is elsewhere is found by one read of its own', async () => {
    const cloud = await cloudOf({ seed });
    expect((await see(cloud, project('acme-prod', ORG))).observation).toMatchObject({
      kind: 'present',
      actual: { parent: 'folders/10' },
    });
    expect(sent(cloud, 'GET', /projects\/acme-prod$/)).toHaveLength(1);
  });

  it('that answers 403 is not visible, and the rest is read all the same', async () => {
    const cloud = await cloudOf({ seed });
    const session = cloud.provider.openSession();
    expect((await see(cloud, project('nobody-knows'), {}, session)).observation).toMatchObject({
      kind: 'not_visible',
      why: { code: 'NOT_VISIBLE' },
    });
    expect((await see(cloud, project('acme-prod'), {}, session)).observation).toMatchObject({ kind: 'present' });
  });

  it('pending deletion is recognised, with its purge date', async () => {
    const cloud = await cloudOf({ seed });
    const { observation } = await see(cloud, project('acme-gone'));
    expect(observation).toMatchObject({ kind: 'present', state: 'DELETE_REQUESTED' });
    const purgeTime = observation.kind === 'present' ? Date.parse(observation.softDeleted?.purgeTime ?? '') : 0;
    expect(purgeTime - Date.now()).toBeGreaterThan(29 * 86_400_000);
  });

  it('pending deletion is gone as far as a delete is concerned', async () => {
    const cloud = await cloudOf({ seed });
    expect(
      (await see(cloud, stepOf('d', 'cloudresourcemanager.projects.delete', { project_id: 'acme-gone' }))).observation,
    ).toEqual({ kind: 'absent' });
  });

  it('to be deleted shows its billing link in a note', async () => {
    const cloud = await cloudOf({ seed });
    const assessment = await assessDelete(
      cloud,
      stepOf('d', 'cloudresourcemanager.projects.delete', { project_id: 'acme-prod' }),
    );
    expect(assessment).toMatchObject({ obstacles: [{ code: 'BILLING_LINKED', severity: 'note' }] });
  });

  it('whose read fails is unreadable, not absent', async () => {
    const cloud = await cloudOf({
      seed,
      faults: [{ path: 'projects', action: { kind: 'respond', status: 500, body: {} } }],
    });
    expect((await see(cloud, project('acme-prod'))).observation).toMatchObject({ kind: 'unreadable' });
  });
});
