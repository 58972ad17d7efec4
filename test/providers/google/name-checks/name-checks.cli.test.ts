import { describe, expect, test } from 'vitest';
import { complaintsOf, emulatedFolder } from '../../../support/cloud/emulated-life.ts';
import { ACCOUNT, type Cloud, expectExit, ORG, stepAt } from '../../../support/cloud/google.ts';
import { enable, google, playbookText, project, type Step } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { FOREIGN_PROJECT, openProject, openProjectWith, PROJECT } from '../../../support/cloud/resources.ts';

const KEYS = { project: 'acme-logs', region: 'europe-west1', zone: 'europe-west1-b' };
const IMAGE = 'projects/debian-cloud/global/images/family/debian-12';

const ensure = (step: string, kind: string, input: object = {}) =>
  google(step, `${kind}.ensure`, { name: step, ...input });
const VPC = ensure('vpc', 'compute.networks', { name: 'main' });
const WORKER = ensure('robot', 'iam.serviceAccounts', { name: 'worker' });
const API = enable('api', { service_name: 'compute.googleapis.com' });
const subnet = (network: string, more = {}) =>
  ensure('apps', 'compute.subnetworks', { network, ipCidrRange: '10.0.0.0/24', ...more });
const router = (network: string) => ensure('edge', 'compute.routers', { network });
const machine = (nic: object, sourceImage = IMAGE, more = {}) =>
  ensure('jump', 'compute.instances', {
    machineType: 'e2-micro',
    disks: [{ initializeParams: { sourceImage } }],
    networkInterfaces: [nic],
    ...more,
  });
const runningAs = (email: string) => machine({ network: 'main' }, IMAGE, { serviceAccounts: [{ email }] });
const service = (template: object) =>
  ensure('web', 'run.services', { template: { containers: [{ image: 'nginx' }], ...template } });
const grantTo = (member: string, role = 'roles/logging.viewer') =>
  google('grant', 'iam.bindings.ensure', { resource: PROJECT, role, member });
const account = (id: string, project = 'acme-logs') => `serviceAccount:${id}@${project}.iam.gserviceaccount.com`;
const SECRET = ensure('key', 'secretmanager.secrets', { name: 'password', replication: { automatic: {} } });
const mirror = (secret: string) =>
  ensure('mirror', 'artifactregistry.repositories', {
    format: 'DOCKER',
    remoteRepositoryConfig: {
      upstreamCredentials: {
        usernamePasswordCredentials: { passwordSecretVersion: `${PROJECT}/secrets/${secret}/versions/latest` },
      },
    },
  });

async function warningsOf(cloud: Cloud, steps: readonly Step[], defaults = {}, ...flags: string[]) {
  cloud.declare(steps, { ...KEYS, ...defaults });
  cloud.resetRequests();
  const planned = await cloud.plan(...flags);
  expectExit(planned, 0);
  return planned.plan.steps
    .flatMap(({ diagnostics }) => diagnostics)
    .filter(({ code }) => ['REFERENCE_NOT_FOUND', 'REFERENCE_INCOMPLETE', 'PLACE_MISMATCH'].includes(code))
    .map(({ address, detail, hint }) => `${address}: ${detail} ${hint}`);
}

const readsOf = (cloud: Cloud, text: string) =>
  cloud.emulator.requests.filter(({ path }) => path.includes(text)).length;
const one = (text: string) => [expect.stringContaining(text)];

