import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../support/cloud/yandex.ts';
import {
  census,
  changes,
  declareServices,
  EVERYTHING,
  only,
  openServices,
  openYcWithKnobs,
  theOne,
} from '../../support/yandex-services/steps.ts';

const STEPS = {
  ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'account', 'editor', 'zone', 'web', 'pg', 'db'),
  owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app', conn_limit: 20 }],
} as const;
const IN_FOLDER = `--provider yandex --folder ${FOLDER} --credential sandbox`;

const byHand = (cloud: YcCloud, line: string) => cloud.yc(...line.split(' '), '--async');

test("--who names the author of a service's resource, and of a part by its parent's operations", async () => {
  const cloud = await openServices(STEPS, { operationPolls: 0 });
  const [account, pg] = ['iam service-account', 'managed-postgresql cluster'].map((words) => theOne(cloud, words).id);
  await byHand(cloud, `iam service-account update --id ${account} --description theirs`);
  await byHand(cloud, `managed-postgresql user update app --cluster-id ${pg} --conn-limit 15`);
  await byHand(cloud, `managed-postgresql user create other --cluster-id ${pg} --generate-password`);
  await cloud.yc(...'dns zone add-records --name inside --async --record'.split(' '), 'web 600 A 10.0.0.9');
  await byHand(
    cloud,
    `resource-manager folder remove-access-binding --id ${FOLDER} --role editor --subject serviceAccount:${account}`,
  );
  const { resources } = await cloud.json('drift playbook.yaml --who');
  const methods = resources.flatMap(({ changed_by }: { changed_by?: { method: string }[] }) => changed_by ?? []);
  expect(methods.map(({ method }: { method: string }) => method).sort()).toEqual([
    'dns zone add-records',
    'iam service-account update',
    'managed-postgresql user update',
    'resource-manager folder remove-access-binding',
  ]);
});

test('unmanaged resources of every kind are found and imported, and a service without rights is named', async () => {
  const cloud = await openServices(STEPS, { operationPolls: 0 });
  await byHand(cloud, 'lockbox secret create --name stray');
  await byHand(
    cloud,
    `managed-postgresql database create theirs --cluster-id ${theOne(cloud, 'managed-postgresql cluster').id} --owner app`,
  );
  cloud.fake.addFaults({
    match: 'kms',
    action: { kind: 'fail', failure: { code: 'PermissionDenied', message: 'No' } },
  });
  expect(await cloud.json('orphans playbook.yaml --unmanaged --who')).toMatchObject({
    unmanaged: [
      { kind: 'lockbox_secret', changed_by: [{ method: 'lockbox secret create' }] },
      { kind: 'postgresql_database', changed_by: [{ method: 'managed-postgresql database create' }] },
    ],
    managed: 10,
    not_searched: expect.arrayContaining(['grants', 'KMS keys (PERMISSION_DENIED)']),
  });
  const { playbook, steps } = await cloud.json(`import ${IN_FOLDER} --unmanaged`);
  cloud.writeText('found.yaml', playbook);
  expect(steps).toBe(2);
  expect((await cloud.json('plan playbook.yaml found.yaml')).summary).toMatchObject({ create: 0, blocked: 0 });
});

test('inventory and import say that they are partial, and --kind all has the parts of resources too', async () => {
  const cloud = await openServices(STEPS);
  for (const verb of ['inventory', 'import'])
    expect((await cloud.json(`${verb} ${IN_FOLDER}`)).not_searched).toEqual([expect.stringContaining('all kinds but')]);
  const { resources } = await cloud.json(`inventory ${IN_FOLDER} --kind all`);
  expect(resources.map(({ kind }: { kind: string }) => kind)).toEqual(
    expect.arrayContaining(['dns_zone', 'dns_record_set', 'grant', 'postgresql_user', 'postgresql_database']),
  );
});

test('exec makes the services, and orphans deletes those that left the playbook', async () => {
  const cloud = await openYcWithKnobs();
  const steps = Object.entries(only(STEPS, 'net', 'account', 'editor', 'zone', 'web'));
  declareServices(
    cloud,
    Object.fromEntries(steps.map(([name, [kind, input]]) => [name, [kind, input, { dry_run: false }]])),
  );
  expectExit(await cloud.run(['exec', 'playbook.yaml']), 0);
  expect(await changes(cloud)).toEqual({});
  declareServices(cloud, only(STEPS, 'net'));
  await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml']);
  const { digest } = await cloud.json('plan clean-up.yaml');
  expectExit(await cloud.run(['apply', 'clean-up.yaml', '--confirm', digest]), 0);
  expect(census(cloud)).toEqual({ network: 1 });
});
