import { describe, expect, test } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { adopt, undeclared } from '../support/reports.ts';

test('a new user without a password gets one from the cloud, so the plan does not warn of that', async () => {
  const steps = only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg');
  const cloud = await openServices(steps, { operationPolls: 0 });
  declareServices(cloud, { ...steps, app: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }] });
  const { change, diagnostics, would_call } = stepAt((await cloud.plan()).plan, 'app');
  expect([change, diagnostics.filter(({ severity }) => severity === 'warning')]).toEqual(['create', []]);
  expect(JSON.stringify(would_call)).toContain('--generate-password');
});

describe("a database user's permissions", () => {
  const database = (name: string) =>
    ['postgresql.database', { cluster_dependency: 'pg', name, owner: 'app' }, { protect: false }] as const;
  const steps: Steps = {
    ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg', 'analyst'),
    owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app', permissions: [] }],
    db: database('shop'),
    other: database('salaries'),
  };
  const standing = copying(() => openServices(steps, { operationPolls: 0 }));

  test('drift shows one that the step does not declare, until the step does', async () => {
    const cloud = await standing();
    expect(await undeclared(cloud)).toEqual([]);
    const { id } = theOne(cloud, 'managed-postgresql cluster');
    await cloud.yc(
      ...`managed-postgresql user update analyst --cluster-id ${id} --permissions shop,salaries`.split(' '),
    );
    expect(await undeclared(cloud)).toMatchObject([{ path: 'undeclared_permissions', actual: ['salaries'] }]);
    await adopt(cloud);
    expect(await undeclared(cloud)).toEqual([]);
    declareServices(cloud, edited(steps, { analyst: { permissions: ['shop', 'salaries'] } }));
    await settled(cloud);
    expect(await undeclared(cloud)).toEqual([]);
  });

  describe('in a list that is new in the step', () => {
    const withList = (permissions?: readonly string[]) => edited(steps, { analyst: { permissions } });
    const sentLists = (cloud: YcCloud) =>
      cloud.fake
        .commands()
        .flatMap(({ argv }) => (argv.includes('--permissions') ? argv[argv.indexOf('--permissions') + 1] : []));
    const staying = async (cloud: YcCloud) =>
      stepAt((await cloud.plan()).plan, 'analyst').diagnostics.filter(({ code }) => code === 'PERMISSION_STAYS');

    test('revoke what the stack once applied, also after further edits, and name the others', async () => {
      const cloud = await standing();
      declareServices(cloud, withList());
      await cloud.applied('--no-prune');
      const { id } = theOne(cloud, 'managed-postgresql cluster');
      await cloud.yc(
        ...`managed-postgresql user update analyst --cluster-id ${id} --permissions shop,salaries`.split(' '),
      );
      declareServices(cloud, edited(withList(), { analyst: { conn_limit: 20 } }));
      await cloud.applied();
      declareServices(cloud, withList([]));
      expect(await staying(cloud)).toMatchObject([{ detail: expect.stringContaining('connect to salaries.') }]);
      cloud.resetRequests();
      await cloud.applied();
      expect(sentLists(cloud)).toEqual(['salaries']);
      expect(await changes(cloud)).toEqual({});
      expect(await staying(cloud)).toEqual([]);
    });

    test('send nothing and name nothing if the list returns as it was', async () => {
      const cloud = await standing();
      declareServices(cloud, withList());
      await cloud.applied('--no-prune');
      declareServices(cloud, steps);
      expect(await changes(cloud)).toEqual({});
      expect(await staying(cloud)).toEqual([]);
    });
  });

  test('the run that replaces a database gives them again', async () => {
    const cloud = await standing();
    expect(await changes(cloud, '--replace', 'db')).toEqual({ db: 'replace', analyst: 'update' });
    expect((await cloud.plan('--replace', 'db', '--target', 'db')).stdout).toContain('database shop: analyst.');
    await settled(cloud, '--replace', 'db');
  });
});
