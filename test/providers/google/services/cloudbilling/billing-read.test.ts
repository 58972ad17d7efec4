import { describe, expect, it } from 'vitest';
import { ACCOUNT, assessDelete, cloudOf, ORG, OTHER_ACCOUNT, see, sent } from '../../support/cloud.ts';
import { link, seed } from '../../support/organization.ts';
import { stepOf } from '../../support/steps.ts';

describe('a billing link', () => {
  it("is read without the account's list", async () => {
    const cloud = await cloudOf({ seed });
    expect((await see(cloud, link('acme-prod'))).observation).toMatchObject({
      kind: 'present',
      state: 'linked',
      actual: { project_id: 'acme-prod', billing_account: ACCOUNT },
      warnings: [],
    });
    expect(sent(cloud, 'GET', /projects$/)).toHaveLength(0);
  });

  it('to another account is read directly, and a closed account is reported', async () => {
    const cloud = await cloudOf({ seed });
    expect((await see(cloud, link('acme-prod', OTHER_ACCOUNT))).observation).toMatchObject({
      kind: 'present',
      actual: { billing_account: ACCOUNT },
      warnings: [
        { code: 'BILLING_LINKED', severity: 'warning' },
        { code: 'BILLING_CLOSED', severity: 'warning' },
        { code: 'STOPS_WORKLOADS', severity: 'warning' },
      ],
    });
  });

  it('that is not there is absent; of a project that is not visible it is not visible', async () => {
    const cloud = await cloudOf({ seed: { projects: [{ projectId: 'acme-free', parent: ORG }] } });
    expect((await see(cloud, link('acme-free'))).observation).toEqual({ kind: 'absent' });
    expect((await see(cloud, link('nobody-knows'))).observation).toMatchObject({ kind: 'not_visible' });
  });

  it('to an account other than the named one is left alone', async () => {
    const cloud = await cloudOf({ seed });
    const step = stepOf('d', 'cloudbilling.projects.unlink', {
      project_id: 'acme-prod',
      billing_account: OTHER_ACCOUNT,
    });
    expect(await assessDelete(cloud, step)).toMatchObject({ obstacles: [{ code: 'NOT_OURS', severity: 'error' }] });
  });
});
