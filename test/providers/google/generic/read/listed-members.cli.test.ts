import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { resource } from '../../../../support/scenes/terraform.ts';

type Cloud = Awaited<ReturnType<typeof openProject>>;

const ZONE = `${PROJECT}/zones/europe-west1-b`;
const NETWORK = `${PROJECT}/global/networks/main`;
const GROUP = `${ZONE}/instanceGroups/front`;
const ENDPOINTS = `${ZONE}/networkEndpointGroups/front`;

const nameOf = (id: string) => `${ZONE}/instances/${id}`;
const machine = (id: string) =>
  google(
    id,
    'compute.instances.ensure',
    {
      name: nameOf(id),
      machineType: 'zones/europe-west1-b/machineTypes/e2-small',
      disks: [
        { boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } },
      ],
      networkInterfaces: [{ network: NETWORK }],
    },
    { protect: false },
  );
const MACHINES = [google('main', 'compute.networks.ensure', { name: NETWORK }), machine('a'), machine('b')];
const group = (instances?: readonly string[]) =>
  google('front', 'compute.instanceGroups.ensure', { name: GROUP, ...(instances && { instances }) });
const endpoints = (networkEndpoints: readonly object[]) =>
  google('neg', 'compute.networkEndpointGroups.ensure', {
    name: ENDPOINTS,
    network: NETWORK,
    networkEndpointType: 'GCE_VM_IP_PORT',
    defaultPort: 80,
    networkEndpoints,
  });

const byHand = (cloud: Cloud, path: string, body: object = {}) =>
  cloud.outOfBand('POST', `/compute/v1/${path}`, body, 'compute');
const listed = (cloud: Cloud) => cloud.emulator.requests.filter(({ path }) => path.endsWith('/listInstances'));

/** The requests that add and remove members, by their methods. */
const memberWrites = (cloud: Cloud) =>
  cloud.emulator.requests
    .map(({ path, body }) => [path.replace(/.*\//, ''), body] as const)
    .filter(([method]) => /^(add|remove|attach|detach)/.test(method));

async function planAndApply(cloud: Cloud, ...flags: string[]) {
  const planned = await cloud.plan(...flags);
  expectExit(planned, 0);
  cloud.resetRequests();
  expectExit(await cloud.apply(planned.plan.digest, ...flags), 0);
  return planned.plan;
}

it("adds a new group's machines after they exist, swaps one, and destroys all", async () => {
  const cloud = await openProject();
  const { plan } = await applySteps(cloud, [group([nameOf('a')]), ...MACHINES]);
  expect(JSON.stringify(plan.steps)).toContain('/addInstances');
  expect(memberWrites(cloud)).toEqual([['addInstances', { instances: [{ instance: nameOf('a') }] }]]);

  await applySteps(cloud, [group(['{{ steps.b.resource.selfLink }}']), ...MACHINES]);
  expect(memberWrites(cloud)).toEqual([
    ['addInstances', { instances: [{ instance: expect.stringContaining(nameOf('b')) }] }],
    ['removeInstances', { instances: [{ instance: expect.stringContaining(nameOf('a')) }] }],
  ]);
  expectExit(await destroyAll(cloud), 0);
});

it('reports a member that somebody has added as drift, and takes it out', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [...MACHINES, group([nameOf('a')])]);
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).not.toContain('members');
  await byHand(cloud, `${GROUP}/addInstances`, { instances: [{ instance: nameOf('b') }] });
  const drift = await cloud.run(['drift', 'playbook.yaml']);
  expect(drift.stdout).toMatch(/instances[\s\S]*instances\/b/);
  await planAndApply(cloud);
  expect(memberWrites(cloud).map(([method]) => method)).toEqual(['removeInstances']);
});

it('keeps the members that leave the step until a prune, and then lists them no more', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [...MACHINES, group([nameOf('a'), nameOf('b')])]);
  const { plan } = await applySteps(cloud, [...MACHINES, group()], { dropped_fields: 'keep' });
  expect(plan.steps.find(({ address }) => address === 'front')).toMatchObject({
    change: 'none',
    dropped: [{ path: 'instances' }],
  });
  await planAndApply(cloud, '--prune');
  expect(memberWrites(cloud)).toMatchObject([['removeInstances', { instances: [{}, {}] }]]);
  cloud.resetRequests();
  await cloud.plan();
  expect(listed(cloud)).toEqual([]);
});

