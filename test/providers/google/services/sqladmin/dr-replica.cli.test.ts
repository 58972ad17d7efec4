import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, PROJECT } from '../../../../support/cloud/resources.ts';

const MAIN = `${PROJECT}/instances/main`;
const instance = (id: string, fields: object, protect = false) =>
  google(
    id,
    'sqladmin.instances.ensure',
    { name: `${PROJECT}/instances/${id}`, databaseVersion: 'POSTGRES_16', ...fields },
    { protect },
  );
const primary = (fields = {}, protect = false) => instance('main', { region: 'europe-west1', ...fields }, protect);
const replica = (id = 'spare', protect = false) =>
  instance(id, { region: 'europe-west4', masterInstanceName: 'main' }, protect);
const designation = (failoverDrReplicaName = 'spare') =>
  google('dr', 'sqladmin.instances.drReplicas.ensure', {
    project: 'acme-logs',
    instance: 'main',
    failoverDrReplicaName,
  });
const INLINE = { replicationCluster: { failoverDrReplicaName: 'spare' } };

const openStrict = () =>
  openCloudInside({ knobs: { strictWorkloads: true }, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
const designated = ({ state }: Cloud) =>
  Object(state.resources[`//sqladmin/${MAIN}`]?.['replicationCluster']).failoverDrReplicaName;
const designate = (cloud: Cloud, replicationCluster: object | null) =>
  cloud.outOfBand('PATCH', `/v1/${MAIN}`, Object({ replicationCluster }), 'sqladmin');

it('builds a primary with its DR replica in one run, and destroys both in one run', async () => {
  const cloud = await openStrict();
  const { writes } = await applySteps(cloud, [designation(), replica(), primary()]);
  expect(writes.map(({ body }) => Object(body).name ?? body)).toEqual(['main', 'spare', INLINE]);
  expectExit(await cloud.drift('--strict'), 0);
  cloud.resetRequests();
  expectExit(await destroyAll(cloud), 0);
  const sent = cloud.emulator.requests.filter(({ method }) => method !== 'GET');
  expect(sent.map(({ method, path }) => `${method} ${path.replace(/.*\//, '')}`)).toEqual([
    'PATCH main',
    'DELETE spare',
    'DELETE main',
  ]);
  expect(cloud.state.resources).toEqual({});
});

it('moves the designation to a new replica before it prunes the old one, and then prunes the designation', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, [primary(), replica(), designation()]);
  cloud.declare([primary(), replica('other'), designation('acme-logs:other')]);
  cloud.resetRequests();
  await cloud.applied('--prune');
  expect(cloud.emulator.requests.map(({ method }) => method).filter((one) => one !== 'GET')).toEqual([
    'POST',
    'PATCH',
    'DELETE',
  ]);
  expect(designated(cloud)).toBe('acme-logs:other');
  cloud.declare([primary(), replica('other')]);
  await cloud.applied('--prune');
  expect(designated(cloud)).toBeUndefined();
  expectExit(await cloud.drift('--strict'), 0);
});

it('keeps the designation of a primary that destroy keeps, and its replica', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, [primary({}, true), replica(), designation()]);
  cloud.resetRequests();
  await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']).then(({ stdout }) => {
    const digest = JSON.parse(stdout).digest;
    return cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]);
  });
  expect([cloud.writes, designated(cloud)]).toEqual([[], 'acme-logs:spare']);
});

it('reports a designation that changed out of band, with or without a step', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, [primary(), replica()]);
  await designate(cloud, INLINE.replicationCluster);
  expect((await cloud.drift('--strict')).stdout).toContain('replicationCluster.failoverDrReplicaName');
  await designate(cloud, null);
  await applySteps(cloud, [primary(), replica(), designation()]);
  await designate(cloud, null);
  expectExit(await cloud.drift('--strict'), 2);
  await applySteps(cloud, [primary(), replica(), designation()]);
  expect(designated(cloud)).toBe('acme-logs:spare');
});

it.each([
  ['new', []],
  ['existing', [primary()]],
])('blocks a primary (%s) whose own step names a new replica', async (_, applied) => {
  const cloud = await openStrict();
  if (applied.length > 0) await applySteps(cloud, applied);
  cloud.declare([primary(INLINE), replica()]);
  const { plan } = await cloud.plan();
  expect(plan.steps.map(({ change }) => change)).toEqual(['blocked', 'blocked']);
  expect(stepAt(plan, 'main').diagnostics[0]?.hint).toContain('google.sqladmin.instances.drReplicas.ensure');
});

it("names an existing replica in the primary's step, and hands that over to a step without a write", async () => {
  const cloud = await openStrict();
  await applySteps(cloud, [primary(), replica()]);
  await applySteps(cloud, [primary(INLINE), replica()]);
  expect(designated(cloud)).toBe('acme-logs:spare');
  expectExit(await cloud.drift('--strict'), 0);
  cloud.declare([primary(), replica(), designation()]);
  cloud.resetRequests();
  for (const _ of [1, 2]) await cloud.applied('--prune');
  expect(cloud.writes).toEqual([]);
  expectExit(await cloud.drift('--strict'), 0);
  expectExit(await destroyAll(cloud, '--include-found'), 0);
  expect(cloud.state.resources).toEqual({});
});

it('reads and deletes a designation by steps', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, [primary(), replica(), designation()]);
  cloud.declare([google('all', 'sqladmin.instances.drReplicas.list', { parent: MAIN })], { prune: false });
  expect(
    (
      await cloud.run([
        'apply',
        'playbook.yaml',
        '--format',
        'json',
        '--confirm',
        String((await cloud.plan()).plan.digest),
      ])
    ).stdout,
  ).toContain('acme-logs:spare');
  const input = { project: 'acme-logs', instance: 'main' };
  await applySteps(cloud, [google('dr', 'sqladmin.instances.drReplicas.delete', input)], { prune: false });
  expect(designated(cloud)).toBeUndefined();
});

it.each([
  [{ project: 'acme-logs', instance: 'main' }, 'needs "failoverDrReplicaName"'],
  [{ name: `${MAIN}/drReplicas/spare`, failoverDrReplicaName: 'spare' }, 'must end in /drReplicas/failover'],
])('refuses the input %j', async (input, words) => {
  const cloud = await openStrict();
  cloud.declare([google('dr', 'sqladmin.instances.drReplicas.ensure', input)]);
  const ended = await cloud.run(['plan', 'playbook.yaml']);
  expect(ended.stdout + ended.stderr).toContain(words);
});
