import { describe, expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { outcomes } from '../../../support/cloud/yandex.ts';
import {
  CLOUD_ID,
  census,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  intercepted,
  only,
  openServices,
  openYcWithKnobs,
  settled,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { WITH_CLUSTER } from '../support/services.ts';

const DATABASE = {
  ...WITH_CLUSTER,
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
  const cloud = await openServices(WITH_CLUSTER);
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