it("gives a moved endpoint its new machine's address, and leaves the others alone", async () => {
  const cloud = await openProject();
  const stays = { instance: nameOf('a'), port: 81 };
  await applySteps(cloud, [endpoints([{ instance: 'a' }, stays]), ...MACHINES]);
  await applySteps(cloud, [endpoints([{ instance: 'b' }, stays]), ...MACHINES]);
  expect(memberWrites(cloud)).toEqual([
    ['attachNetworkEndpoints', { networkEndpoints: [{ instance: 'b', port: 80 }] }],
    ['detachNetworkEndpoints', { networkEndpoints: [{ instance: 'a', ipAddress: expect.any(String), port: 80 }] }],
  ]);
});

it('takes an endpoint without a port for the one on the default port', async () => {
  const cloud = await openProject();
  const other = { instance: 'a', port: 81 };
  await applySteps(cloud, [endpoints([other]), ...MACHINES]);
  await applySteps(cloud, [endpoints([{ instance: 'a' }, other]), ...MACHINES]);
  expect(memberWrites(cloud)).toEqual([
    ['attachNetworkEndpoints', { networkEndpoints: [{ instance: 'a', port: 80 }] }],
  ]);
});

it("swaps a target pool's machine and its health check", async () => {
  const cloud = await openProject();
  const pool = (id: string) =>
    google('pool', 'compute.targetPools.ensure', {
      name: `${PROJECT}/regions/europe-west1/targetPools/front`,
      instances: [nameOf(id)],
      healthChecks: [`${PROJECT}/global/httpHealthChecks/${id}`],
    });
  await applySteps(cloud, [pool('a')]);
  await applySteps(cloud, [pool('b')]);
  expect(
    memberWrites(cloud)
      .map(([method]) => method)
      .sort(),
  ).toEqual(['addHealthCheck', 'addInstance', 'removeHealthCheck', 'removeInstance']);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }]);
});

it('attaches at most 500 endpoints in a request', async () => {
  const cloud = await openProject();
  const all = Array.from({ length: 501 }, (_, at) => ({ ipAddress: '10.0.0.2', port: at + 1 }));
  cloud.write({ steps: [...MACHINES.slice(0, 1), endpoints(all)] });
  await planAndApply(cloud);
  expect(memberWrites(cloud).map(([, body]) => JSON.stringify(body).match(/port/g)?.length)).toEqual([500, 1]);
});

it('puts a replaced machine back into the groups that declare it, in the same apply', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [...MACHINES, group([nameOf('a'), nameOf('b')]), endpoints([{ instance: 'a' }])]);
  expect(JSON.stringify(await planAndApply(cloud, '--replace', 'a'))).not.toContain('outside-change');
  expect(Object.fromEntries(memberWrites(cloud))).toEqual({
    addInstances: { instances: [{ instance: nameOf('a') }] },
    attachNetworkEndpoints: { networkEndpoints: [{ instance: 'a', port: 80 }] },
  });
  expect((await cloud.plan()).plan.steps.filter(({ change }) => change !== 'none')).toEqual([]);
  expect((await cloud.plan('--replace', 'a', '--target', 'a')).stdout).toContain('NOT_REPLACEABLE');
});

it('replaces no machine whose group would not take it back in this plan', async () => {
  const cloud = await openProject();
  const front = (tool = {}) =>
    google('front', 'compute.instanceGroups.ensure', { name: GROUP, instances: [nameOf('a')] }, tool);
  const machines = MACHINES.slice(0, 2);
  await applySteps(cloud, [...machines, front()]);
  for (const tool of [{ reconcile: 'adopt' }, { dry_run: true }]) {
    cloud.declare([...machines, front(tool)]);
    expect(stepAt((await cloud.plan('--replace', 'a')).plan, 'a').change).toBe('blocked');
  }
});

it("adds a group's only machine again, although the apply reads the group anew after the replacement", async () => {
  const cloud = await openProject();
  await applySteps(cloud, [...MACHINES, group(['{{ steps.a.resource.selfLink }}'])]);
  await planAndApply(cloud, '--replace', 'a');
  expect(memberWrites(cloud).map(([method]) => method)).toEqual(['addInstances']);
});

it("follows a replaced machine's results, and lets one apply take a machine out and prune it", async () => {
  const cloud = await openProject();
  const groups = (id: string) => [
    group([`{{ steps.${id}.resource.selfLink }}`]),
    endpoints([{ instance: id, ipAddress: `{{ steps.${id}.resource.networkInterfaces[0].networkIP }}` }]),
  ];
  await applySteps(cloud, [...MACHINES, ...groups('a')]);
  await planAndApply(cloud, '--replace', 'a');
  expect(Object.keys(Object.fromEntries(memberWrites(cloud))).sort()).toEqual([
    'addInstances',
    'attachNetworkEndpoints',
  ]);
  const staying = [...MACHINES.filter((_, at) => at !== 1), ...groups('b')];
  const { writes } = await applySteps(cloud, staying, { prune: true });
  expect(writes.at(-1)).toMatchObject({ method: 'DELETE', path: `/compute/v1/${nameOf('a')}` });
});

