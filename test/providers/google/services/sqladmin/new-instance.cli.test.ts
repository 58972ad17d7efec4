import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensureNamed } from '../support/one-step.ts';

it("turns a replica's binary log on after its create", async () => {
  const replica = { masterInstanceName: 'main', settings: { backupConfiguration: { binaryLogEnabled: true } } };
  const { writes, plan } = await applySteps(
    await openProject(),
    ensureNamed('sqladmin.instances', `${PROJECT}/instances/a`, replica),
  );
  expect(writes.map(({ body }) => Object(body).settings.backupConfiguration.binaryLogEnabled)).toEqual([false, true]);
  expect(stepAt(plan, 'it').would_call).toHaveLength(2);
});

it('warns of a new MySQL instance without a password', async () => {
  const cloud = await openProject();
  cloud.declare(ensureNamed('sqladmin.instances', `${PROJECT}/instances/a`, { databaseVersion: 'MYSQL_8_0' }));
  const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'it');
  expect([change, diagnostics.at(-1)?.detail]).toEqual(['create', expect.stringContaining('without a password')]);
});
