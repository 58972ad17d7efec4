import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { ensureNamed } from '../support/one-step.ts';

const HERE = 'locations/us-east1';
const REGION = `${PROJECT}/locations/europe-west1`;

it("warns of Airflow's tasks for fewer workers, but not for more or for another size", async () => {
  const sized = (size: string, maxCount: number) => ({
    config: { environmentSize: `ENVIRONMENT_SIZE_${size}`, workloadsConfig: { worker: { maxCount } } },
  });
  const { plan } = await openWorkload('composer.environments', `${HERE}/environments/main`, sized('SMALL', 3));
  expect((await plan(sized('SMALL', 2))).dangers).toEqual(['stopped-workload']);
  expect((await plan(sized('MEDIUM', 4))).dangers ?? []).toEqual([]);
});

it('installs a Composer package that names no version', async () => {
  const cloud = await openProject();
  const steps = (pypiPackages: Record<string, string>) => [
    google('flows', 'composer.environments.ensure', {
      name: `${REGION}/environments/flows`,
      config: { softwareConfig: { pypiPackages } },
    }),
  ];
  await applySteps(cloud, steps({ numpy: '>=2' }));
  const { writes } = await applySteps(cloud, steps({ numpy: '>=2', pandas: '' }));
  expect(writes).toMatchObject([{ body: { config: { softwareConfig: { pypiPackages: { pandas: '' } } } } }]);
});

it("installs a new environment's packages after its create", async () => {
  const config = { softwareConfig: { pypiPackages: { numpy: '>=2' } } };
  const steps = ensureNamed('composer.environments', `${REGION}/environments/a`, { config });
  const { writes, plan } = await applySteps(await openProject(), steps);
  expect(writes[0]?.body).not.toHaveProperty('config.softwareConfig.pypiPackages');
  expect(writes[1]).toMatchObject({ body: { config }, query: { updateMask: ['config.softwareConfig.pypiPackages'] } });
  expect(stepAt(plan, 'it').would_call).toMatchObject([{}, { url: expect.stringContaining('pypiPackages') }]);
});
