import { describe, expect, test } from 'vitest';
import { openCloudInside } from '../../../support/cloud/google.ts';
import { gapsOf, membersOf, sensitive } from '../../../support/scenes/terraform-shop.ts';
import { beside, reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';

const project = 'acme-shop';
const [SHOP, zone, region] = [`projects/${project}`, 'europe-west1-b', 'europe-west1'];
const [ZONE, REGION] = [`${SHOP}/zones/${zone}`, `${SHOP}/regions/${region}`];
const link = (name: string) => `https://www.googleapis.com/compute/v1/${name}`;
const DRIFT = 'drift --from-terraform tf';
const OLD_COPY = 'If Terraform has destroyed the last resource';

/** A list with an element for each id. */
interface Scene {
  live(ids: readonly number[]): Record<string, object>;
  parent(ids: readonly number[]): ReturnType<typeof stored>;
  part(id: number): ReturnType<typeof stored>;
}

/** The element with this id lets everybody in. */
const PUBLIC = 9;
const DEFAULT_RULE = 2147483647;
const ranges = (id: number) => [id >= PUBLIC ? '*' : `10.0.${id}.0/24`];
const action = (id: number) => (id === PUBLIC ? 'allow' : 'deny(403)');
const rule = (id: number) => ({
  priority: id,
  action: action(id),
  preview: false,
  match: [{ config: [{ src_ip_ranges: ranges(id) }] }],
});
const POLICY = `${SHOP}/global/securityPolicies/waf`;
const policy: Scene = {
  live: (ids) => ({
    [`compute/${POLICY}`]: {
      rules: [...ids, DEFAULT_RULE].map((id) => ({ ...rule(id), match: { config: { srcIpRanges: ranges(id) } } })),
    },
  }),
  parent: (ids) =>
    stored('compute_security_policy.waf', { id: POLICY, name: 'waf', rule: [...ids, DEFAULT_RULE].map(rule) }),
  part: (id) => stored(`compute_security_policy_rule.r${id}`, { ...rule(id), project, security_policy: 'waf' }),
};

const access = (ids: readonly number[], group: string, user: string) => [
  { role: 'OWNER', [group]: 'projectOwners' },
  { role: 'OWNER', [user]: 'terraform@acme-shop.iam.gserviceaccount.com' },
  ...ids.map((id) => ({
    role: 'READER',
    ...(id === PUBLIC ? { [group]: 'allAuthenticatedUsers' } : { [user]: `u${id}@acme.example` }),
  })),
];
const SALES = { project, dataset_id: 'sales' };
const VIEWER = { ...SALES, role: 'roles/bigquery.dataViewer', condition: [] };
const dataset: Scene = {
  live: (ids) => ({
    [`bigquery/${SHOP}/datasets/sales`]: { etag: 'a', access: access(ids, 'specialGroup', 'userByEmail') },
  }),
  parent: (ids) =>
    stored('bigquery_dataset.sales', { ...SALES, access: access(ids, 'special_group', 'user_by_email') }),
  part: (id) =>
    id === 1
      ? stored('bigquery_dataset_iam_member.a', { ...VIEWER, member: 'user:U1@acme.example' })
      : stored('bigquery_dataset_access.b', { ...VIEWER, user_by_email: `u${id}@acme.example` }),
};

const disk = (id: number) => ({ source: link(`${ZONE}/disks/d${id}`), mode: 'READ_WRITE' });
const machine: Scene = {
  live: (ids) => ({
    [`compute/${ZONE}/instances/vm`]: {
      status: 'RUNNING',
      disks: [0, ...ids].map((id) => ({ ...disk(id), deviceName: `d${id}`, boot: id === 0 })),
    },
  }),
  parent: (ids) =>
    stored('compute_instance.vm', {
      id: `${ZONE}/instances/vm`,
      name: 'vm',
      boot_disk: [disk(0)],
      attached_disk: ids.map(disk),
    }),
  part: (id) =>
    stored(`compute_attached_disk.d${id}`, {
      project,
      zone,
      instance: `${ZONE}/instances/vm`,
      disk: `${ZONE}/disks/d${id}`,
      device_name: `d${id}`,
    }),
};

const links = (collection: string, ids: readonly number[]) => ids.map((id) => link(`${collection}/x${id}`));
const schedules: Scene = {
  live: (ids) => ({
    [`compute/${ZONE}/disks/d`]: { status: 'READY', resourcePolicies: links(`${REGION}/resourcePolicies`, ids) },
  }),
  parent: (ids) =>
    stored('compute_disk.d', {
      id: `${ZONE}/disks/d`,
      name: 'd',
      resource_policies: links(`${REGION}/resourcePolicies`, ids),
    }),
  part: (id) => stored(`compute_disk_resource_policy_attachment.x${id}`, { project, zone, disk: 'd', name: `x${id}` }),
};

const group: Scene = {
  live: (ids) => ({
    [`compute/${ZONE}/instanceGroups/g`]: { size: ids.length },
    [`compute/${ZONE}/instanceGroups/g/listInstances`]: {
      items: links(`${ZONE}/instances`, ids).map((instance) => ({ instance })),
    },
  }),
  parent: (ids) =>
    stored('compute_instance_group.g', {
      id: `${ZONE}/instanceGroups/g`,
      name: 'g',
      instances: links(`${ZONE}/instances`, ids),
    }),
  part: (id) =>
    stored(`compute_instance_group_membership.x${id}`, { project, zone, instance_group: 'g', instance: `x${id}` }),
};

const natOf = (ids: readonly number[]) => ({
  project,
  region,
  router: 'r',
  nat_ips: links(`${REGION}/addresses`, ids),
});
const nat: Scene = {
  live: (ids) => ({ [`compute/${REGION}/routers/r`]: { nats: [{ name: 'n', natIps: natOf(ids).nat_ips }] } }),
  parent: (ids) => stored('compute_router_nat.n', { ...natOf(ids), name: 'n' }),
  part: (id) => stored(`compute_router_nat_address.x${id}`, { ...natOf([id]), router_nat: 'n' }),
};

const [PERIMETER, LEVEL] = ['accessPolicies/1/servicePerimeters/data', 'accessPolicies/1/accessLevels/office'];
const status = (ids: readonly number[]) => ({ resources: ids.map((id) => `projects/${id}`) });
const perimeter: Scene = {
  live: (ids) => ({ [`accesscontextmanager/${PERIMETER}`]: { name: PERIMETER, status: status(ids) } }),
  parent: (ids) => stored('access_context_manager_service_perimeter.data', { name: PERIMETER, status: [status(ids)] }),
  part: (id) =>
    stored(`access_context_manager_service_perimeter_resource.p${id}`, {
      perimeter_name: PERIMETER,
      resource: `projects/${id}`,
    }),
};

const condition = (id: number) => ({ ip_subnetworks: ranges(id), negate: false, members: [] });
const level: Scene = {
  live: (ids) => ({
    [`accesscontextmanager/${LEVEL}`]: {
      name: LEVEL,
      basic: { conditions: ids.map((id) => ({ ipSubnetworks: ranges(id) })) },
    },
  }),
  parent: (ids) =>
    stored('access_context_manager_access_level.office', { name: LEVEL, basic: [{ conditions: ids.map(condition) }] }),
  part: (id) =>
    stored(`access_context_manager_access_level_condition.c${id}`, { access_level: LEVEL, ...condition(id) }),
};

const untitled: Scene = {
  live: (ids) => ({
    [`accesscontextmanager/${PERIMETER}`]: {
      name: PERIMETER,
      spec: { egressPolicies: ids.map((id) => ({ egressTo: status([id]) })) },
    },
  }),
  parent: () => stored('access_context_manager_service_perimeter.data', { name: PERIMETER }),
  part: (id) =>
    stored(`access_context_manager_service_perimeter_dry_run_egress_policy.p${id}`, {
      perimeter: PERIMETER,
      egress_to: [status([id])],
    }),
};

const CLUSTER = `${SHOP}/locations/${zone}/clusters/c`;
const pool = (id: number) => ({ name: `p${id}` });
const IN_ZONE = { project, location: zone };
const cluster: Scene = {
  live: (ids) => ({
    [`container/${CLUSTER}`]: {
      status: 'RUNNING',
      nodePools: [...ids.map(pool), { name: 'nap-e2', autoscaling: { autoprovisioned: true } }],
    },
    ...Object.fromEntries(ids.map((id) => [`container/${CLUSTER}/nodePools/p${id}`, { status: 'RUNNING' }])),
  }),
  parent: (ids) =>
    stored('container_cluster.c', {
      ...IN_ZONE,
      id: CLUSTER,
      name: 'c',
      remove_default_node_pool: true,
      node_pool: ids.map(pool),
    }),
  part: (id) =>
    stored(`container_node_pool.p${id}`, { ...IN_ZONE, ...pool(id), id: `${CLUSTER}/nodePools/p${id}`, cluster: 'c' }),
};

const port = (id: number) => ({ name: `p${id}`, port: 80 + id });
const ports: Scene = {
  live: (ids) => ({ ...group.live([]), [`compute/${ZONE}/instanceGroups/g`]: { namedPorts: ids.map(port) } }),
  parent: (ids) =>
    stored('compute_instance_group.g', { id: `${ZONE}/instanceGroups/g`, name: 'g', named_port: ids.map(port) }),
  part: (id) => stored(`compute_instance_group_named_port.p${id}`, { project, zone, group: 'g', ...port(id) }),
};

const ENDPOINTS = `${ZONE}/networkEndpointGroups/g`;
const endpoints: Scene = {
  live: (ids) => ({
    [`compute/${ENDPOINTS}`]: { size: ids.length },
    [`compute/${ENDPOINTS}/listNetworkEndpoints`]: {
      items: ids.map((id) => ({ networkEndpoint: { instance: 'vm', ipAddress: `10.0.0.${id}`, port: 80 } })),
    },
  }),
  parent: () => stored('compute_network_endpoint_group.g', { id: ENDPOINTS, name: 'g' }),
  part: (id) => {
    const place = { project, zone, network_endpoint_group: 'g' };
    const endpoint = { instance: 'vm', ip_address: `10.0.0.${id}`, port: 80 };
    return id === 1
      ? stored('compute_network_endpoint.a', { ...place, ...endpoint })
      : stored('compute_network_endpoints.b', { ...place, network_endpoints: [endpoint] });
  },
};

const WITH_COPY = { policy, dataset, machine, schedules, group, nat, perimeter, level, cluster, ports };
const withoutParent = (scene: Scene): Scene => ({ ...scene, parent: () => stored('project.this', {}, {}, 'data') });

/** Adds to the attributes and the other keys of a resource's instance. */
function amended(resource: ReturnType<typeof stored>, values: object, more: object = {}) {
  return { ...resource, instances: [{ attributes: { ...resource.instances[0]?.attributes, ...values }, ...more }] };
}

/** Part 1 is in the parent's state, and the other parts are in a second one. */
async function cloudOf(scene: Scene, { live = [1, 2], copy = [1, 2], parts = [1, 2] }) {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project }] } });
  for (const [name, body] of Object.entries(scene.live(live))) {
    const action = { kind: 'respond', status: 200, body: { name: name.split('/').at(-1), ...body } } as const;
    cloud.emulator.addFault({ path: `${name.replace(/^\w+/, '')}([?]|$)`, action });
  }
  cloud.writeText('tf/a.tfstate', stateOf([scene.parent(copy), ...parts.filter((id) => id === 1).map(scene.part)]));
  cloud.writeText('tf/b.tfstate', stateOf(parts.filter((id) => id !== 1).map(scene.part)));
  return cloud;
}

