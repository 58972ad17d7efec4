import { expect, it } from 'vitest';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openStrictProject } from '../../../../support/cloud/workloads.ts';
import { ensure } from '../support/one-step.ts';

it('creates a Cloud Build trigger under the last part of its name', async () => {
  const parent = `${PROJECT}/locations/global`;
  const steps = ensure('cloudbuild.triggers', { name: `${parent}/triggers/deploy`, filename: 'build.yaml' });
  const { writes } = await applySteps(await openProject(), steps);
  expect(writes.map(({ path, body }) => [path, body])).toEqual([
    [`/v1/${parent}/triggers`, { name: 'deploy', filename: 'build.yaml' }],
  ]);
});

const EMAIL = 'builder@acme-logs.iam.gserviceaccount.com';

it.each([EMAIL, `${PROJECT}/serviceAccounts/${EMAIL}`])(
  "sends the full name of a trigger's account %s",
  async (serviceAccount) => {
    const name = `${PROJECT}/locations/global/triggers/deploy`;
    const steps = ensure('cloudbuild.triggers', { name, filename: 'build.yaml', serviceAccount });
    const { writes } = await applySteps(await openStrictProject(), steps);
    expect(writes).toMatchObject([{ body: { serviceAccount: `${PROJECT}/serviceAccounts/${EMAIL}` } }]);
  },
);
