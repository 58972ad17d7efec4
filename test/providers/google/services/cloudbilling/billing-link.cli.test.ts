import { expect, it } from 'vitest';
import {
  ACCOUNT,
  ACCOUNT_ID,
  codesOf,
  expectExit,
  ORG,
  openCloudInside,
  stepAt,
} from '../../../../support/cloud/google.ts';
import { folder, google, link } from '../../../../support/cloud/playbooks.ts';
import { WEB } from '../support/inputs.ts';

const CLOSED = { id: 'FFFFFF-000000-FFFFFF', open: false, parent: ORG };

it.concurrent('an unlink step leaves a link to an unrecorded account alone, unless it names that account', async () => {
  const other = 'billingAccounts/AAAAAA-BBBBBB-CCCCCC';
  const cloud = await openCloudInside({
    seed: {
      billingAccounts: [
        { id: ACCOUNT_ID, parent: ORG },
        { id: 'AAAAAA-BBBBBB-CCCCCC', parent: ORG },
      ],
      projects: [WEB],
    },
  });
  cloud.write({ steps: [link('money', { project_id: 'acme-web', billing_account: ACCOUNT })] });
  await cloud.applied();
  await cloud.outOfBand('PUT', '/v1/projects/acme-web/billingInfo', { billingAccountName: other });
  cloud.write({ steps: [google('cut', 'cloudbilling.projects.unlink', { project_id: 'acme-web' })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'cut').change).toBe('blocked');
  expect(codesOf(stepAt(plan, 'cut').diagnostics)).toContain('NOT_OURS');
  expect(stepAt(plan, 'cut').diagnostics[0]?.hint).toContain(`billing_account: ${other}`);
  expect((await cloud.apply(plan.digest)).code).toBe(5);
  expect(cloud.projectOf('acme-web').billingAccountName).toBe(other);

  cloud.write({
    steps: [google('cut', 'cloudbilling.projects.unlink', { project_id: 'acme-web', billing_account: other })],
  });
  await cloud.applied();
  expect(cloud.projectOf('acme-web').billingAccountName).toBe('');
});

it.concurrent('a billing link is written only if it differs, and a change of account is shown as an update', async () => {
  const cloud = await openCloudInside({
    seed: {
      billingAccounts: [
        { id: ACCOUNT_ID, parent: ORG },
        { id: 'AAAAAA-BBBBBB-CCCCCC', parent: ORG },
      ],
      projects: [
        { ...WEB, billingAccountName: 'billingAccounts/AAAAAA-BBBBBB-CCCCCC' },
        { projectId: 'acme-ok', parent: ORG, billingAccountName: ACCOUNT },
      ],
    },
  });
  cloud.write({
    steps: ['acme-web', 'acme-ok'].map((project_id) => link(project_id, { project_id, billing_account: ACCOUNT })),
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'acme-web')).toMatchObject({
    change: 'update',
    diff: { billing_account: { desired: ACCOUNT, actual: 'billingAccounts/AAAAAA-BBBBBB-CCCCCC' } },
  });
  expect(stepAt(plan, 'acme-ok').change).toBe('none');
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toEqual(['PUT /v1/projects/acme-web/billingInfo']);
});

it.concurrent('a closed billing account is a warning in the plan and after the link', async () => {
  const cloud = await openCloudInside({ seed: { billingAccounts: [CLOSED], projects: [WEB] } });
  cloud.write({ steps: [link('money', { project_id: 'acme-web', billing_account: `billingAccounts/${CLOSED.id}` })] });
  const { plan } = await cloud.plan();
  const warned = stepAt(plan, 'money').diagnostics.filter(({ severity }) => severity !== 'note');
  expect(codesOf(warned)).toEqual(['BILLING_CLOSED', 'STOPS_WORKLOADS']);
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 0);
  expect(codesOf(stepAt(applied.report, 'money').diagnostics)).toContain('BILLING_DISABLED');
});

it.concurrent("a billing account's project quota is reported with how to raise it, and other steps continue", async () => {
  const cloud = await openCloudInside({
    seed: {
      billingAccounts: [{ id: ACCOUNT_ID, parent: ORG, projectCap: 1 }],
      projects: [WEB, { projectId: 'acme-first', parent: ORG, billingAccountName: ACCOUNT }],
    },
  });
  cloud.write({
    steps: [
      link('money', { project_id: 'acme-web', billing_account: ACCOUNT }),
      folder('free', { parent: ORG, display_name: 'free one' }),
    ],
  });
  const applied = await cloud.converge();
  expectExit(applied, 7);
  const found = stepAt(applied.report, 'money').diagnostics.find(({ code }) => code === 'BILLING_CAP');
  expect(`${found?.detail} ${found?.hint}`).toContain('https://support.google.com/code/contact/billing_quota_increase');
  expect(stepAt(applied.report, 'free').outcome).toBe('changed');
});