describe('an undeclared reference', () => {
  test('is read once, and each of its steps is warned with the right name', async () => {
    const cloud = await openProject();
    expect(
      await warningsOf(cloud, [VPC, subnet('vpc'), router(`${PROJECT}/global/networks/vpc`)]),
    ).toMatchInlineSnapshot(`
      [
        "apps: "network" means projects/acme-logs/global/networks/vpc, which does not exist and has no step. A short name is a resource's name, and not a step's. did you mean "main", which step "vpc" declares?",
        "edge: "network" means projects/acme-logs/global/networks/vpc, which does not exist and has no step. did you mean "projects/acme-logs/global/networks/main", which step "vpc" declares?",
      ]
    `);
    expect(readsOf(cloud, 'networks/vpc')).toBe(1);
    expect((await cloud.run(['plan', 'playbook.yaml', '--format', 'ndjson'])).stdout).toContain('REFERENCE_NOT_FOUND');
  });

  test('is not read by an apply, a clean plan or an update of another field', async () => {
    const cloud = await openProject();
    cloud.declare([subnet('gone')], KEYS);
    const { plan } = await cloud.plan();
    cloud.resetRequests();
    expectExit(await cloud.apply(plan.digest), 0);
    await cloud.plan();
    expect(readsOf(cloud, 'networks/gone')).toBe(0);
    expect(await warningsOf(cloud, [subnet('gone', { privateIpGoogleAccess: true })])).toEqual([]);
    expect(readsOf(cloud, 'networks/gone')).toBe(0);
  });

  test('is checked if an update adds it to a list', async () => {
    const secret = (...topics: string[]) =>
      ensure('key', 'secretmanager.secrets', {
        replication: { automatic: {} },
        topics: topics.map((name) => ({ name })),
      });
    const cloud = await openProjectWith([secret('old')], KEYS);
    expect(await warningsOf(cloud, [secret('new', 'old')])).toEqual(one('topics/new'));
  });

  test('gives no warning if it exists, or if the read is refused', async () => {
    const cloud = await openProject();
    await cloud.outOfBand('POST', `/compute/v1/${PROJECT}/global/networks`, { name: 'vpc' });
    cloud.deny('networks/mian');
    expect(await warningsOf(cloud, [VPC, subnet('vpc'), router('mian')])).toEqual([]);
    expect([readsOf(cloud, 'networks/vpc'), readsOf(cloud, 'networks/mian')]).toEqual([1, 1]);
  });

  test.each([
    [503, { error: { code: 503, status: 'UNAVAILABLE', message: 'later' } }],
    [404, '<html>No route</html>'],
  ])('gives no warning, and is not read again, after a doubtful %i', async (status, body) => {
    const cloud = await openProject();
    cloud.emulator.addFault({ path: 'networks/vpc', action: { kind: 'respond', status, body } });
    expect(await warningsOf(cloud, [VPC, subnet('vpc')])).toEqual([]);
    expect(readsOf(cloud, 'networks/vpc')).toBe(1);
  });

  test('makes the plan incomplete if its read fails', async () => {
    const cloud = await openProject();
    cloud.deny('networks/mian');
    cloud.declare([subnet('mian'), router('mian')], KEYS);
    const { code, stdout } = await cloud.run(['plan', 'playbook.yaml']);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^warning: \S*networks\/mian could not be read, and may not exist\. \w.*Incomplete/ms);
  });

  test.each<[string, object]>([
    ['secretmanager.secrets.versions', { secret: 'pasword', generate: { length: 32 } }],
    [
      'iam.bindings',
      {
        resource: `//secretmanager.googleapis.com/${PROJECT}/secrets/key`,
        role: 'roles/secretmanager.viewer',
        member: 'group:ops@acme.example',
      },
    ],
  ])('has one read and one warning if it holds the %s', async (kind, input) => {
    const cloud = await openProject();
    cloud.declare([SECRET, google('it', `${kind}.ensure`, { ...input })], KEYS);
    expect(stepAt((await cloud.plan()).plan, 'it').diagnostics).toMatchObject([
      { code: 'NOT_FOUND', hint: expect.stringContaining('did you mean "password"') },
    ]);
    expect(readsOf(cloud, 'secrets/pasword') + readsOf(cloud, 'secrets/key')).toBe(1);
  });

  test.each([
    account('service-123', 'gcp-sa-pubsub'),
    account('service-123', 'compute-system'),
    account('bq-123', 'bigquery-encryption'),
    account('theirs', 'their-project'),
    account('Worker'),
    'serviceAccount:123-compute@developer.gserviceaccount.com',
    'serviceAccount:acme-logs@appspot.gserviceaccount.com',
    'serviceAccount:acme-logs.svc.id.goog[shop/web]',
    'user:ann@acme.example',
  ])('is not read for a grant to %s', async (member) => {
    const cloud = await openProject();
    expect(await warningsOf(cloud, [WORKER, grantTo(member)])).toEqual([]);
    expect(readsOf(cloud, 'serviceAccounts/')).toBe(readsOf(cloud, 'serviceAccounts/worker'));
  });

  test('is not read if the log owns it', async () => {
    const cloud = await openProjectWith([VPC], { ...KEYS, stack: 'network' });
    expect(await warningsOf(cloud, [subnet('main')])).toEqual([]);
    expect(readsOf(cloud, 'networks/main')).toBe(0);
  });

  test('is not read outside a guard', async () => {
    const cloud = await openProject();
    const steps = [subnet(`${FOREIGN_PROJECT}/global/networks/theirs`), router('ours')];
    expect(await warningsOf(cloud, steps, { guard: { require_org: '123456789012' } })).toEqual(one('networks/ours'));
    expect(readsOf(cloud, FOREIGN_PROJECT)).toBe(0);
  });

  test('shares the read of a parent that the step has sent already', async () => {
    const cloud = await openProject();
    const nat = ensure('nat', 'compute.routers.nats', { router: 'egde', natIpAllocateOption: 'AUTO_ONLY' });
    expect(await warningsOf(cloud, [VPC, router('main'), nat])).toEqual(one('did you mean "edge"'));
    expect(readsOf(cloud, 'routers/egde')).toBe(1);
  });

  test.each<[string, Step[]]>([
    ['the nearest is "main"', [VPC, subnet('backbone')]],
    ['serviceAccounts/nobody@', [VPC, runningAs('nobody@acme-logs.iam.gserviceaccount.com')]],
    [
      'instances/orders',
      [
        service({
          volumes: [{ name: 'cloudsql', cloudSqlInstance: { instances: ['acme-logs:europe-west1:orders'] } }],
        }),
      ],
    ],
    ['b/archive', [ensure('audit', 'logging.sinks', { destination: 'storage.googleapis.com/archive' })]],
    ['did you mean "worker@acme-logs.iam.gserviceaccount.com"', [WORKER, service({ serviceAccount: 'robot' })]],
    [
      `did you mean "pubsub.googleapis.com/${PROJECT}/topics/logs"`,
      [
        ensure('logs', 'pubsub.topics'),
        ensure('audit', 'logging.sinks', { destination: `pubsub.googleapis.com/${PROJECT}/topics/lgos` }),
      ],
    ],
    [
      `did you mean "https://www.googleapis.com/compute/v1/${PROJECT}/global/networks/main"`,
      [
        VPC,
        ensure('inbound', 'dns.policies', {
          networks: [{ networkUrl: `https://www.googleapis.com/compute/v1/${PROJECT}/global/networks/mian` }],
        }),
      ],
    ],
    [`did you mean "${account('worker')}"`, [WORKER, grantTo(account('wroker'))]],
    [`${PROJECT}/roles/deployer`, [grantTo('user:ann@acme.example', `${PROJECT}/roles/deployer`)]],
    [`did you mean "${PROJECT}/secrets/password/versions/latest"`, [SECRET, mirror('pasword')]],
    [
      'did you mean "gs://images/disk.tar.gz"',
      [
        ensure('images', 'storage.buckets', { location: 'EU' }),
        ensure('boot', 'compute.disks', { sourceStorageObject: 'gs://imgaes/disk.tar.gz' }),
      ],
    ],
    [
      '"nextHopNetwork" means',
      [VPC, ensure('out', 'compute.routes', { network: 'main', destRange: '10.0.0.0/8', nextHopNetwork: 'mian' })],
    ],
    ['subnetworks/main', [VPC, machine({ subnetwork: 'main' })]],
    ['did you mean "main"', [VPC, ensure('apps', 'container.clusters', { network: 'mian', initialNodeCount: 1 })]],
  ])('is found in each spelling: %s', async (text, steps) => {
    expect(await warningsOf(await openProject(), steps)).toEqual(one(text));
  });

  test.each<[string, Step[]]>([
    [
      'an automatic subnet',
      [ensure('main', 'compute.networks', { autoCreateSubnetworks: true }), machine({ subnetwork: 'main' })],
    ],
    ['a boot disk', [VPC, machine({ network: 'main' }), ensure('copy', 'compute.disks', { sourceDisk: 'jump' })]],
    ['the latest version of a declared secret', [SECRET, mirror('password')]],
    ['a default account', [VPC, runningAs('123-compute@developer.gserviceaccount.com')]],
    ['the keyword for a default account', [VPC, runningAs('default')]],
    ["a declared account's id, which Cloud Run may take", [WORKER, service({ serviceAccount: 'worker' })]],
    ['the default network of a new API', [API, router('default')]],
    [
      "a secret under its project's number",
      [
        ensure('key', 'secretmanager.secrets', { replication: { automatic: {} } }),
        service({ volumes: [{ name: 'key', secret: { secret: 'projects/123/secrets/key' } }] }),
      ],
    ],
    [
      "a range in a Shared VPC's host",
      [
        ensure('host', 'compute.networks', { project: 'their-project' }),
        ensure('range', 'compute.addresses', { project: 'their-project' }),
        ensure('cache', 'redis.instances', {
          tier: 'BASIC',
          memorySizeGb: 1,
          authorizedNetwork: `${FOREIGN_PROJECT}/global/networks/host`,
          reservedIpRange: 'range',
        }),
      ],
    ],
  ])('is none: %s', async (_, steps) => {
    expect(await warningsOf(await openProject(), steps)).toEqual([]);
  });

  test('in a new project is warned of only if a name is near', async () => {
    const steps = [project('project', { project_id: 'acme-new', parent: ORG }), VPC, subnet('mian'), router('default')];
    expect(await warningsOf(await openProject(), steps, { project: 'acme-new' })).toEqual(one('networks/mian'));
  });

  test("in a new project, where no policy is read, may be a grant's resource", async () => {
    const grantOn = (id: string) =>
      google(id, 'iam.bindings.ensure', {
        resource: `//pubsub.googleapis.com/projects/acme-new/topics/${id}`,
        role: 'roles/pubsub.viewer',
        member: 'group:ops@acme.example',
      });
    const topic = ensure('topic', 'pubsub.topics', { name: 'orders' });
    const steps = [
      project('project', { project_id: 'acme-new', parent: ORG }),
      topic,
      grantOn('orders'),
      grantOn('odrers'),
    ];
    expect(await warningsOf(await openProject(), steps, { project: 'acme-new' })).toEqual(
      one('did you mean "//pubsub.googleapis.com/projects/acme-new/topics/orders"'),
    );
  });

  test("is none for a version that waits for its secret, and names it by the project's number", async () => {
    const cloud = await openProject();
    cloud.emulator.addFault({
      path: 'projects/123/',
      action: {
        kind: 'respond',
        status: 404,
        body: { error: { code: 404, status: 'NOT_FOUND', message: 'Secret not found.' } },
      },
    });
    const version = google('it', 'secretmanager.secrets.versions.ensure', {
      secret: 'projects/123/secrets/password',
      generate: { length: 32 },
    });
    cloud.declare([SECRET, { ...version, depends_on: ['key'] }], KEYS);
    expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject({ change: 'create', diagnostics: [] });
  });

  test('under --emulator is warned of only if a name is near', async () => {
    const folder = emulatedFolder();
    const defaults = { ...KEYS, stack: 's', reconcile: 'enforce', auth: { type: 'gcp_adc' } };
    folder.write(playbookText({ defaults, steps: [VPC, subnet('vpcs'), router('backbone')] }));
    expect(complaintsOf(await folder.plan())).toEqual(one('networks/vpcs'));
  });

  test('is warned of by validate only if it is the name of a step of that kind', async () => {
    const cloud = await openProject();
    cloud.declare([VPC, subnet('vpc'), router('apps'), machine({ network: 'mian' })], KEYS);
    const ended = await cloud.run(['validate', 'playbook.yaml', '--format', 'json']);
    expectExit(ended, 0);
    expect(JSON.parse(ended.stdout).diagnostics).toMatchObject([
      { address: 'apps', code: 'REFERENCE_NOT_FOUND', severity: 'warning' },
    ]);
    expect(cloud.emulator.requests).toEqual([]);
  });
});

