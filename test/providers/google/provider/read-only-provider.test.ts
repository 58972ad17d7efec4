import { describe, expect, it } from 'vitest';
import { createGoogleReader, readOnlyClient } from '../../../../src/providers/google/provider/read-only-provider.ts';
import type { ApiCall } from '../../../../src/providers/google/transport/client.ts';
import { survey } from '../inventory/support.ts';
import { targetOf } from '../support/cloud.ts';
import { ok, scripted, TOPIC, topicDeclaration } from '../support/scripted.ts';

const call = (method: ApiCall['method'], path: string): ApiCall => ({
  service: 'crm',
  method,
  path,
  repeatability: 'once',
});

describe('the read-only client', () => {
  it.each([
    call('POST', 'folders'),
    call('POST', 'projects/p:setIamPolicy'),
    call('POST', 'projects/p:move'),
    call('POST', 'projects/p:undelete'),
    call('POST', 'folders?x=:getIamPolicy'),
    call('POST', 'projects/p/services:batchEnable'),
    call('PUT', 'projects/p/billingInfo'),
    call('PATCH', 'folders/1'),
    call('DELETE', 'projects/p:getIamPolicy'),
  ])('refuses $method of $path', async (refused) => {
    const { client, emulator } = await survey();
    expect((await readOnlyClient(client).call(refused)).kind).toBe('unsent');
    expect(emulator.requests).toEqual([]);
  });

  it.each([
    call('GET', 'folders/100'),
    call('POST', 'folders/100:getIamPolicy'),
    {
      ...call('POST', 'projects/acme-web-prod:testIamPermissions'),
      body: { permissions: ['resourcemanager.projects.get'] },
    },
  ])('sends $method of $path', async (allowed) => {
    const { client, emulator } = await survey();
    expect((await readOnlyClient(client).call(allowed)).kind).toBe('ok');
    expect(emulator.requests).toMatchObject([{ method: allowed.method, path: `/v3/${allowed.path}` }]);
  });

  it('has no way to write, and says so', async () => {
    const { reader } = await survey();
    expect(reader()).not.toHaveProperty('write');
    expect(reader().capabilities).toEqual(['inventory', 'resource_lookup']);
    expect(await reader().checkAuthentication()).toMatchObject({ authenticated: true });
  });
});

it.each(['v2/entries:list', 'compute/v1/projects/p/zones/z/instanceGroups/g/listInstances'])(
  'the list %s is a read, although it is a POST',
  async (path) => {
    expect((await readOnlyClient(scripted([ok()]).client).call(call('POST', path))).kind).toBe('ok');
  },
);

it("each of a reader's sessions has its own cache", async () => {
  const { client, calls } = scripted([ok({ name: TOPIC })]);
  const reader = createGoogleReader(client);
  const [first, second] = [reader.openSession(), reader.openSession()];
  for (const session of [first, first, second]) await session.observe(targetOf(topicDeclaration()));
  expect(calls).toHaveLength(2);
});
