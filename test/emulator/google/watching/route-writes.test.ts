import { expect, test } from 'vitest';
import { PEOPLED, startEmulator } from '../support.ts';

const PROJECT = 'projects/acme-web';

test("the writes of the APIs with routes are logged under the project's id, and their reads are not", async () => {
  const cloud = await startEmulator({ seed: PEOPLED, operationPolls: 0 });
  const serviceIds = ['pubsub.googleapis.com'];
  await cloud.get(`/v3/${PROJECT}`);
  await cloud.post(`/v3/${PROJECT}:getIamPolicy`);
  await cloud.post('/v3/projects/555000111222:setIamPolicy', {
    policy: { bindings: [{ role: 'roles/viewer', members: ['user:ann@acme.example'] }] },
  });
  await cloud.post(`/v1/${PROJECT}/services:batchEnable`, { serviceIds });
  const { entries } = JSON.parse((await cloud.post('/v2/entries:list', { resourceNames: [PROJECT] })).text);
  expect([entries[0], entries.at(-1)]).toMatchObject([
    { protoPayload: { methodName: 'SetIamPolicy', resourceName: PROJECT } },
    {
      protoPayload: { methodName: expect.stringContaining('BatchEnableServices'), resourceName: `${PROJECT}/services` },
    },
  ]);
  expect(JSON.stringify(entries)).toContain(serviceIds[0]);
  expect(JSON.stringify(entries)).not.toContain('GetIamPolicy');
});
