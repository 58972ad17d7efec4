import { expect, test } from 'vitest';
import { stepAt } from '../../../support/e2e/cloud.ts';
import { google, grant } from '../../../support/e2e/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/e2e/resources.ts';

const viewer = (member: string) => grant('viewer', { project_id: 'acme-logs', role: 'roles/viewer', member });

test('a pruned grant stays when the grant that replaces it is never sent', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [viewer('user:ada@acme.example')]);
  const account = google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'reader' });
  cloud.write({
    steps: [account, viewer('serviceAccount:{{ steps.account.resource.email }}')],
    defaults: { stack: 'prod' },
  });
  const body = { error: { code: 400, message: 'no' } };
  cloud.emulator.addFault({
    method: 'POST',
    path: `/v1/${PROJECT}/serviceAccounts`,
    action: { kind: 'respond', status: 400, body },
  });

  const { report } = await cloud.converge('--prune');
  expect(stepAt(report, 'account').outcome).toBe('failed');
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual(['user:ada@acme.example']);
  expect(report.steps.find(({ change }) => change === 'delete')?.outcome).toBe('blocked');
});
