import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it("names a perimeter's etag in the mask", async () => {
  const cloud = await openProject();
  const name = 'accessPolicies/1001/servicePerimeters/data';
  const kind = 'accesscontextmanager.accessPolicies.servicePerimeters.ensure';
  await applySteps(cloud, [google('it', kind, { name, title: 'Data' })]);
  const { writes } = await applySteps(cloud, [google('it', kind, { name, title: 'All data' })]);
  expect(writes).toMatchObject([{ query: { updateMask: ['title,etag'] }, body: { etag: expect.any(String) } }]);
});

it("is quiet about the case of a perimeter's identities", async () => {
  const status = { ingressPolicies: [{ ingressFrom: { identities: ['user:Ann@Acme.example'] } }] };
  const perimeter = google('perimeter', 'accesscontextmanager.accessPolicies.servicePerimeters.ensure', {
    name: 'accessPolicies/1/servicePerimeters/data',
    title: 'Data',
    status,
  });
  const { cloud } = await openWorkload('pubsub.topics', 'topics/news', {}, [perimeter]);
  expect(JSON.stringify(cloud.state.resources)).toContain('user:ann@acme.example');
});
