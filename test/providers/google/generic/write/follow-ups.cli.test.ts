import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const LOG = '.infra/eventlog.jsonl';
const ensure = (kind: string, name: string, fields: object, tool = {}) => [
  google('it', `${kind}.ensure`, { name: `${PROJECT}/${name}`, ...fields }, tool),
];

/** Leaves the log as a run would that is killed after it has logged the create's intent and this many more rows. */
function cutLog(cloud: Cloud, further: number): void {
  const rows = cloud.readText(LOG).split('\n');
  const intent = rows.findIndex((row) => row.includes('"operation":"create"'));
  cloud.writeText(LOG, `${rows.slice(0, intent + 1 + further).join('\n')}\n`);
}

/** The create has arrived, and the request after it has not. Returns the digest of the killed run. */
async function killBeforeFollowUp(cloud: Cloud, steps: readonly Step[], followUp: object, further: number) {
  cloud.declare(steps);
  cloud.emulator.addFault({ ...followUp, nth: 1, action: { kind: 'respond', status: 400 } });
  const { digest } = (await cloud.plan()).plan;
  expect((await cloud.apply(digest)).code).toBe(7);
  cutLog(cloud, further);
  return String(digest);
}

const statements = ['CREATE TABLE t (id bigint PRIMARY KEY)'];
const DATABASE = ensure('spanner.instances.databases', 'instances/main/databases/orders', {
  databaseDialect: 'POSTGRESQL',
  extraStatements: statements,
});

it.each([
  [0, false],
  [1, false],
  [0, true],
  [1, true],
])("runs a killed create's statements (further rows: %i, recovered first: %s)", async (further, recovers) => {
  const cloud = await openProject();
  await killBeforeFollowUp(cloud, DATABASE, { path: '/ddl' }, further);
  if (recovers) await cloud.run(['recover', '--stack', 'prod']);
  expect((await applySteps(cloud, DATABASE)).writes.map(({ body }) => body)).toEqual([{ statements }]);
});

it('does not end green without the statements when the killed apply is repeated', async () => {
  const cloud = await openProject();
  const digest = await killBeforeFollowUp(cloud, DATABASE, { path: '/ddl' }, 1);
  expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', digest]), 5);
  expect((await applySteps(cloud, DATABASE)).writes.map(({ body }) => body)).toEqual([{ statements }]);
});

it.each([0, 1])('does not repeat statements that a killed run has sent (further rows: %i)', async (further) => {
  const cloud = await openProject();
  await applySteps(cloud, DATABASE);
  cutLog(cloud, further);
  expect((await applySteps(cloud, DATABASE)).writes).toEqual([]);
});

it.each([3, 4, 7])('runs the statements once if runs stop waiting for operations of %i polls', async (polls) => {
  const cloud = await openProject(polls);
  cloud.write({ steps: DATABASE, defaults: { stack: 'prod', poll: { interval_ms: 1, max_attempts: 1 } } });
  const convergeSteps = async () => {
    const { digest } = (await cloud.plan()).plan;
    return (await cloud.run(['apply', 'playbook.yaml', '--confirm', String(digest)])).code;
  };
  expect(await convergeSteps()).not.toBe(0);
  let code = null;
  for (let runs = 0; runs < 12 && code !== 0; runs += 1) code = await convergeSteps();
  expect([code, cloud.writes.filter((write) => write.endsWith('/ddl')).length]).toEqual([0, 1]);
});

const replica = { masterInstanceName: 'main', settings: { backupConfiguration: { binaryLogEnabled: true } } };
const pubsubConfigs = { [`${PROJECT}/topics/pushes`]: { messageFormat: 'JSON' } };

it.each([
  ['compute.forwardingRules', 'global/forwardingRules/a', { target: 'all-apis', labels: { a: 'b' } }, 'setLabels'],
  ['sqladmin.instances', 'instances/a', replica, null],
  ['sourcerepo.repos', 'repos/a', { pubsubConfigs }, null],
])('plans the update that a killed create of %s has left out', async (kind, name, fields, path) => {
  const [cloud, steps] = [await openProject(), ensure(kind, name, fields)];
  await killBeforeFollowUp(cloud, steps, path === null ? { method: 'PATCH' } : { path }, 0);
  const { plan, writes } = await applySteps(cloud, steps);
  expect([stepAt(plan, 'it').change, writes.length]).toEqual(['update', 1]);
});

const CLUSTER = 'locations/europe-west1/clusters/a';
const POOL = `${PROJECT}/${CLUSTER}/nodePools/default-pool`;
const options = { removeDefaultNodePool: true };
const BARE_CLUSTER = ensure('container.clusters', CLUSTER, { initialNodeCount: 1 }, { options });
const openStrict = () =>
  openCloudInside({ knobs: { strictWorkloads: true }, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
const NAMES_POOL = expect.objectContaining({ code: 'CREATE_UNFINISHED', detail: expect.stringContaining(POOL) });

it.each([0, 1])('names the default pool of a killed create until it is gone (further rows: %i)', async (further) => {
  const cloud = await openStrict();
  const digest = await killBeforeFollowUp(cloud, BARE_CLUSTER, { method: 'DELETE' }, further);
  expect(stepAt((await cloud.apply(digest)).report, 'it').diagnostics).toContainEqual(NAMES_POOL);
  expect(stepAt((await cloud.plan()).plan, 'it').diagnostics).toContainEqual(NAMES_POOL);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('Left alone: 1 unfinished create.');

  await applySteps(cloud, [...BARE_CLUSTER, google('pool', 'container.clusters.nodePools.delete', { name: POOL })]);
  cloud.declare(BARE_CLUSTER);
  expect(stepAt((await cloud.plan()).plan, 'it').diagnostics).not.toContainEqual(NAMES_POOL);
});

it('names the default pool after a create whose response was lost', async () => {
  const cloud = await openStrict();
  cloud.declare(BARE_CLUSTER);
  cloud.emulator.addFault({ method: 'POST', path: '/clusters', nth: 1, action: { kind: 'resetAfter' } });
  expect(stepAt((await cloud.converge()).report, 'it').diagnostics).toContainEqual(NAMES_POOL);
});

it('says nothing of a pool of that name that has a step', async () => {
  const cloud = await openStrict();
  const pool = ensure('container.clusters.nodePools', `${CLUSTER}/nodePools/default-pool`, { initialNodeCount: 1 });
  await applySteps(cloud, [...BARE_CLUSTER, ...pool.map((one) => ({ ...one, step: 'pool' }))]);
  expect(stepAt((await cloud.plan()).plan, 'it').diagnostics).not.toContainEqual(NAMES_POOL);
});

it('says in drift that a kept default pool is not checked', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure('container.clusters', CLUSTER, { initialNodeCount: 1 }));
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).not_checked).toContainEqual(expect.objectContaining({ reason: 'default_pools', count: 1 }));
});