const withAddress = machine({ network: 'main', accessConfigs: [{ natIP: '{{ steps.ip.resource.address }}' }] });
const group = (more = {}) =>
  ensure('neg', 'compute.networkEndpointGroups', {
    networkEndpointType: 'SERVERLESS',
    cloudRun: { urlMask: '<service>' },
    ...more,
  });

test.each<[string, string, Step[]]>([
  ['did you mean "main"', 'not found', [subnet('vpc')]],
  ['only in a region, and this one is global', 'only allowed in regional scope', [group()]],
  [`write ${IMAGE}`, 'URL is malformed', [machine({ network: 'main' }, 'debian-cloud/debian-12')]],
  ['write a full name', 'URL is malformed', [router('acme-logs/main')]],
  [
    'write region: europe-west1 in the input of step "ip"',
    'not found in region',
    [ensure('ip', 'compute.addresses'), withAddress],
  ],
  [
    'which is in us-east1',
    'scope of the instance',
    [subnet('main', { region: 'us-east1' }), machine({ subnetwork: '{{ steps.apps.resource.selfLink }}' })],
  ],
])('the plan says %s, and the realistic emulator refuses the request', async (warning, refusal, steps) => {
  const cloud = await openRealisticCloud({
    seed: { projects: [{ projectId: 'acme-logs', parent: ORG, billingAccountName: ACCOUNT }] },
  });
  const poll = { interval_ms: 10_000 };
  cloud.declare([API, VPC], { ...KEYS, poll });
  await cloud.applied();
  expect(await warningsOf(cloud, [API, VPC, ...steps], { poll })).toEqual(one(warning));
  const applied = await cloud.converge();
  expectExit(applied, steps.length === 1 ? 6 : 7);
  expect(applied.stdout).toContain(refusal);
});

