import { describe, expect, it } from 'vitest';
import { testPermissions } from '../../../../src/providers/google/preflight/test-permissions.ts';
import { connect } from './support/connection.ts';

const PROJECT = 'projects/acme-web';

describe('testPermissions', () => {
  it('asks for 100 permissions a call', async () => {
    const { emulator, client } = await connect();
    const permissions = Array.from({ length: 201 }, (_, index) => `pubsub.topics.verb${index}`);
    const held = await testPermissions(client, PROJECT, [...permissions, ...permissions]);
    expect([...held.values()]).toEqual(Array(201).fill(true));
    expect(emulator.requests).toHaveLength(3);
  });

  it.each([
    ['names', 'resourcemanager.folders.create'],
    ['does not name', 'pubsub.*'],
  ])('answers the others when Google %s an invalid permission', async (_, invalid) => {
    const { client } = await connect();
    const held = await testPermissions(client, PROJECT, ['dns.changes.create', invalid, 'run.services.create']);
    expect(Object.fromEntries(held)).toEqual({
      'dns.changes.create': true,
      [invalid]: expect.objectContaining({ code: 'REQUEST_REFUSED' }),
      'run.services.create': true,
    });
  });
});
