import { expect, it } from 'vitest';
import { expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { confirmed } from '../../../../support/cloud/ownership.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensure } from '../support/one-step.ts';

it("names a tag binding's project by its number", async () => {
  const cloud = await openProject();
  const input = { parent: `//cloudresourcemanager.googleapis.com/${PROJECT}`, tagValue: 'tagValues/1' };
  await applySteps(cloud, ensure('cloudresourcemanager.tagBindings', input));
  const sent = JSON.stringify(cloud.emulator.requests.filter(({ path }) => path.includes('tagBindings')));
  expect(sent).toMatch(/projects\/\d+/);
  expect(sent).not.toContain('acme-logs');
});

it('does not say that contents have no step when their name comes from another step', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [
    ...ensure('cloudresourcemanager.tagKeys', { parent: PROJECT, shortName: 'env' }),
    google('prod', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.it.resource.name }}',
      shortName: 'prod',
    }),
  ]);
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  expect(stdout).toContain('2 to delete');
  expect(stdout).not.toContain('CONTENTS_GO');
});

it.each([
  [true, 0],
  [false, 3],
])('with protect: %s on a tag binding, destroy deletes %i resources and can be repeated', async (protect, deletes) => {
  const cloud = await openProject();
  const bound = {
    parent: `//cloudresourcemanager.googleapis.com/${PROJECT}`,
    tagValue: '{{ steps.prod.resource.name }}',
  };
  await applySteps(cloud, [
    ...ensure('cloudresourcemanager.tagKeys', { parent: PROJECT, shortName: 'env' }),
    google('prod', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.it.resource.name }}',
      shortName: 'prod',
    }),
    google('bound', 'cloudresourcemanager.tagBindings.ensure', bound, { protect }),
  ]);
  const { summary, digest } = await cloud.json('destroy', 'playbook.yaml');
  expect(summary.delete).toBe(deletes);
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), protect ? 2 : 0);
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), protect ? 2 : 0);
});

it('says how to find the bindings of a tag value, which no read shows', async () => {
  const key = google(
    'key',
    'cloudresourcemanager.tagKeys.ensure',
    { parent: ORG, shortName: 'tier' },
    { protect: false },
  );
  const value = google(
    'outer',
    'cloudresourcemanager.tagValues.ensure',
    {
      parent: '{{ steps.key.resource.name }}',
      shortName: 'a',
    },
    { protect: false },
  );
  const cloud = await openProject();
  await applySteps(cloud, [key, value]);
  const tagValue = /tagValues\/\d+/.exec(Object.keys(cloud.state.resources).join())?.[0];
  const headers = {
    authorization: 'Bearer other',
    'x-forwarded-host': 'cloudresourcemanager.googleapis.com',
    'content-type': 'application/json',
  };
  const body = JSON.stringify({ parent: `//cloudresourcemanager.googleapis.com/${ORG}`, tagValue });
  expect((await fetch(`${cloud.emulator.url}/v3/tagBindings`, { method: 'POST', headers, body })).ok).toBe(true);
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(stepAt(done.document, 'outer').diagnostics).toMatchObject([
    { code: 'IN_USE', hint: expect.stringContaining(`tagValueIds:${tagValue}`) },
  ]);
});
