// Requests and states as Google's documents and its own clients have them.
import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { type Cloud, expectExit } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const LOCATION = `${PROJECT}/locations/europe-west1`;
const UNPROTECTED = { protect: false };

async function planOf(cloud: Cloud, steps: readonly Step[], ...flags: string[]) {
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  return await cloud.plan(...flags);
}

/** Applies the steps with `--prune`, and gives the report and the writes. */
async function pruneTo(cloud: Cloud, steps: readonly Step[]) {
  const { plan } = await planOf(cloud, steps, '--prune');
  cloud.resetRequests();
  const ended = await cloud.apply(plan.digest, '--prune');
  return { ended, writes: cloud.emulator.requests.filter(({ method }) => method !== 'GET') };
}

async function writesOfEdit(kind: string, input: JsonObject, edit: JsonObject) {
  const cloud = await openProject();
  await applySteps(cloud, [google('it', `${kind}.ensure`, input)]);
  return (await applySteps(cloud, [google('it', `${kind}.ensure`, { ...input, ...edit })])).writes;
}

describe('Cloud SQL', () => {
  const instance = (id: string, fields: JsonObject = {}) =>
    google(id, 'sqladmin.instances.ensure', {
      name: `${PROJECT}/instances/${id}`,
      databaseVersion: 'MYSQL_8_0',
      settings: { tier: 'db-f1-micro' },
      ...fields,
    });
  const user = (step: string, id: string, host: string) =>
    google(step, 'sqladmin.instances.users.ensure', { name: `${PROJECT}/instances/main/users/${id}`, host });

  it('promotes a replica only for a declared instanceType', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [instance('main'), instance('spare', { masterInstanceName: 'main' })]);
    expect((await planOf(cloud, [instance('main'), instance('spare')], '--prune')).stdout).toContain('To promote');
    const promoted = instance('spare', { instanceType: 'CLOUD_SQL_INSTANCE' });
    const { plan, writes } = await applySteps(cloud, [instance('main'), promoted]);
    expect(JSON.stringify(plan)).toContain('can never follow its primary again');
    expect(writes).toMatchObject([{ method: 'POST', path: `/v1/${PROJECT}/instances/spare/promoteReplica` }]);
  });

  it('keeps two users of one name apart by their hosts', async () => {
    const cloud = await openProject();
    const [inside, local] = [user('inside', 'app', '10.%'), user('local', 'app@localhost', 'localhost')];
    const { writes } = await applySteps(cloud, [instance('main'), inside, local]);
    expect(writes.slice(1).map(({ body }) => body)).toEqual([
      { name: 'app', host: '10.%' },
      { name: 'app', host: 'localhost' },
    ]);
    cloud.writeText(
      '.config/infra/config.yaml',
      'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
    );
    const flags = ['--kind', 'sqladmin.instances.users', '--credential', 'reader', '--endpoint', cloud.emulator.url];
    expect((await cloud.run(['import', '--from', PROJECT, ...flags])).stdout).toMatch(
      /users\/app@10\.%[\s\S]*users\/app@localhost/,
    );
    const pruned = await pruneTo(cloud, [instance('main'), inside]);
    expect(pruned.writes).toMatchObject([{ method: 'DELETE', query: { name: ['app'], host: ['localhost'] } }]);
    expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none' }]);
    const moved = await planOf(cloud, [instance('main'), user('inside', 'app', '%')]);
    expect(moved.stdout).toContain("host can't be changed in place");
  });

  it("removes a label that has left the step without --prune, and keeps somebody else's", async () => {
    const cloud = await openProject();
    const labelled = (userLabels: JsonObject) => instance('main', { settings: { tier: 'db-f1-micro', userLabels } });
    await applySteps(cloud, [labelled({ env: 'prod', team: 'shop' })]);
    const path = `/v1/${PROJECT}/instances/main`;
    await cloud.outOfBand('PATCH', path, { settings: { userLabels: { owner: 'ann' } } }, 'sqladmin');
    const { writes } = await applySteps(cloud, [labelled({ env: 'prod' })]);
    expect(writes).toMatchObject([{ body: { settings: { userLabels: { team: null } } } }]);
    expect(JSON.stringify(writes)).not.toContain('"owner":null');
  });
});

describe('Cloud Identity', () => {
  const team = google(
    'team',
    'cloudidentity.groups.ensure',
    { parent: 'customers/C01234567', groupKey: { id: 'team@acme.example' }, displayName: 'Team' },
    UNPROTECTED,
  );
  const ann = (...roles: string[]) =>
    google('ann', 'cloudidentity.groups.memberships.ensure', {
      parent: '{{ steps.team.resource.name }}',
      preferredMemberKey: { id: 'ann@acme.example' },
      ...(roles.length > 0 && { roles: roles.map((name) => ({ name })) }),
    });

  it('creates a group without an owner, and always sends and keeps the role MEMBER', async () => {
    const cloud = await openProject();
    expect((await applySteps(cloud, [team, ann()])).writes).toMatchObject([
      { query: { initialGroupConfig: ['EMPTY'] } },
      { body: { roles: [{ name: 'MEMBER' }] } },
    ]);
    await applySteps(cloud, [team, ann('OWNER')]);
    expect((await applySteps(cloud, [team, ann('MANAGER')])).writes.map(({ body }) => body)).toEqual([
      { addRoles: [{ name: 'MANAGER' }], removeRoles: [] },
      { addRoles: [], removeRoles: ['OWNER'] },
    ]);
    const { ended, writes } = await pruneTo(cloud, [team, ann()]);
    expectExit(ended, 0);
    expect(writes.map(({ body }) => body)).toEqual([{ addRoles: [], removeRoles: ['MANAGER'] }]);
  });

  it('leaves the last owner to the delete of the group', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [team, ann('OWNER')]);
    await cloud.outOfBand('POST', '/_emulator/knobs', { realistic: true });
    expect((await pruneTo(cloud, [team])).ended.stdout).toContain('Make another member an OWNER first');
    await planOf(cloud, [team, ann('OWNER')]);
    expectExit(await destroyAll(cloud), 0);
  });
});

