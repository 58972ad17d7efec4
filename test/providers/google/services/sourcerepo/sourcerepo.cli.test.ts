import { expect, it } from 'vitest';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensureNamed } from '../support/one-step.ts';

it("sets a new repository's topics after its create", async () => {
  const topic = `${PROJECT}/topics/pushes`;
  const steps = ensureNamed('sourcerepo.repos', `${PROJECT}/repos/a`, {
    pubsubConfigs: { [topic]: { messageFormat: 'JSON' } },
  });
  const { writes } = await applySteps(await openProject(), steps);
  expect(writes[0]?.body).not.toHaveProperty('pubsubConfigs');
  expect(writes[1]?.body).toMatchObject({ repo: { pubsubConfigs: { [topic]: { topic } } } });
});
