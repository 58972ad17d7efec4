// A write loses its answer, and a colleague then makes something of the same name.
import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { copyOf, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  census,
  declareServices,
  EVERYTHING,
  only,
  openServices,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const CLUSTER = {
  ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'),
  owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }],
} as const;
let withDatabase: Promise<YcCloud> | undefined;

async function asColleague(cloud: YcCloud, ...words: readonly string[]): Promise<void> {
  cloud.fake.clearFaults();
  await cloud.yc(...words, '--async');
  cloud.fake.change(({ operations }) => {
    Object.assign(Object.values(operations).at(-1) ?? {}, { createdBy: 'ajesomebodyelse00001' });
  });
  cloud.fake.clearCommands();
}

test.each([
  ['its answer', 'managed-postgresql database delete'],
  ['the end of its operation', 'operation get'],
])("a delete that missed %s is not sent again for a colleague's new database", async (_, match) => {
  withDatabase ??= openServices({ ...CLUSTER, ...only(EVERYTHING, 'db') }, { operationPolls: 0 });
  const cloud = copyOf(await withDatabase);
  declareServices(cloud, CLUSTER);
  const { digest } = (await cloud.plan('--prune')).plan;
  const prune = () => cloud.run(['apply', 'playbook.yaml', '--prune', '--confirm', digest ?? '']);
  cloud.fake.addFaults({ match, action: { kind: 'exit', when: 'after' } });
  expectExit(await prune(), 7);
  const { id } = theOne(cloud, 'managed-postgresql cluster');
  await asColleague(cloud, 'managed-postgresql', 'database', 'create', 'shop', '--cluster-id', id, '--owner', 'app');

  expect((await cloud.plan('--prune')).stdout).toContain('NAMESAKE');
  expectExit(await prune(), 0);
  expect(writesOf(cloud)).toEqual([]);
  expect((await cloud.run(['log', 'owned', '-v'])).stdout).not.toContain('postgresql_database');
});

test.each([
  ['before', 'a colleague', 1],
  ['after', 'a colleague', 1],
  ['after', 'nobody', 0],
] as const)(
  'a grant whose write failed %s it arrived, and that %s adds, leaves %d after a rollback',
  async (when, who, left) => {
    const secret = only(EVERYTHING, 'kms', 'secret');
    const cloud = await openServices(secret);
    const [role, subject] = ['viewer', 'userAccount:ajeann00000000000001'];
    declareServices(cloud, { ...secret, viewer: ['iam.grant', { role, subject, lockbox_dependency: 'secret' }] });
    cloud.fake.addFaults({ match: 'lockbox secret add-access-binding', action: { kind: 'exit', when } });
    expectExit(await cloud.converge(), 7);
    const { id } = theOne(cloud, 'lockbox secret');
    const binding = ['--id', id, '--role', role, '--subject', subject];
    if (who === 'a colleague') await asColleague(cloud, 'lockbox', 'secret', 'add-access-binding', ...binding);

    expectExit(await cloud.recover('--credential', 'sandbox', '--rollback'), 0);
    expect(census(cloud)['grants'] ?? 0).toBe(left);
  },
);

test("a database in a colleague's new cluster of the same name counts as found", async () => {
  const steps = { ...CLUSTER, ...only(EVERYTHING, 'db') };
  withDatabase ??= openServices(steps, { operationPolls: 0 });
  const cloud = copyOf(await withDatabase);
  cloud.fake.change(({ services }) => {
    const [old] = Object.values(services['managed-postgresql cluster'] ?? {});
    const id = 'c9qsomebodyelses0001';
    if (old) services['managed-postgresql cluster'] = { [id]: { ...old, id, row: { ...old.row, id, labels: {} } } };
  });
  await cloud.applied();
  const { steps: planned } = await cloud.json('destroy', 'playbook.yaml');
  expect(planned).toContainEqual(expect.objectContaining({ address: 'db', held: expect.stringMatching(/^found/) }));
});