it('grants to a Kubernetes account after the cluster that brings its pool, and still lets that be replaced', async () => {
  const cloud = await openProject();
  const cluster = {
    name: `${LOCATION}-b/clusters/apps`,
    initialNodeCount: 1,
    workloadIdentityConfig: { workloadPool: 'acme-logs.svc.id.goog' },
  };
  const member = 'serviceAccount:acme-logs.svc.id.goog[shop/api]';
  const { plan } = await applySteps(cloud, [
    google('pods', 'cloudresourcemanager.projects.iam.ensure_binding', {
      project_id: 'acme-logs',
      role: 'roles/viewer',
      member,
    }),
    google('apps', 'container.clusters.ensure', cluster, UNPROTECTED),
  ]);
  expect(plan.steps.find(({ address }) => address === 'pods')).toMatchObject({ depends_on: ['apps'] });
  expect((await cloud.plan('--replace', 'apps')).stdout).not.toContain('It is needed by pods');
});

it.each([
  [36, 0],
  [37, 3],
])('a job with a name of 26 characters and a token of %i gets exit code %i', async (length, code) => {
  const job = { name: `${LOCATION}/jobs/${'j'.repeat(26)}`, runExecutionToken: 'a'.repeat(length) };
  const cloud = await openProject();
  cloud.write({ steps: [google('it', 'run.jobs.ensure', job)] });
  expectExit(await cloud.run(['plan', 'playbook.yaml']), code);
});

describe('a failed state', () => {
  async function inState(service: string, step: Step, name: string, state: string, others: readonly Step[] = []) {
    const cloud = await openProject();
    await applySteps(cloud, [step, ...others]);
    await cloud.outOfBand('PATCH', `${name}?updateMask=state`, { state }, service);
    return cloud;
  }

  it('of a kind without rules fails no step, and holds the removals', async () => {
    const name = `${LOCATION}/services/hive`;
    const hive = (port: number) =>
      google('hive', 'metastore.services.ensure', { name, labels: { port: String(port) } });
    const topic = google('old', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/old` });
    const cloud = await inState('metastore', hive(1), `/v1/${name}`, 'ERROR', [topic]);
    const { ended, writes } = await pruneTo(cloud, [hive(2)]);
    expect(writes).toMatchObject([{ method: 'PATCH' }]);
    expect(ended.stdout).toContain('removals come last and hive is in a failed state');
    expectExit(await cloud.apply((await cloud.plan()).plan.digest), 0);
  });

  it('of a function may be called UNKNOWN', async () => {
    const name = `${LOCATION}/functions/hook`;
    const hook = google('hook', 'cloudfunctions.functions.ensure', { name, buildConfig: { runtime: 'nodejs22' } });
    const cloud = await inState('cloudfunctions', hook, `/v2/${name}`, 'UNKNOWN');
    expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'update' }]);
  });
});

it("names the members of a queue's limits in the mask", async () => {
  const queue = { name: `${LOCATION}/queues/mail`, rateLimits: { maxConcurrentDispatches: 5 } };
  const [write] = await writesOfEdit('cloudtasks.queues', queue, { rateLimits: { maxConcurrentDispatches: 9 } });
  expect(String(write?.query['updateMask'])).toMatch(/^(rateLimits\.max(Concurrent|Dispatches)\w+,?)+$/);
});

it("names a perimeter's etag in the mask", async () => {
  const cloud = await openProject();
  const name = 'accessPolicies/1001/servicePerimeters/data';
  const kind = 'accesscontextmanager.accessPolicies.servicePerimeters.ensure';
  await applySteps(cloud, [google('it', kind, { name, title: 'Data' })]);
  const { writes } = await applySteps(cloud, [google('it', kind, { name, title: 'All data' })]);
  expect(writes).toMatchObject([{ query: { updateMask: ['title,etag'] }, body: { etag: expect.any(String) } }]);
});

it("repeats a policy's enforced spec beside its changed dry run", async () => {
  const [spec, off] = [true, false].map((enforce) => ({ rules: [{ enforce }] }));
  const policy = { name: `${PROJECT}/policies/compute.requireOsLogin`, spec, dryRunSpec: spec } as JsonObject;
  expect(await writesOfEdit('orgpolicy.policies', policy, { dryRunSpec: off ?? null })).toMatchObject([
    { query: { updateMask: ['policy.dryRunSpec'] }, body: { spec, dryRunSpec: off } },
  ]);
});