test.each<[string, Step]>([
  ['resource.email', runningAs('worker')],
  ['storage.googleapis.com/<bucket>', ensure('audit', 'logging.sinks', { destination: 'archive' })],
  ["the API's host", ensure('audit', 'logging.sinks', { destination: `${PROJECT}/topics/logs` })],
  [
    'resource.connectionName',
    service({ volumes: [{ name: 'cloudsql', cloudSqlInstance: { instances: ['orders'] } }] }),
  ],
  [
    '<project>.<dataset>.<table>',
    ensure('rows', 'pubsub.subscriptions', { topic: 'logs', bigqueryConfig: { table: 'events.clicks' } }),
  ],
  ['/disks/', ensure('golden', 'compute.images', { sourceDisk: 'boot' })],
  [
    '/networks/',
    ensure('files', 'storage.buckets', { location: 'EU', ipFilter: { vpcNetworkSources: [{ network: 'main' }] } }),
  ],
  [
    'resource.selfLink',
    google('use', 'compute.firewallPolicies.associations.ensure', {
      name: `${PROJECT}/global/firewallPolicies/base/associations/use`,
      attachmentTarget: 'main',
    }),
  ],
])('a value that is too short for Google leads to %s', async (form, step) => {
  const others = [
    VPC,
    WORKER,
    ensure('logs', 'pubsub.topics'),
    google('base', 'compute.firewallPolicies.ensure', { name: `${PROJECT}/global/firewallPolicies/base` }),
  ];
  expect(await warningsOf(await openProject(), [...others, step])).toEqual(one(form));
});