async function check(scene: Scene, lists: Parameters<typeof cloudOf>[1], line = DRIFT) {
  const report = await reportBeside(await cloudOf(scene, lists), line);
  const fields: { verdict: string }[] = report.resources.flatMap(({ unmanaged_fields = [] }) => unmanaged_fields);
  expect(report.summary.unchecked).toBe(0);
  expect(gapsOf(report)).not.toHaveProperty('unconverted_resources');
  return { code: report.code, verdicts: fields.map(({ verdict }) => verdict), members: membersOf(report) };
}

describe.each(Object.entries(WITH_COPY))('%s', (_, scene) => {
  test.each([
    ['an old copy and another order are no change', { live: [2, 1], copy: [1, 3] }, 0, []],
    ['a part that is gone is drift', { live: [1], copy: [1] }, 2, []],
    ['an entry made by hand is drift', { live: [1, 2, 3] }, 2, ['drift']],
    ['a live entry of the copy is unsure', { live: [2, 3], copy: [3], parts: [2] }, 0, ['unsure']],
  ])('%s', async (_, lists, code, verdicts) => {
    expect(await check(scene, lists)).toMatchObject({ code, verdicts });
  });
});

test("a group's endpoints are compared with their resources", async () => {
  expect(await check(endpoints, {})).toMatchObject({ code: 0, verdicts: [] });
  expect(await check(endpoints, { live: [1, 2, 3] })).toMatchObject({ code: 2, verdicts: ['drift'] });
});

