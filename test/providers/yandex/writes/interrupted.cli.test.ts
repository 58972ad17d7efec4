import { describe, expect, test } from 'vitest';
import type { ServiceKnobs } from '../../../../src/emulator/yc/options.ts';
import type { Operation } from '../../../../src/emulator/yc/world/state.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { outcomes, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  CLOUD_ID,
  census,
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  intercepted,
  only,
  openServices,
  openYcWithKnobs,
  SUBNET,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const CLUSTER = { ...only(EVERYTHING, 'net', 'pg'), sub: ['vpc.subnet', SUBNET] } as const;
const DATABASE = {
  ...CLUSTER,
  ...only(EVERYTHING, 'db'),
  owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }],
} as const;

describe('a long operation', () => {
  test('is in the log before the first poll, and the next run waits for it', async () => {
    const cloud = await openYcWithKnobs({ operationPolls: 12 });
    const [kind = '', input = {}] = EVERYTHING['pg'] ?? [];
    declareServices(cloud, { ...DATABASE, pg: [kind, input, { poll: { max_attempts: 2 } }] });
    const first = await cloud.converge();
    expect([first.code, outcomes(first)]).toMatchObject([7, { pg: 'pending', owner: 'blocked' }]);
    expect((await cloud.recover('--credential', 'sandbox')).document.unresolved[0]?.hint).toContain('still running');
    declareServices(cloud, DATABASE);
    await settled(cloud);
    expect(writesOf(cloud).filter((words) => words.endsWith('cluster create'))).toHaveLength(1);
  });

  test('that has failed is settled by the next plan', async () => {
    const cloud = await openYcWithKnobs({ services: { failingOperation: 'managed-postgresql database create' } });
    declareServices(cloud, DATABASE);
    expect(outcomes(await cloud.converge())).toMatchObject({ db: 'uncertain' });
    cloud.fake.setKnobs({ services: {} });
    await settled(cloud);
  });

  test('never overlaps another one of its cluster', async () => {
    const user = (name: string) => ['postgresql.user', { cluster_dependency: 'pg', name }] as const;
    const cloud = await openServices({ ...DATABASE, one: user('one'), two: user('two') }, { operationPolls: 4 });
    declareServices(cloud, { ...edited(DATABASE, { pg: { disk_size_gib: 20 } }), three: user('three') });
    await cloud.applied('--prune');
    expect(cloud.fake.commands().filter(({ exitCode }) => exitCode !== 0)).toEqual([]);
  });
});

describe('a user whose create lost its answer', () => {
  const BEFORE = { ...CLUSTER, ...only(EVERYTHING, 'kms', 'secret', 'password') };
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

test('a static key whose secret was lost is deleted, and another takes its place', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, only(EVERYTHING, 'account', 'kms', 'secret', 'key'));
  cloud.fake.addFaults({ match: 'iam access-key create', nth: 1, action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  await settled(cloud);
  const [key, ...more] = theOne(cloud, 'iam service-account').parts['keys'] ?? [];
  expect(more).toEqual([]);
  expect(JSON.stringify(theOne(cloud, 'lockbox secret').parts['versions'])).toContain(key?.['key_id']);
});

test.each(['before', 'after'] as const)(
  'a grant and a record set that fail %s they take effect need no person',
  async (when) => {
    const cloud = await openYcWithKnobs();
    declareServices(cloud, only(EVERYTHING, 'net', 'account', 'editor', 'zone', 'web'));
    for (const match of ['resource-manager folder add-access-binding', 'dns zone add-records'])
      cloud.fake.addFaults({ match, nth: 1, action: { kind: 'exit', when } });
    expect(outcomes(await cloud.converge())).toMatchObject({ editor: 'uncertain' });
    await cloud.converge();
    await settled(cloud);
    expectExit(await destroy(cloud), 0);
    expect(census(cloud)).toEqual({});
  },
);

test('a grant that appears after the destroy that followed its lost create is deleted by the next one', async () => {
  const cloud = await openYcWithKnobs();
  const grant = { role: 'viewer', subject: 'userAccount:ajesomebodyelse00001' };
  declareServices(cloud, { viewer: ['iam.grant', { ...grant, cloud_id: CLOUD_ID }] });
  cloud.fake.addFaults({
    match: 'resource-manager cloud add-access-binding',
    nth: 1,
    action: { kind: 'exit', when: 'before' },
  });
  expectExit(await cloud.converge(), 7);
  await destroy(cloud);
  expect(cloud.rows.filter(({ type }) => type === 'provider.outcome')).toMatchObject([{ status: 'uncertain' }]);
  cloud.fake.change(({ grants }) => Object.assign(grants, { [CLOUD_ID]: [grant] }));
  await destroy(cloud, '--include-found');
  expect(writesOf(cloud).at(-1)).toBe('resource-manager cloud remove-access-binding');
});

test('a cluster that outlives the successful operation of its delete stays owned, and the next destroy deletes it', async () => {
  const cloud = await openServices(CLUSTER);
  const hollow = intercepted(cloud, (run) => async (command, ...rest) => {
    const { services } = cloud.fake.state();
    const result = await run(command, ...rest);
    if (command.join(' ').includes('cluster delete')) cloud.fake.change((state) => Object.assign(state, { services }));
    return result;
  });
  expectExit(await destroy(hollow), 7);
  expectExit(await destroy(cloud), 0);
  expect(writesOf(cloud).filter((words) => words.includes('cluster delete'))).toHaveLength(2);
  expect(census(cloud)).toEqual({});
});

test('a destroy whose steps are blocked at run time does not exit with 0', async () => {
  const cloud = await openServices(only(EVERYTHING, 'net', 'zone', 'web'));
  cloud.fake.addFaults({ match: 'dns zone delete-records', action: { kind: 'fail', failure: 'unknown_flag' } });
  const { code, stdout } = await destroy(cloud);
  expect(outcomes({ report: JSON.parse(stdout) })).toMatchObject({ zone: 'blocked', net: 'blocked' });
  expect(code).toBe(6);
});
