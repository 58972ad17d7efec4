import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { notesOf } from '../../support/edits.ts';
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

const instance = (fields: object) => ensureNamed('sqladmin.instances', `${PROJECT}/instances/a`, fields);
const rootPasswordIn = (writes: readonly { body?: unknown }[]): string => Object(writes[0]?.body).rootPassword;

it.each([{ databaseVersion: 'MYSQL_8_0' }, {}])(
  'the create of an instance with %j gives root a random password, which nothing keeps',
  async (fields) => {
    const [cloud, other] = [await openProject(), await openProject()];
    const { plan, writes } = await applySteps(cloud, instance(fields));
    const password = rootPasswordIn(writes);
    expect([writes.length, password.length]).toEqual([1, 32]);
    expect(rootPasswordIn((await applySteps(other, instance(fields))).writes)).not.toBe(password);
    expect(notesOf(stepAt(plan, 'it'))).toEqual([expect.stringMatching(/rootPassword: .*random, and kept nowhere/)]);
    const files = readdirSync(cloud.folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
    const kept = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join();
    expect(kept).toContain('sqladmin');
    expect(kept).not.toContain(password);
  },
);

it("root's random password meets the instance's password policy", async () => {
  const passwordValidationPolicy = { enablePasswordPolicy: true, minLength: 40, complexity: 'COMPLEXITY_DEFAULT' };
  const { writes } = await applySteps(await openProject(), instance({ settings: { passwordValidationPolicy } }));
  expect(rootPasswordIn(writes)).toMatch(/^(?=.*[a-z])(?=.*[A-Z])(?=.*\d)(?=.*\W).{40}$/);
});

it.each([
  [{ databaseVersion: 'MYSQL_8_0', rootPassword: "{{ 'correct-horse-9' | secret }}" }, 'correct-horse-9'],
  [{ databaseVersion: 'MYSQL_8_0', masterInstanceName: 'main' }, undefined],
  [{ databaseVersion: 'POSTGRES_16' }, undefined],
])('the create of an instance with %j has the root password %s', async (fields, password) => {
  const { plan, writes } = await applySteps(await openProject(), instance(fields));
  expect([rootPasswordIn(writes), notesOf(stepAt(plan, 'it'))]).toEqual([password, []]);
});

it('an instance that exists keeps its root as it is', async () => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', `/v1/${PROJECT}/instances`, { name: 'a', databaseVersion: 'MYSQL_8_0' }, 'sqladmin');
  const { writes } = await applySteps(cloud, instance({ settings: { userLabels: { team: 'shop' } } }));
  expect([writes.length, rootPasswordIn(writes)]).toEqual([1, undefined]);
});

it('an empty rootPassword is told that it must not be empty', async () => {
  const { plan } = await applySteps(await openProject(), instance({ rootPassword: '' }));
  expect(notesOf(stepAt(plan, 'it'))).toEqual([expect.stringContaining('a rootPassword that is not empty')]);
});

it('the refusal of a user without a password names no engine', async () => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', `/v1/${PROJECT}/instances`, { name: 'a', databaseVersion: 'POSTGRES_17' }, 'sqladmin');
  cloud.declare(ensureNamed('sqladmin.instances.users', `${PROJECT}/instances/a/users/app`, {}));
  const [refusal] = stepAt((await cloud.plan()).plan, 'it').diagnostics;
  expect(refusal).toMatchObject({ code: 'MISSING_KEY', detail: expect.not.stringContaining('MySQL') });
});
