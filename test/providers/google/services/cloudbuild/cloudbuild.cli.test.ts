import { expect, it } from 'vitest';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensure } from '../support/one-step.ts';

it('creates a Cloud Build trigger under the last part of its name', async () => {
  const parent = `${PROJECT}/locations/global`;
  const steps = ensure('cloudbuild.triggers', { name: `${parent}/triggers/deploy`, filename: 'build.yaml' });
  const { writes } = await applySteps(await openProject(), steps);
  expect(writes.map(({ path, body }) => [path, body])).toEqual([
    [`/v1/${parent}/triggers`, { name: 'deploy', filename: 'build.yaml' }],
  ]);
});
