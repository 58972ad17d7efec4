import { describe, expect, test } from 'vitest';
import type { ServiceKnobs } from '../../../../src/emulator/yc/options.ts';
import type { Operation } from '../../../../src/emulator/yc/world/state.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  settled,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { WITH_CLUSTER } from '../support/services.ts';

describe('a user whose create lost its answer', () => {
  const BEFORE = { ...WITH_CLUSTER, ...only(EVERYTHING, 'kms', 'secret', 'password') };
  const CREATE = 'managed-postgresql user create';
  const prepared = copying(() => openServices(BEFORE));

  async function lost(when: 'before' | 'after', services: ServiceKnobs = {}, operationPolls = 0): Promise<YcCloud> {
    const cloud = await prepared();
    declareServices(cloud, { ...BEFORE, ...only(EVERYTHING, 'owner') });
    cloud.fake.setKnobs({ services, operationPolls });
    cloud.fake.addFaults({ match: CREATE, action: { kind: 'exit', when } });
    expectExit(await cloud.converge(), 7);
    cloud.fake.clearFaults();
    cloud.fake.clearCommands();
    return cloud;
  }

  /** Without the one that comes with the cluster. */
  const users = (cloud: YcCloud) => (census(cloud)['managed-postgresql cluster: user'] ?? 0) - 1;
  const rollBack = (cloud: YcCloud) => cloud.recover('--credential', 'sandbox', '--rollback');
  const inAnHour = () => new Date(Date.now() + 3_600_000).toISOString();

  test.each(['text', 'object'] as const)('is proven by its operation and whoami as %s', async (whoami) => {
    const cloud = await lost('after', { whoami });
    expect((await rollBack(cloud)).document.rolled_back).toMatchObject([{ address: 'owner' }]);
    expect(users(cloud)).toBe(0);
  });

  test('is awaited while its operation runs', async () => {
    const cloud = await lost('after', {}, 12);
    expect((await cloud.recover('--credential', 'sandbox')).document.unresolved[0]?.hint).toContain('still running');
    await settled(cloud);
    expect(writesOf(cloud)).toEqual([]);
  });

  test('is deleted by a destroy that follows at once', async () => {
    const cloud = await lost('after');
    await destroy(cloud);
    expect(writesOf(cloud)).toContain('managed-postgresql user delete app');
  });

  test.each<[string, ServiceKnobs, Partial<Operation>]>([
    ['another account has created it', {}, { createdBy: 'ajesomebodyelse00001' }],
    ['it was created an hour later', {}, { createdAt: inAnHour() }],
    ['the list lacks its operation', { omitsPartOperations: true }, {}],
    ['yc has no whoami', { unknownCommand: 'iam whoami' }, {}],
    ['the operations cannot be listed', { unknownCommand: 'managed-postgresql cluster list-operations' }, {}],
  ])('counts as found, and gets its password, if %s', async (_, services, differences) => {
    const cloud = await lost('after', services);
    cloud.fake.change(({ operations }) => {
      for (const one of Object.values(operations)) if (one.description === CREATE) Object.assign(one, differences);
    });
    expect((await rollBack(cloud)).document.rolled_back).toEqual([]);
    expect(cloud.rows.at(-1)).toMatchObject({ provider_fact: { resource_type: 'postgresql_user', origin: 'found' } });
    await cloud.applied();
    expect(writesOf(cloud)).toEqual(['managed-postgresql user update app']);
  });

  test('is not created again on its absence alone', async () => {
    const cloud = await lost('before', { unknownCommand: 'managed-postgresql cluster list-operations' });
    expect(await changes(cloud)).toEqual({ owner: 'blocked' });
    cloud.fake.setKnobs({ services: {} });
    // Only an operation on another user shows that the cluster lists them.
    expect(await changes(cloud)).toEqual({ owner: 'blocked' });
    await cloud.yc(...'managed-postgresql user create other --cluster-name pg --generate-password'.split(' '));
    expect(await changes(cloud)).toEqual({ owner: 'create' });
  });
});

test('a password that an interrupted update has set is no open edit, although somebody edits the user', async () => {
  const steps = { ...WITH_CLUSTER, ...only(EVERYTHING, 'kms', 'secret', 'password', 'owner') };
  const cloud = await openServices(steps);
  declareServices(cloud, edited(steps, { owner: { revision: 2 } }));
  cloud.fake.setKnobs({ operationPolls: 1 });
  cloud.fake.addFaults({ match: 'operation get', times: 100, action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  await cloud.yc(...'managed-postgresql user update app --cluster-name pg --conn-limit 25'.split(' '));
  expectExit(await cloud.converge(), 0);
  await settled(cloud);
});