it('takes no refused list of members for an empty one', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [...MACHINES, group([nameOf('a')])]);
  const body = { error: { code: 403, message: 'Denied.' } };
  cloud.emulator.addFault({ path: '/listInstances', action: { kind: 'respond', status: 403, body } });
  const { plan } = await cloud.plan();
  expect(plan.steps.find(({ address }) => address === 'front')?.change).toBe('blocked');
});

it('names the group that loses a replaced machine, if no step declares the member', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [...MACHINES, group()]);
  await byHand(cloud, `${GROUP}/addInstances`, { instances: [{ instance: nameOf('a') }] });
  expect(JSON.stringify((await cloud.plan('--replace', 'a')).plan)).toContain(`out of these groups: ${GROUP}.`);
  expect(JSON.stringify((await cloud.plan('--replace', 'b')).plan)).not.toContain('these groups');
});

it('warns of no group or record that the same plan gives the new machine, but of one that it leaves', async () => {
  const cloud = await openProject();
  const record = (step: string, tool = {}) => {
    const rrdatas = ['{{ steps.a.resource.networkInterfaces[0].networkIP }}'];
    const name = `${PROJECT}/managedZones/z/rrsets/${step}.acme.example./A`;
    return google(step, 'dns.managedZones.rrsets.ensure', { name, ttl: 60, rrdatas }, tool);
  };
  const zone = google('z', 'dns.managedZones.ensure', { name: `${PROJECT}/managedZones/z`, dnsName: 'acme.example.' });
  const steps = [...MACHINES, group(['{{ steps.a.resource.selfLink }}']), endpoints([{ instance: 'a' }]), zone];
  const warnings = async () =>
    stepAt((await cloud.plan('--replace', 'a')).plan, 'a').diagnostics.filter(({ code }) => code === 'IN_USE');
  await applySteps(cloud, [...steps, record('www')]);
  expect(await warnings()).toEqual([]);
  cloud.write({ steps: [...steps, record('www', { reconcile: 'report' })], defaults: { stack: 'prod' } });
  expect(await warnings()).toMatchObject([{ detail: expect.stringContaining('still use it: www') }]);
});

it('imports the members from a project or a state, and no group of a manager', async () => {
  const cloud = await openProject();
  const manager = google('fleet', 'compute.instanceGroupManagers.ensure', {
    name: `${ZONE}/instanceGroupManagers/fleet`,
  });
  await applySteps(cloud, [...MACHINES, group([nameOf('a')]), endpoints([{ instance: 'b' }]), manager]);
  const kinds = ['instanceGroups', 'networkEndpointGroups'].flatMap((kind) => ['--kind', `compute.${kind}`]);
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  const reader = ['--credential', 'reader', '--endpoint', cloud.emulator.url];
  const imported = await cloud.run(['import', '--no-short', '--from', PROJECT, ...kinds, ...reader]);
  expectExit(imported, 0);
  expect(imported.stdout).toMatch(/instances:\s+- \S+instances\/a/);
  expect(imported.stdout).toMatch(/networkEndpoints:[\s\S]*instance: b/);
  expect(imported.stdout).not.toMatch(/name: \S+instanceGroups\/fleet/);

  const values = { id: GROUP, name: 'front', instances: [nameOf('b')] };
  cloud.writeText(
    'tf.json',
    JSON.stringify({ values: { root_module: { resources: [resource('compute_instance_group.front', values)] } } }),
  );
  const live = await cloud.run(['import', '--no-short', '--from-terraform', 'tf.json', '--live', ...reader]);
  expect(live.stdout).toMatch(/instances:\s+- \S+instances\/a\n/);
});

it.each([
  ['zones/europe-west1-b', 'GCE_VM_IP_PORT', { instance: 'a' }, { instance: 'b' }],
  ['global', 'INTERNET_IP_PORT', {}, { ipAddress: '203.0.113.2' }],
])('removes an endpoint in %s first if Google refuses both at once', async (place, networkEndpointType, old, next) => {
  const only = (endpoint: object) => ({ networkEndpoints: [{ ipAddress: '203.0.113.1', port: 80, ...endpoint }] });
  const { plan } = await openWorkload('compute.networkEndpointGroups', `${place}/networkEndpointGroups/web`, {
    networkEndpointType,
    ...only(old),
  });
  const calls = ['/detach', '/attach'].map((call) => ({ url: expect.stringContaining(call) }));
  expect((await plan(only(next))).would_call).toMatchObject(calls);
});