describe('a part whose parent is in no state', () => {
  test.each(Object.entries({ ...WITH_COPY, endpoints, untitled }))('is looked for: %s', async (_, scene) => {
    const reportOf = async (live: number[]) =>
      reportBeside(await cloudOf(withoutParent(scene), { live }), `${DRIFT} --strict`);
    expect(await reportOf([3, 2, 1])).toMatchObject({ code: 0 });
    const { code, resources } = await reportOf([1]);
    expect([code, resources.filter(({ drift = '' }) => drift !== 'in_sync')]).toMatchObject([
      2,
      [{ terraform: { state: 'tf/b.tfstate' } }],
    ]);
  });

  test("is missing with its parent, and the parent's entry covers that", async () => {
    const cloud = await cloudOf({ ...withoutParent(policy), live: () => ({}) }, {});
    const report = await reportBeside(cloud, DRIFT);
    expect(report).toMatchObject({ code: 2, summary: { missing: 1 } });
    cloud.writeText('infra.yaml', JSON.stringify({ ignore: [{ urn: report.resources[0].urn, reason: 'known' }] }));
    expect((await beside(cloud, DRIFT)).code).toBe(0);
  });

  test('is looked for under a sensitive name, which stays hidden', async () => {
    const part = (id: number) => amended(policy.part(id), {}, sensitive('security_policy'));
    const scene = { ...withoutParent(policy), part };
    expect((await beside(await cloudOf(scene, {}), DRIFT)).code).toBe(0);
    const lost = await beside(await cloudOf(scene, { live: [1] }), `${DRIFT} -v`);
    expect(lost).toMatchObject({ code: 2, stdout: expect.not.stringContaining('waf') });
  });
});