test('places that fit give no warning, and neither does a step that writes nothing', async () => {
  const region = { region: KEYS.region };
  expect(
    await warningsOf(await openProject(), [VPC, group(region), ensure('ip', 'compute.addresses', region), withAddress]),
  ).toEqual([]);
  expect(await warningsOf(await openProjectWith([group()], KEYS), [group()])).toEqual([]);
});

test("a DNS policy's short network becomes a link, and orders its step", async () => {
  const cloud = await openProject();
  cloud.declare([VPC, ensure('inbound', 'dns.policies', { networks: [{ networkUrl: 'main' }] })], KEYS);
  const networks = [{ networkUrl: `https://www.googleapis.com/compute/v1/${PROJECT}/global/networks/main` }];
  expect((await cloud.plan()).plan.steps[1]).toMatchObject({ depends_on: ['vpc'], desired: { networks } });
});

test('a short name may end in a filtered result', async () => {
  const cloud = await openProjectWith([VPC], KEYS);
  cloud.declare([VPC, ensure('topic', 'pubsub.topics', { name: 't-{{ steps.vpc.resource.name | upper }}' })], KEYS);
  expect((await cloud.plan()).plan.steps[1]).toMatchObject({
    change: 'create',
    desired: { name: `${PROJECT}/topics/t-MAIN` },
  });
});

