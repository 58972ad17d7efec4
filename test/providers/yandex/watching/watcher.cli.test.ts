import { expect, test } from 'vitest';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { openServices, theOne } from '../../../support/yandex-services/steps.ts';
import { IN_FOLDER, WATCHED } from '../support/services.ts';

const byHand = (cloud: YcCloud, line: string) => cloud.yc(...line.split(' '), '--async');

test("--who names the author of a service's resource, and of a part by its parent's operations", async () => {
  const cloud = await openServices(WATCHED, { operationPolls: 0 });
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
  const cloud = await openServices(WATCHED, { operationPolls: 0 });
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
  const { playbook, steps } = await cloud.json(`import --no-short ${IN_FOLDER} --unmanaged`);
  cloud.writeText('found.yaml', playbook);
  expect(steps).toBe(2);
  expect((await cloud.json('plan playbook.yaml found.yaml')).summary).toMatchObject({ create: 0, blocked: 0 });
});
