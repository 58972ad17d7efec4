import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensureNamed } from '../support/one-step.ts';

const DATABASE = `${PROJECT}/instances/main/databases/orders`;

it('runs only the statements that were appended to a Spanner schema', async () => {
  const cloud = await openProject();
  const instance = `${PROJECT}/instances/main`;
  const steps = (...extraStatements: string[]) => [
    google('main', 'spanner.instances.ensure', { name: instance, nodeCount: 1 }),
    google('shop', 'spanner.instances.databases.ensure', { name: `${instance}/databases/shop`, extraStatements }),
  ];
  const [create, alter] = ['CREATE TABLE t (a INT64) PRIMARY KEY (a)', 'ALTER TABLE t ADD COLUMN b BOOL'];
  await applySteps(cloud, steps(create));
  const { writes } = await applySteps(cloud, steps(create, alter));
  expect(writes).toMatchObject([
    { method: 'PATCH', path: `/v1/${instance}/databases/shop/ddl`, body: { statements: [alter] } },
  ]);
});

it("runs a PostgreSQL database's statements after its create, and again if they were refused", async () => {
  const cloud = await openProject();
  const statements = ['CREATE TABLE t (id bigint PRIMARY KEY)'];
  const steps = ensureNamed('spanner.instances.databases', DATABASE, {
    databaseDialect: 'POSTGRESQL',
    extraStatements: statements,
  });
  cloud.declare(steps);
  cloud.emulator.addFault({ path: '/ddl', nth: 1, action: { kind: 'respond', status: 400 } });
  expect((await cloud.converge()).code).toBe(7);
  expect(cloud.emulator.requests.flatMap(({ body }) => body ?? [])).toEqual([
    { databaseDialect: 'POSTGRESQL', createStatement: 'CREATE DATABASE "orders"' },
    { statements },
  ]);
  expect((await applySteps(cloud, steps)).writes.map(({ body }) => body)).toEqual([{ statements }]);
});