test.each([`${PROJECT}/regions/europe-west1/routers/edge`, 'edge'])(
  'a router named %s sends its network in full',
  async (name) => {
    const network = `${PROJECT}/global/networks/main`;
    const cloud = await openProject();
    cloud.declare([ensure('edge', 'compute.routers', { name, network: 'main' })], KEYS);
    expect((await cloud.plan()).plan.steps[0]).toMatchObject({ desired: { network } });
  },
);

describe('a resource in another region', () => {
  const abroad = { ...subnet('main', { region: 'us-east1', ipCidrRange: '10.1.0.0/24' }), step: 'abroad' };
  const inSubnet = (subnetwork: string) => service({ vpcAccess: { networkInterfaces: [{ subnetwork }] } });

  test.each<[string, Step[]]>([
    ["a group's service", [service({}), group({ region: 'us-east1', cloudRun: { service: 'web' } })]],
    ["a cluster's subnet", [abroad, ensure('gke', 'container.clusters', { subnetwork: 'apps', initialNodeCount: 1 })]],
    ["a service's subnet", [abroad, inSubnet('apps')]],
    ['by its full name', [abroad, inSubnet(`${PROJECT}/regions/us-east1/subnetworks/apps`)]],
    ['by its result', [abroad, inSubnet('{{ steps.abroad.resource.name }}')]],
  ])('has to move, since no spelling reaches it: %s', async (_, steps) => {
    const warnings = await warningsOf(await openProject(), [VPC, ...steps]);
    expect(warnings).toEqual(one('put both in one region'));
    expect(warnings[0]).not.toMatch(/did you mean|not a step's/);
  });

  test("is not suggested before its namesake in the step's own region", async () => {
    const steps = [VPC, abroad, subnet('main'), machine({ subnetwork: 'aps' })];
    expect(await warningsOf(await openProject(), steps)).toEqual(one('did you mean "apps", which step "apps"'));
  });
});

test.each([
  ['compute.addresses', { addressType: 'INTERNAL', subnetwork: 'apps' }],
  ['compute.backendServices', { loadBalancingScheme: 'INTERNAL' }],
  ['compute.forwardingRules', { loadBalancingScheme: 'INTERNAL' }],
])('an internal one of %s is warned of until it has a region', async (kind, input) => {
  const cloud = await openProject();
  const warningsWith = (place: object) =>
    warningsOf(cloud, [VPC, subnet('main'), ensure('inner', kind, { ...input, ...place })]);
  expect(await warningsWith({})).toEqual(one('only in a region, and this one is global'));
  expect(await warningsWith({ region: KEYS.region })).toEqual([]);
});
