import { describe, expect, it } from 'vitest';
import { allServicesAt } from '../../../../src/core/steps/services.ts';
import { type GoogleEmulatorOptions, startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { collectionsIn, permissionFor } from '../../../../src/providers/google/preflight/permission-names.ts';
import { smallestRoles } from '../../../../src/providers/google/preflight/roles.ts';
import { checkSetup } from '../../../../src/providers/google/preflight/setup.ts';
import { testPermissions } from '../../../../src/providers/google/preflight/test-permissions.ts';
import { tableOf } from '../../../../src/providers/google/tables/tables.ts';
import { fixedToken } from '../../../../src/providers/google/transport/auth.ts';
import { createGoogleClient } from '../../../../src/providers/google/transport/http-client.ts';
import { closeAfterwards } from '../../../support/opened.ts';

const PROJECT = 'projects/acme-web';

async function connect(options: GoogleEmulatorOptions = {}) {
  const projects = [
    { projectId: 'acme-web', services: ['cloudresourcemanager.googleapis.com', 'serviceusage.googleapis.com'] },
  ];
  const emulator = closeAfterwards(await startGoogleEmulator({ seed: { projects }, ...options }));
  const credential = fixedToken('anywhere', 'a token', 'the-token');
  const settings = { endpoints: allServicesAt(emulator.url), credential, quotaProject: null, userAgent: 'test' };
  return { emulator, client: closeAfterwards(createGoogleClient(settings)) };
}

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

it("doctor's setup names the role of a missing permission, and the quota project's disabled APIs", async () => {
  const me = { name: 'user:me@acme.example', permissions: '*', lacks: ['serviceusage.services.enable'] } as const;
  const { client } = await connect({ tokens: { 'the-token': me } });
  expect(await checkSetup(client, { quotaProject: 'acme-web' }, PROJECT)).toMatchObject({
    disabled: { hint: 'gcloud services enable cloudbilling.googleapis.com --project=acme-web' },
    permissions: {
      unanswered: null,
      missing: { hint: expect.stringContaining('roles/serviceusage.serviceUsageAdmin') },
    },
  });
});

it.each([
  ['pubsub', 'projects/*/topics/*', 'delete', 'pubsub.topics.delete'],
  ['sqladmin', 'projects/*/instances/*/databases/*', 'create', 'cloudsql.databases.create'],
  ['compute', 'projects/*/global/addresses/*', 'create', 'compute.globalAddresses.create'],
  ['compute', 'projects/*/regions/*/addresses/*', 'create', 'compute.addresses.create'],
  ['compute', 'projects/*/regions/*/backendServices/*', 'update', 'compute.regionBackendServices.update'],
  ['container', 'projects/*/locations/*/clusters/*/nodePools/*', 'create', 'container.clusters.update'],
  ['cloudbuild', 'projects/*/locations/*/workerPools/*', 'create', 'cloudbuild.workerpools.create'],
  ['iam', 'projects/*/serviceAccounts/*/keys/*', 'create', 'iam.serviceAccountKeys.create'],
  ['spanner', 'projects/*/instances/*/databases/*', 'delete', 'spanner.databases.drop'],
  ['storage', 'b/*', 'setIamPolicy', 'storage.buckets.setIamPolicy'],
  ['pubsub', 'projects/*/topics/*', 'get', undefined],
  ['pubsub', 'projects/*/inventions/*', 'create', undefined],
])('the permission for %s %s %s is %s', (service, pattern, verb, permission) => {
  expect(permissionFor(service, collectionsIn(pattern), verb)).toBe(permission);
});

it.each([
  ['pubsub.topics.create pubsub.topics.setIamPolicy', 'pubsub.admin'],
  ['pubsub.topics.create resourcemanager.projects.undelete', 'pubsub.editor resourcemanager.projectDeleter'],
  ['run.services.create iam.serviceAccounts.actAs', 'run.developer iam.serviceAccountUser'],
  ['compute.subnetworks.create compute.networks.updatePolicy', 'compute.networkAdmin'],
  ['datamigration.connectionprofiles.create', 'datamigration.editor'],
  ['datamigration.connectionprofiles.setIamPolicy', 'datamigration.admin'],
])('the smallest roles for %s are %s', (permissions, roles) => {
  expect(smallestRoles(permissions.split(' '))).toEqual(roles.split(' ').map((role) => `roles/${role}`));
});

it('the tables have validateOnly in a query or a body, but not where it has a side effect', () => {
  const slotOf = (service: string, version: string, pattern: string) =>
    (tableOf(service, version).collections[pattern] ?? expect.unreachable()).create?.validates;
  expect(slotOf('run', 'v2', 'projects/*/locations/*/services/*')).toBe('?validateOnly');
  expect(slotOf('spanner', 'v1', 'projects/*/instanceConfigs/*')).toBe('validateOnly');
  expect(slotOf('datastream', 'v1', 'projects/*/locations/*/privateConnections/*')).toBeUndefined();
  expect(slotOf('pubsub', 'v1', 'projects/*/topics/*')).toBeUndefined();
});