describe('a part that ignore names by its address', () => {
  async function ignoring(id: number, scene: Scene, lists: Parameters<typeof cloudOf>[1]) {
    const [cloud, { type, name }] = [await cloudOf(scene, lists), scene.part(id)];
    cloud.writeText('infra.yaml', `ignore: [{ urn: ${type}.${name}, reason: agreed }]`);
    return reportBeside(cloud, DRIFT);
  }
  const IGNORED = { code: 0, summary: { ignored: 1 } };

  test.each(Object.entries({ policy, machine, schedules, group, nat, perimeter, level, ports, endpoints, untitled }))(
    'is shown as ignored when it is gone, and hides no other: %s',
    async (_, whole) => {
      for (const scene of [whole, withoutParent(whole)]) {
        expect(await ignoring(1, scene, { live: [2] })).toMatchObject(IGNORED);
        expect(await ignoring(1, scene, { live: [] })).toMatchObject({ code: 2 });
      }
    },
  );

  test.each([
    [{ action: 'allow' }, policy],
    [{ mode: 'READ_ONLY' }, machine],
  ])('is shown as ignored when it differs from %j', async (values, whole) => {
    const scene = { ...whole, part: (id: number) => amended(whole.part(id), id === 2 ? values : {}) };
    expect((await ignoring(2, scene, {})).resources).toMatchObject([
      { ignored_fields: expect.toSatisfy((fields) => Object.values(fields).includes('agreed')) },
    ]);
    expect(await ignoring(1, scene, { live: [2] })).toMatchObject({ code: 2 });
  });

  test('hides no added entry, and a lost parent only if no state has more of it', async () => {
    const gone = { ...policy, live: () => ({}) };
    expect(await ignoring(1, policy, {})).toMatchObject({ code: 0, summary: { ignored: 0 } });
    expect(await ignoring(1, schedules, { live: [2, 3] })).toMatchObject({ code: 2 });
    expect(await ignoring(1, gone, { parts: [1] })).toMatchObject({ code: 2 });
    expect(await ignoring(1, withoutParent(gone), {})).toMatchObject({ code: 2 });
    expect(await ignoring(1, withoutParent(gone), { parts: [1] })).toMatchObject(IGNORED);
  });
});

