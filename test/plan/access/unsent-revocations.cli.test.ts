import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';

const account = google('robot', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'joiner' });
const dataset = (...readers: string[]) =>
  google('sales', 'bigquery.datasets.ensure', {
    name: `${PROJECT}/datasets/sales`,
    access: [
      { role: 'OWNER', specialGroup: 'projectOwners' },
      ...readers.map((userByEmail) => ({ role: 'READER', userByEmail })),
    ],
  });

it.each([
  ['blocked', 'POST', '/serviceAccounts'],
  ['failed', 'PATCH', '/datasets/sales'],
])('a %s update of a list names the leaver, and how to revoke without the joiner', async (outcome, method, path) => {
  const cloud = await openProject();
  await applySteps(cloud, [dataset('leaver@acme.example')]);
  cloud.write({ steps: [account, dataset('joiner@acme-logs.iam.gserviceaccount.com')], defaults: { stack: 'prod' } });
  cloud.emulator.addFault({
    method,
    path,
    times: 1,
    action: { kind: 'respond', status: 400, body: { error: { code: 400, message: 'Refused.' } } },
  });
  const step = stepAt((await cloud.converge()).report, 'sales');
  expect(step.outcome).toBe(outcome);
  expect(step.diagnostics.at(-1)).toMatchObject({
    detail: expect.stringMatching(/leaver@.* stays/),
    hint: expect.stringMatching(/take the new entries out.*--target sales/),
  });
  cloud.write({ steps: [account, dataset()], defaults: { stack: 'prod' } });
  await cloud.applied('--target', 'sales');
  expect(JSON.stringify(await cloud.outOfBand('GET', `/bigquery/v2/${PROJECT}/datasets/sales`))).not.toContain(
    'leaver',
  );
});
