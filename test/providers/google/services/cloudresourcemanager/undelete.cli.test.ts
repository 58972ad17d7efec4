import { expect, it } from 'vitest';
import { ACCOUNT, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { enable, folder, grant, link, project } from '../../../../support/cloud/playbooks.ts';

const TEAM = 'group:team@example.com';

it.concurrent('a folder that was deleted comes back by undelete, where the log knows its id', async () => {
  const cloud = await openCloudInside();
  const input = { parent: ORG, display_name: '00-shared' };
  cloud.write({ steps: [folder('shared', input)] });
  await cloud.applied();
  const { name } = cloud.folderNamed('00-shared');
  await cloud.outOfBand('DELETE', `/v3/${name}`);
  cloud.write({ steps: [folder('shared', { ...input, undelete: true })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'shared').change).toBe('undelete');
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.folderNamed('00-shared').name).toBe(name);
});

it.concurrent('resources of a project pending deletion are not planned as if it were active', async () => {
  const cloud = await openCloudInside({
    seed: {
      projects: [
        { projectId: 'acme-web', number: '555', parent: ORG, displayName: 'Acme Web', state: 'DELETE_REQUESTED' },
      ],
    },
  });
  const steps = [
    project('web', { project_id: 'acme-web', parent: ORG }),
    link('money', { project_id: 'acme-web', billing_account: ACCOUNT }),
    enable('api', { project_id: 'acme-web', service: 'dlp.googleapis.com' }),
    grant('team', { project_id: 'acme-web', role: 'roles/viewer', member: TEAM }),
    folder('free', { parent: ORG, display_name: 'free one' }),
  ];
  cloud.write({ steps });
  const { plan } = await cloud.plan();
  expect(Object.fromEntries(plan.steps.map((step) => [step.address, step.change]))).toEqual({
    web: 'blocked',
    money: 'blocked',
    api: 'blocked',
    team: 'blocked',
    free: 'create',
  });
  cloud.write({ steps: [project('web', { project_id: 'acme-web', parent: ORG, undelete: true }), ...steps.slice(1)] });
  const back = await cloud.plan();
  expect(back.plan.summary).toMatchObject({ undelete: 1, blocked: 0 });
  expectExit(await cloud.apply(back.plan.digest), 0);
  expect(cloud.projectOf('acme-web')).toMatchObject({ state: 'ACTIVE', billingAccountName: ACCOUNT });
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});