describe('without parts, the loss of the last entry', () => {
  const LAST = { live: [], copy: [1], parts: [] };
  const groups = (key: string) => [
    { role: 'WRITER', [key]: 'projectWriters' },
    { role: 'READER', [key]: 'projectReaders' },
  ];
  const datasetWithDefaults: Scene = {
    ...dataset,
    live: (ids) => ({
      [`bigquery/${SHOP}/datasets/sales`]: {
        access: [...groups('specialGroup'), ...access(ids, 'specialGroup', 'userByEmail')],
      },
    }),
    parent: (ids) =>
      amended(dataset.parent([]), {
        access: [...groups('special_group'), ...access(ids, 'special_group', 'user_by_email')],
      }),
  };

  test.each(Object.entries({ datasetWithDefaults, machine, group, cluster }))(
    'is unsure if a part may have written it: %s',
    async (_, scene) => {
      expect(await check(scene, LAST)).toMatchObject({ code: 0, verdicts: ['unsure'] });
      expect((await check(scene, LAST, `${DRIFT} --strict`)).code).toBe(2);
      const { stdout } = await beside(await cloudOf(scene, LAST), DRIFT);
      expect(stdout).toContain(OLD_COPY);
      expect(stdout).not.toContain('No drift');
    },
  );

  test.each(Object.entries({ policy, perimeter, dataset, nat, ports }))(
    'is drift if it is dangerous, or the list is inline: %s',
    async (_, scene) => {
      expect(await check(scene, LAST)).toMatchObject({ code: 2, verdicts: [] });
    },
  );

  test('is drift if the parent depends on the resource that it names', async () => {
    const cloud = await cloudOf(machine, LAST);
    const parent = amended(machine.parent([1]), {}, { dependencies: ['google_compute_disk.data'] });
    const data = stored('compute_disk.data', { id: `${ZONE}/disks/d1`, name: 'd1' });
    cloud.writeText('tf/a.tfstate', stateOf([parent, data]));
    expect((await beside(cloud, `${DRIFT} --target google_compute_instance.vm`)).code).toBe(2);
  });
});

test.each(Object.entries({ policy, dataset }))('a public %s is still drift after a refresh', async (_, scene) => {
  const all = [1, 2, PUBLIC];
  expect(await check(scene, { live: all, copy: all })).toMatchObject({ code: 2, verdicts: ['drift'] });
});

test("--grants reports a grant that only the copy has, but not the dataset's creator", async () => {
  const found = await check(dataset, { live: [1, 2, 3], copy: [1, 2, 3] }, `${DRIFT} --grants`);
  expect(found).toMatchObject({ code: 2, members: ['user:u3@acme.example'] });
});

test("without parts, the copy is the parent's intent, in any order", async () => {
  expect((await check(machine, { live: [2, 1], parts: [] })).code).toBe(0);
  expect((await check(machine, { live: [1], parts: [] })).code).toBe(2);
});

test('the undo of a lost rule applies its own resource, and no printed entry hides an added one', async () => {
  const cloud = await cloudOf(policy, { live: [1, PUBLIC] });
  const { stdout } = await beside(cloud, DRIFT);
  expect(stdout).toContain('terraform plan -target=google_compute_security_policy_rule.r2');
  expect(stdout).toContain('Remove it, or add a resource for it');
  expect(stdout).not.toContain('ignore:');
});

test.each([{ live: [1] }, { live: [1, 2, 3], parts: [] }])('no old copy explains %j', async (lists) => {
  const found = await beside(await cloudOf(policy, lists), DRIFT);
  expect(found).toMatchObject({ code: 2, stdout: expect.not.stringContaining(OLD_COPY) });
});

test('only an entry that the copy lacks is "not in the state"', async () => {
  const { stdout } = await beside(await cloudOf(schedules, { live: [1, 2, 3, 4], copy: [3] }), DRIFT);
  expect(stdout).toMatch(/x3\s+\(has no resource of its own\)/);
  expect(stdout).toMatch(/x4\s+\(not in the state\)/);
});
