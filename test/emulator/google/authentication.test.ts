import { afterAll, expect, it } from 'vitest';
import { startGoogleEmulator } from '../../../src/emulator/google/server.ts';

const services = ['compute', 'pubsub', 'run'].map((name) => `${name}.googleapis.com`);
const emulator = await startGoogleEmulator({
  knobs: { realistic: true },
  seed: {
    projects: [
      { projectId: 'solo-shop', services },
      { projectId: 'my-sandbox', defaultApis: true },
    ],
  },
  tokens: {
    person: { name: 'user:a@example.com', permissions: '*', login: true },
    guest: { name: 'user:b@example.com', permissions: '*', lacks: ['serviceusage.services.use'] },
    developer: { name: 'user:c@example.com', permissions: '*', lacks: ['run.services.setIamPolicy'] },
  },
});
afterAll(() => emulator.close());

const PATHS = {
  compute: '/compute/v1/projects/solo-shop/global/networks',
  logging: '/v2/projects/solo-shop/sinks',
  orgpolicy: '/v2/projects/solo-shop/policies',
  pubsub: '/v1/projects/solo-shop/topics',
};

function headersOf(token: string, api: string) {
  return { authorization: `Bearer ${token}`, 'x-forwarded-host': `${api}.googleapis.com` };
}

it.each([
  ['person', 'pubsub', null, null],
  ['person', 'orgpolicy', null, 'requires a quota project'],
  ['person', 'pubsub', 'my-sandbox', 'SERVICE_DISABLED'],
  ['person', 'logging', 'my-sandbox', null],
  ['person', 'logging', 'solo-shop', 'SERVICE_DISABLED'],
  ['person', 'compute', 'my-sandbox', null],
  ['guest', 'logging', 'my-sandbox', 'USER_PROJECT_DENIED'],
] as const)('%s calls %s with the quota project %s, and the refusal is: %s', async (token, api, quota, refusal) => {
  const headers = { ...headersOf(token, api), ...(quota && { 'x-goog-user-project': quota }) };
  const answer = await fetch(emulator.url + PATHS[api], { headers });
  expect([answer.status, await answer.text()]).toEqual([refusal ? 403 : 200, expect.stringContaining(refusal ?? '')]);
});

it('refuses a service that is open to all from a caller who may not set its policy', async () => {
  const url = `${emulator.url}/v2/projects/solo-shop/locations/europe-west1/services?serviceId=web`;
  const body = JSON.stringify({ invokerIamDisabled: true, template: { containers: [{ image: 'web' }] } });
  const answer = await fetch(url, { method: 'POST', headers: headersOf('developer', 'run'), body });
  expect([answer.status, await answer.text()]).toEqual([403, expect.stringContaining('run.services.setIamPolicy')]);
});
