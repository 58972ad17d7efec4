import { expect, it } from 'vitest';
import { declareWithTwoPolls, runPlan } from '../providers/google/support/topic.ts';
import { stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../support/cloud/resources.ts';

it('prints one line for a changed image, and the changed lines of a long text', async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/locations/europe-west1/services/web`;
  const fields = (image: string) => ({
    description: `one\n${image}\nthree\n`,
    template: { containers: [{ name: 'app', image, args: ['serve'] }] },
  });
  const service = (image: string) => [google('it', 'run.services.ensure', { name, ...fields(image) })];
  await applySteps(cloud, service('a'));
  declareWithTwoPolls(cloud, service('b'));
  const planned = await runPlan(cloud);
  expect(Object.keys(stepAt((await cloud.plan()).plan, 'it').diff)).toEqual(['description', 'template']);
  await fetch(`${cloud.emulator.url}/v2/${name}`, {
    method: 'PATCH',
    headers: { authorization: 'Bearer pipeline', 'x-forwarded-host': 'run.googleapis.com' },
    body: JSON.stringify(fields('b')),
  });
  for (const { stdout } of [planned, await cloud.drift()]) {
    expect(stdout).toMatch(/description:\n +- 2 \| a\n +\+ 2 \| b\n +template.containers\[app\].image: a → b\n/);
    expect(stdout).not.toMatch(/serve|three/);
  }
});
