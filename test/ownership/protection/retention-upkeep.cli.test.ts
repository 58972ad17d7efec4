import { expect, it } from 'vitest';
import { ACCOUNT, type Cloud, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { confirmed } from '../../support/cloud/ownership.ts';
import { enable, google, grant, link, project, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../support/cloud/resources.ts';

const REGION = `${PROJECT}/regions/us-west2`;
const NETWORK = `${PROJECT}/global/networks/main`;
const EMAIL = 'runner@acme-logs.iam.gserviceaccount.com';

const api = (name: string) =>
  enable(`${name.replace('-', '_')}_api`, { project_id: 'acme-logs', service: `${name}.googleapis.com` });
const network = google('network', 'compute.networks.ensure', { name: NETWORK });
const subnet = google('subnet', 'compute.subnetworks.ensure', {
  name: `${REGION}/subnetworks/apps`,
  network: NETWORK,
  ipCidrRange: '10.0.0.0/24',
});
const firewall = (name: string, targetTags: readonly string[], direction = 'EGRESS') =>
  google(name, 'compute.firewalls.ensure', {
    name: `${PROJECT}/global/firewalls/${name}`,
    network: 'main',
    direction,
    sourceRanges: ['10.0.0.0/8'],
    allowed: [{ IPProtocol: 'tcp' }],
    targetTags,
  });
const egress = [
  google('router', 'compute.routers.ensure', { name: `${REGION}/routers/egress`, network: NETWORK }),
  google('nat', 'compute.routers.nats.ensure', {
    name: `${REGION}/routers/egress/nats/all`,
    natIpAllocateOption: 'AUTO_ONLY',
    sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES',
  }),
];
const privateAccess = [
  api('compute'),
  api('servicenetworking'),
  network,
  google('range', 'compute.addresses.ensure', {
    name: `${PROJECT}/global/addresses/services`,
    purpose: 'VPC_PEERING',
    addressType: 'INTERNAL',
    prefixLength: 16,
    network: NETWORK,
  }),
  google('connection', 'servicenetworking.services.connections.ensure', {
    network: NETWORK,
    reservedPeeringRanges: ['services'],
  }),
];
const machine = (networkInterface: object, more = {}) =>
  google('kept', 'compute.instances.ensure', {
    name: `${PROJECT}/zones/us-west2-a/instances/vm`,
    machineType: 'zones/us-west2-a/machineTypes/e2-small',
    disks: [
      {
        boot: true,
        autoDelete: true,
        initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' },
      },
    ],
    networkInterfaces: [networkInterface],
    ...more,
  });
const firestore = (type: string) =>
  google('kept', 'firestore.databases.ensure', {
    name: `${PROJECT}/databases/(default)`,
    locationId: 'us-west2',
    type,
  });
const sql = google('kept', 'sqladmin.instances.ensure', {
  name: `${PROJECT}/instances/db`,
  region: 'us-west2',
  databaseVersion: 'POSTGRES_16',
  settings: { tier: 'db-f1-micro', ipConfiguration: { privateNetwork: NETWORK } },
});
const redis = google('kept', 'redis.instances.ensure', {
  name: `${PROJECT}/locations/us-west2/instances/cache`,
  tier: 'BASIC',
  memorySizeGb: 1,
  authorizedNetwork: NETWORK,
  connectMode: 'PRIVATE_SERVICE_ACCESS',
});
const bucket = google('kept', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-files', location: 'EU' });
const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` });

async function openTwoProjects(steps: readonly Step[], billingAccountName = ACCOUNT): Promise<Cloud> {
  const host = { projectId: 'acme-net', parent: ORG, billingAccountName };
  const cloud = await openCloudInside({ seed: { projects: [{ ...host, projectId: 'acme-logs' }, host] } });
  await applySteps(cloud, steps);
  return cloud;
}

/** The steps whose resources were deleted. */
function deletedBy({ steps }: { readonly steps: readonly { readonly step: string; readonly outcome: string }[] }) {
  return steps.flatMap(({ step, outcome }) => (outcome === 'deleted' ? [step] : [])).sort();
}

const HOST_NETWORK = 'projects/acme-net/global/networks/shared';

/** The kept resource, what stays with it, and what goes. */
const CASES: readonly (readonly [string, Step, readonly Step[], readonly Step[]])[] = [
  ['a database in Datastore mode', firestore('DATASTORE_MODE'), [api('datastore'), api('firestore')], [topic]],
  ['a native Firestore database', firestore('FIRESTORE_NATIVE'), [api('firestore')], [api('datastore')]],
  ['a bucket', bucket, [api('storage-api')], [topic]],
  ['a private SQL instance', sql, [...privateAccess, api('sqladmin'), api('sql-component')], [subnet, ...egress]],
  ['a private Redis instance', redis, [...privateAccess, api('redis')], [firewall('web', ['web'])]],
  [
    'a machine',
    machine(
      { subnetwork: `${REGION}/subnetworks/apps` },
      { tags: { items: ['db'] }, serviceAccounts: [{ email: EMAIL }] },
    ),
    [
      network,
      subnet,
      ...egress,
      firewall('db', ['db']),
      google('account', 'iam.serviceAccounts.ensure', { name: `${PROJECT}/serviceAccounts/${EMAIL}` }),
      grant('logs', { project_id: 'acme-logs', role: 'roles/logging.logWriter', member: `serviceAccount:${EMAIL}` }),
    ],
    [firewall('web', ['web']), firewall('ssh', ['db'], 'INGRESS')],
  ],
  [
    'a machine on a Shared VPC',
    machine({ network: HOST_NETWORK }),
    [
      google('shared', 'compute.networks.ensure', { name: HOST_NETWORK, autoCreateSubnetworks: true }),
      google('host', 'compute.sharedVpcHosts.ensure', { project_id: 'acme-net' }),
      google('guest', 'compute.sharedVpcServiceProjects.ensure', { host_project: 'acme-net', project_id: 'acme-logs' }),
    ],
    [topic],
  ],
];

// Only a NoETL playbook disables the APIs that nothing needs.
it.each(CASES)('destroy keeps what %s needs, declared or not', async (_, kept, needed, others) => {
  const cloud = await openTwoProjects([...needed, kept, ...others]);
  cloud.switchToNoetl();
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expectExit(done, 2);
  expect(deletedBy(done.document)).toEqual(others.map(({ step }) => step).sort());
  cloud.write({ steps: needed, defaults: { stack: 'prod' } });
  cloud.switchToNoetl();
  cloud.resetRequests();
  await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(cloud.writes).toEqual([]);
});

it.each(CASES)('a prune keeps what %s needs', async (_, kept, needed, others) => {
  const cloud = await openTwoProjects([...needed, kept, ...others]);
  cloud.write({ steps: [{ step: 'end' }], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  cloud.switchToNoetl();
  const { report } = await cloud.converge('--prune');
  expect(deletedBy(report)).toEqual(others.map(({ step }) => step).sort());
});

it('keeps the billing of a project that the stack does not own', async () => {
  const cloud = await openTwoProjects(
    [link('billing', { project_id: 'acme-logs', billing_account: ACCOUNT }), bucket],
    '',
  );
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(done.document.steps.map(({ held }) => held)).toEqual(['protected', 'needed by kept, which is kept']);
});

const billing = link('billing', { project_id: 'acme-logs', billing_account: ACCOUNT });

it("destroy keeps the billing of another stack's protected bucket", async () => {
  const cloud = await openTwoProjects([billing, topic], '');
  await applySteps(cloud, [bucket], { stack: 'app' });
  cloud.declare([billing, topic]);
  expect(deletedBy((await confirmed(cloud, 'destroy', 'playbook.yaml')).done.document)).toEqual(['topic']);
});

it('a prune keeps the billing of a bucket that it excludes', async () => {
  const cloud = await openTwoProjects([billing, bucket, topic], '');
  cloud.write({ steps: [{ step: 'end' }], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  const { report } = await cloud.converge('--prune', '--exclude', 'google:storage:buckets:b/acme-files');
  expect(deletedBy(report)).toEqual(['topic']);
});

it('destroy keeps the budget of a project that the stack only found', async () => {
  const budget = google('budget', 'billingbudgets.budgets.ensure', {
    parent: ACCOUNT,
    displayName: 'Logs',
    budgetFilter: { projects: [PROJECT] },
    amount: { lastPeriodAmount: {} },
  });
  const logs = project('logs', { project_id: 'acme-logs', parent: ORG }, { protect: false });
  const cloud = await openTwoProjects([logs, budget, topic]);
  expect(deletedBy((await confirmed(cloud, 'destroy', 'playbook.yaml')).done.document)).toEqual(['topic']);
});

it("keeps the billing of a project that another stack's perimeter holds", async () => {
  const cloud = await openCloudInside();
  const inShop = { project_id: 'acme-shop' };
  const steps = [
    project('shop', { ...inShop, parent: ORG }),
    link('billing', { ...inShop, billing_account: ACCOUNT }),
    enable('api', { ...inShop, service: 'run.googleapis.com' }),
  ];
  await applySteps(cloud, steps, { protect: false });
  const policy = google('policy', 'accesscontextmanager.accessPolicies.ensure', { parent: ORG, title: 'default' });
  const perimeter = google('perimeter', 'accesscontextmanager.accessPolicies.servicePerimeters.ensure', {
    policy: '{{ steps.policy.resource.name }}',
    name: 'prod',
    title: 'Production',
    status: { resources: [cloud.projectOf('acme-shop').name] },
  });
  await applySteps(cloud, [policy, perimeter], { stack: 'net' });
  cloud.write({ steps: [{ step: 'end' }], defaults: { stack: 'prod' } });
  const { plan } = await cloud.plan('--prune');
  expect(plan.steps.flatMap(({ held }) => held ?? []).sort()).toEqual([
    expect.stringMatching(/^kept with .*acme-shop/),
    expect.stringMatching(/^needed by .*servicePerimeters/),
  ]);
});

it("keeps the API of a protected resource in the stack's other playbook", async () => {
  const cloud = await openTwoProjects([api('datastore'), topic]);
  cloud.write({ name: 'data', steps: [firestore('DATASTORE_MODE')], defaults: { stack: 'prod' } }, 'data.yaml');
  const { plan } = await cloud.planOf('data.yaml');
  expectExit(await cloud.run(['apply', 'data.yaml', '--confirm', plan.digest ?? '']), 0);
  expect(deletedBy((await confirmed(cloud, 'destroy', 'playbook.yaml')).done.document)).toEqual(['topic']);
});

it('keeps the far network of an undeclared peering that blocks the delete of its own network', async () => {
  const far = google('far', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/far` });
  const peering = google('peering', 'compute.networks.peerings.ensure', {
    from: NETWORK,
    name: 'to-far',
    network: 'far',
  });
  const cloud = await openTwoProjects([network, far, peering]);
  cloud.write({ steps: [network, far], defaults: { stack: 'prod' } });
  cloud.resetRequests();
  await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(cloud.writes).toEqual([]);
});

it('keeps the budget of a kept project, and prunes one that alone has left the playbook', async () => {
  const cloud = await openCloudInside();
  const inputs = { project: 'acme-logs', parent: ORG, billing_account: ACCOUNT };
  const byId = google('by_id', 'billingbudgets.budgets.ensure', {
    parent: ACCOUNT,
    displayName: 'By id',
    budgetFilter: { projects: [PROJECT] },
    amount: { lastPeriodAmount: {} },
  });
  const deletes = async (line: string) => (await cloud.json(line)).summary.delete;
  await applySteps(cloud, [{ step: 'project', use: 'infra/project', with: { ...inputs, budget: 200 } }, byId]);
  expect(await deletes('destroy playbook.yaml')).toBe(0);
  cloud.declare([{ step: 'project', use: 'infra/project', with: inputs }, byId]);
  expect(await deletes('plan playbook.yaml --prune')).toBe(1);
});
