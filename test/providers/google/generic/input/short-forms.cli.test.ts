import { describe, expect, it } from 'vitest';
import type { PlanDocument } from '../../../../support/cloud/contract.ts';
import { ACCOUNT, type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google, link, playbookText, type Step, yamlText } from '../../../../support/cloud/playbooks.ts';
import { errorsIn } from '../../../../support/scenes/language.ts';

const KEYS = { project: 'acme-shop', region: 'europe-west1', zone: 'europe-west1-b' };
const P = 'projects/acme-shop';
const [GLOBAL, REGION, ZONE] = [`${P}/global`, `${P}/regions/europe-west1`, `${P}/zones/europe-west1-b`];
const LOCATION = `${P}/locations/europe-west1`;

type Input = Record<string, unknown>;
const ensure = (kind: string, input: Input, tool: Input = {}, step = 'it') =>
  google(step, `${kind}.ensure`, input, tool);
const topic = (name: string, tool: Input = {}) => ensure('pubsub.topics', { name }, tool, name);

async function cloudOf(steps: readonly Step[], defaults: Input = KEYS, files: Record<string, object> = {}) {
  const cloud = await openCloudInside();
  cloud.writeText(
    'playbook.yaml',
    playbookText({ steps, defaults: { reconcile: 'enforce', auth: { type: 'gcp_adc' }, ...defaults } }),
  );
  for (const [file, content] of Object.entries(files)) cloud.writeText(file, yamlText(content));
  return cloud;
}

async function planIn(cloud: Cloud) {
  const ended = await cloud.run(['plan', 'playbook.yaml', '--emulator', '--format', 'json']);
  const plan: PlanDocument = JSON.parse(ended.stdout);
  expect(plan.diagnostics.filter(({ severity }: Input) => severity === 'error')).toEqual([]);
  expect(plan.digest).toMatch(/^\w{64}$/);
  return plan;
}

const planOf = async (...parts: Parameters<typeof cloudOf>) => planIn(await cloudOf(...parts));
const desiredOf = async (...parts: Parameters<typeof cloudOf>) => stepAt(await planOf(...parts), 'it').desired;
const errorsOf = async (...parts: Parameters<typeof cloudOf>) => (await errorsIn(await cloudOf(...parts))).split('\n');

it('a short playbook has the digest of its long form', async () => {
  const forms: [string, Input, Input][] = [
    ['serviceusage.services.enable', { services: ['run.googleapis.com'] }, { project_id: 'acme-shop' }],
    ['compute.networks.ensure', { name: 'web' }, { name: `${GLOBAL}/networks/web` }],
    [
      'compute.subnetworks.ensure',
      { name: 'web', network: 'web', ipCidrRange: '10.0.0.0/24' },
      { name: `${REGION}/subnetworks/web`, network: `${GLOBAL}/networks/web` },
    ],
    [
      'compute.instances.ensure',
      { name: 'web', machineType: 'e2-small', networkInterfaces: [{ subnetwork: 'web' }] },
      {
        name: `${ZONE}/instances/web`,
        machineType: 'zones/europe-west1-b/machineTypes/e2-small',
        networkInterfaces: [{ subnetwork: `${REGION}/subnetworks/web` }],
      },
    ],
    ['sqladmin.instances.ensure', { name: 'main' }, { name: `${P}/instances/main`, region: 'europe-west1' }],
    [
      'sqladmin.instances.databases.ensure',
      { instance: 'main', name: 'orders' },
      { name: `${P}/instances/main/databases/orders`, instance: undefined },
    ],
    ['storage.buckets.ensure', { name: 'acme-files', location: 'EU' }, { project: 'acme-shop' }],
    [
      'iam.serviceAccounts.ensure',
      { name: 'deployer' },
      { name: `${P}/serviceAccounts/deployer@acme-shop.iam.gserviceaccount.com` },
    ],
    [
      'cloudresourcemanager.projects.iam.ensure_binding',
      { role: 'roles/viewer', member: '{{ steps.s7.resource.member }}' },
      { project_id: 'acme-shop' },
    ],
    ['secretmanager.secrets.ensure', { name: 'key' }, { name: `${P}/secrets/key` }],
    ['secretmanager.secrets.versions.ensure', { secret: 'key', generate: {} }, { secret: `${P}/secrets/key` }],
    ['monitoring.alertPolicies.ensure', { displayName: 'Errors' }, { parent: P }],
    ['cloudresourcemanager.tagKeys.ensure', { shortName: 'env' }, { parent: P }],
    ['run.services.list', {}, { parent: LOCATION }],
    [
      'dns.managedZones.rrsets.ensure',
      { zone: 'acme', name: 'www.acme.example.', type: 'A' },
      { zone: undefined, type: undefined, name: `${P}/managedZones/acme/rrsets/www.acme.example./A` },
    ],
    [
      'compute.networks.peerings.ensure',
      { from: 'web', name: 'to-data', network: 'data' },
      { from: undefined, name: `${GLOBAL}/networks/web/peerings/to-data`, network: `${GLOBAL}/networks/data` },
    ],
  ];
  const short = await planOf(forms.map(([action, input], at) => google(`s${at}`, action, input)));
  const long = await planOf(
    forms.map(([action, input, more], at) => google(`s${at}`, action, { ...input, ...more })),
    {},
  );
  const essence = ({ steps }: typeof short) =>
    steps.map(({ urn, would_call, depends_on }: Input) => ({ urn, would_call, depends_on }));
  expect(essence(short)).toEqual(essence(long));
  expect(short.digest).toBe(long.digest);
});

it.each<[string, string, Input, Input?]>([
  [`${GLOBAL}/addresses/a`, 'compute.addresses', {}],
  [`${P}/regions/us-east1/addresses/a`, 'compute.addresses', { region: 'us-east1' }],
  [`${P}/regions/us-east1/healthChecks/a`, 'compute.healthChecks', {}, { input: { region: 'us-east1' } }],
  [`${ZONE}/disks/a`, 'compute.disks', {}],
  [`${P}/regions/us-east1/disks/a`, 'compute.disks', { region: 'us-east1' }],
  [`${LOCATION}/clusters/a`, 'container.clusters', {}],
  [`${P}/locations/us-east1-b/clusters/a`, 'container.clusters', { location: 'us-east1-b' }],
  [`${P}/locations/europe-west1-b/instances/a`, 'file.instances', {}],
  [
    `${P}/locations/global/workloadIdentityPools/pool`,
    'iam.workloadIdentityPools',
    { name: 'pool' },
    { input: { location: 'EU' } },
  ],
  [`${P}/managedZones/a`, 'dns.managedZones', {}, { input: { location: 'EU' } }],
  [`projects/acme-logs/locations/us/jobs/a`, 'run.jobs', {}, { input: { project: 'acme-logs', location: 'us' } }],
  [
    `${LOCATION}/jobs/a`,
    'run.jobs',
    { name: `${LOCATION}/jobs/a` },
    { input: { project: 'acme-logs', location: 'us' } },
  ],
  [
    'projects/acme-keys/locations/eu/keyRings/r/cryptoKeys/a',
    'cloudkms.keyRings.cryptoKeys',
    { keyRing: 'projects/acme-keys/locations/eu/keyRings/r' },
  ],
  [
    'projects/acme-db/instances/main/users/a',
    'sqladmin.instances.users',
    { parent: 'projects/acme-db/instances/main', type: 'CLOUD_IAM_USER' },
  ],
  [
    `${P}/instances/main/drReplicas/failover`,
    'sqladmin.instances.drReplicas',
    { name: undefined, instance: 'main', failoverDrReplicaName: 'spare' },
  ],
  [`${LOCATION}/instances/a`, 'file.instances', { tier: 'REGIONAL' }],
  [`${P}/locations/global/buckets/_Default`, 'logging.buckets', { name: '_Default' }],
  [`${LOCATION}/buckets/a`, 'logging.buckets', {}],
  [
    `${P}/managedZones/z/rrsets/a.example./A`,
    'dns.managedZones.rrsets',
    { managedZone: 'z', name: 'a.example.', type: 'A' },
  ],
  [`${ORG}/sinks/a`, 'logging.sinks', { parent: ORG }],
  [`${P}/sinks/a`, 'logging.sinks', {}, { input: { organization: '1' } }],
  [
    'projects/acme-ci/serviceAccounts/deployer@acme-ci.iam.gserviceaccount.com',
    'iam.serviceAccounts',
    { name: 'deployer@acme-ci.iam.gserviceaccount.com' },
  ],
])('a step is at %s', async (name, kind, input, defaults) => {
  expect(await desiredOf([ensure(kind, { name: 'a', ...input })], { ...KEYS, ...defaults })).toMatchObject({ name });
});

it('defaults.input leaves the released steps of other kinds as they were', async () => {
  const defaults = { ...KEYS, input: { project: 'acme-logs', instance: 'other' } };
  const list = google('list', 'sqladmin.instances.users.list', { parent: `${P}/instances/main` });
  const service = ensure('run.services', { name: `${LOCATION}/services/web` }, {}, 'web');
  const seen = google('seen', 'run.services.describe', { name: '{{ steps.web.resource.name }}' });
  const cloud = await cloudOf([list, service, seen], defaults);
  const { steps } = await cloud.json('plan', 'playbook.yaml', '--offline');
  const urls = steps.map(({ would_call }: { would_call: { url: string }[] }) =>
    would_call[0]?.url.replace(/.*\/v\d\//, ''),
  );
  expect(urls.sort()).toEqual([
    '(known after apply: web.resource.name)',
    `${P}/instances/main/users`,
    `${LOCATION}/services?serviceId=web`,
  ]);
});

it("a parent may be another step's name, whether Google returns its id or its full name", async () => {
  const apis = ['container', 'cloudkms', 'compute'].map((api) => `${api}.googleapis.com`);
  const pool = (step: string, from: string) =>
    ensure('container.clusters.nodePools', { cluster: `{{ steps.${from}.resource.name }}`, name: step }, {}, step);
  const cloud = await cloudOf([
    google('apis', 'serviceusage.services.enable', { services: apis }),
    ensure('container.clusters', { name: 'apps', initialNodeCount: 1 }, {}, 'cluster'),
    google('seen', 'container.clusters.describe', { name: 'apps' }),
    pool('declared', 'cluster'),
    pool('read', 'seen'),
    ensure('cloudkms.keyRings', { name: 'ring' }, { project: 'acme-shop', region: 'us-east1' }, 'ring'),
    ensure('cloudkms.keyRings.cryptoKeys', {
      keyRing: '{{ steps.ring.resource.name }}',
      name: 'key',
      purpose: 'ENCRYPT_DECRYPT',
    }),
  ]);
  expectExit(
    await cloud.run(['apply', 'playbook.yaml', '--emulator', '--confirm', (await planIn(cloud)).digest ?? '']),
    0,
  );
  const plan = await planIn(cloud);
  expect(['declared', 'read', 'it'].map((step) => stepAt(plan, step).urn?.replace(/.*:/, ''))).toEqual([
    `${LOCATION}/clusters/apps/nodePools/declared`,
    `${LOCATION}/clusters/apps/nodePools/read`,
    `${P}/locations/us-east1/keyRings/ring/cryptoKeys/key`,
  ]);
});

const module = (workflow: readonly Step[], more: Input = {}) => ({
  apiVersion: 'infra/v1',
  metadata: { name: 'm' },
  ...more,
  workflow,
});
const use = (keys: Input = {}): Step => ({ step: 'm', use: './m.yaml', ...keys });

it('the nearest key wins, labels add up, and templates read the same values', async () => {
  const seen = { seen: '{{ infra.project }}_{{ infra.region }}' };
  const job = (name: string, tool: Input = {}) => ensure('run.jobs', { name, labels: seen }, tool, name);
  const plan = await planOf(
    [
      job('plain'),
      job('own', { project: '{{ infra.project }}-eu', labels: { tier: 'own', org: null } }),
      { ...job('looped', { region: '{{ iter.region }}' }), loop: { in: ['us-east1'], iterator: 'region' } },
      use({ project: 'acme-used', labels: { tier: 'used' } }),
    ],
    { project: 'acme-shop', labels: { tier: 'playbook' } },
    {
      'infra.yaml': { defaults: { project: 'acme-far', region: 'europe-west1', labels: { org: 'acme' } } },
      'm.yaml': module([job('inner')], { defaults: { region: 'us-west1' } }),
    },
  );
  const at = (project: string, region: string, name: string, labels: Input) => ({
    name: `projects/${project}/locations/${region}/jobs/${name}`,
    labels: { ...labels, seen: `${project}_${region}` },
  });
  expect(['plain', 'own', 'looped[us-east1]', 'm/inner'].map((step) => stepAt(plan, step).desired)).toEqual([
    at('acme-shop', 'europe-west1', 'plain', { org: 'acme', tier: 'playbook' }),
    at('acme-shop-eu', 'europe-west1', 'own', { tier: 'own' }),
    at('acme-shop', 'us-east1', 'looped', { org: 'acme', tier: 'playbook' }),
    at('acme-used', 'us-west1', 'inner', { org: 'acme', tier: 'used' }),
  ]);
});

it("the key project may be the result of the project's own step, or of a read", async () => {
  const project = google('project', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-shop', parent: ORG });
  const plan = await planOf([topic('orders'), project], { project: '{{ steps.project.resource.projectId }}' });
  expect(stepAt(plan, 'orders')).toMatchObject({ desired: { name: `${P}/topics/orders` }, depends_on: ['project'] });

  const cloud = await openCloudInside();
  cloud.write({ steps: [project] });
  expectExit(await cloud.apply((await cloud.plan()).plan.digest), 0);
  const read = google('read', 'cloudresourcemanager.projects.describe', { project_id: 'acme-shop' });
  cloud.write({ steps: [read, topic('orders')], defaults: { project: '{{ steps.read.resource.displayName }}' } });
  expect(stepAt((await cloud.plan()).plan, 'orders').urn).toBe(`google:pubsub:topics:${P}/topics/orders`);
});

it('a shipped module plans the same from the keys as from its inputs', async () => {
  const steps = (given: Input) => [
    { step: 'network', use: 'infra/network', with: given },
    { step: 'db', use: 'infra/postgres', with: given },
    { step: 'app', use: 'infra/run-service', with: { ...given, image: 'web:1' } },
    { step: 'gke', use: 'infra/gke-cluster', with: given },
    { step: 'lb', use: 'infra/https-load-balancer', with: { ...given, service: 'app', domain: 'acme.example' } },
  ];
  const { digest } = await planOf(steps({ project: KEYS.project, region: KEYS.region }), {});
  expect((await planOf(steps({}))).digest).toBe(digest);
  const elsewhere = { project: 'acme-other', region: 'us-east1', zone: 'us-east1-b' };
  expect((await planOf(steps({ project: KEYS.project, region: KEYS.region }), elsewhere)).digest).toBe(digest);
});

describe('no place is guessed', () => {
  const hostNetwork = ensure('compute.networks', { name: 'shared' }, { project: 'acme-host' }, 'net');
  const otherInstance = ensure('sqladmin.instances', { name: 'main' }, { project: 'acme-host' }, 'db');
  const machine = (nic: Input, tool: Input = {}) =>
    ensure('compute.instances', { name: 'web', networkInterfaces: [nic] }, tool);
  const takesProject = {
    'm.yaml': module([topic('orders'), topic('refunds')], { inputs: { project: { type: 'string' } } }),
  };

  it.each<[string, ...Parameters<typeof cloudOf>]>([
    [
      'write region: europe-west1 in defaults or on the step',
      [ensure('run.jobs', { name: 'a' })],
      { project: 'acme-shop' },
    ],
    ['write instance: <name> in the input', [ensure('sqladmin.instances.users', { name: 'a' })]],
    ['write region: europe-west1 in defaults', [ensure('sqladmin.instances', { name: 'a' })], { project: 'acme-shop' }],
    ['write location: EU', [ensure('bigquery.datasets', { name: 'sales' })]],
    ['write location: EU', [ensure('storage.buckets', { name: 'acme-files' })]],
    ['write project: acme-shop in the input', [google('it', 'pubsub.topics.delete', { name: 'orders' })]],
    [
      'write project_id: acme-shop in the input',
      [google('it', 'serviceusage.services.disable', { service: 'run.googleapis.com' })],
    ],
    ['write project_id: acme-shop in the input', [google('it', 'cloudbilling.projects.unlink', {})]],
    [
      'write project_id: acme-shop in the input',
      [
        google('it', 'cloudresourcemanager.projects.iam.ensure_binding', {
          role: 'roles/viewer',
          member: 'group:a@acme.example',
          authoritative: 'role',
        }),
      ],
    ],
    ['"project_id" is missing', [google('it', 'cloudresourcemanager.projects.ensure', { parent: ORG })]],
    ['needs the input "project"', [{ step: 'it', use: 'infra/project' }]],
    ['write project: acme-shop in defaults', [{ step: 'it', use: 'infra/network' }], { region: 'us-east1' }],
    ['does not use its key "region"', [ensure('compute.addresses', { name: 'a' }, { region: 'us-east1' })]],
    ['does not use its key "zone"', [ensure('container.clusters', { name: 'a' }, { zone: 'us-east1-b' })]],
    [
      'does not use its key "project"',
      [ensure('pubsub.topics', { name: `${P}/topics/orders` }, { project: 'acme-host' })],
    ],
    [
      'No step of ./m.yaml uses the key "zone"',
      [use({ zone: 'us-east1-b' })],
      KEYS,
      { 'm.yaml': module([topic('orders')]) },
    ],
    ['write zone: us-east1-b', [machine({}, { region: 'us-east1' })]],
    [
      'write zone: us-east1-b beside `use`',
      [use({ with: { region: 'us-east1' } })],
      KEYS,
      { 'm.yaml': module([machine({})], { inputs: { region: { type: 'string' } } }) },
    ],
    [
      'write instance: projects/acme-host/instances/main',
      [
        otherInstance,
        ensure('sqladmin.instances', { name: 'main' }, {}, 'namesake'),
        ensure('sqladmin.instances.users', { instance: '{{ steps.db.resource.name }}', name: 'a' }),
      ],
    ],
    [
      'write network: projects/acme-host/global/networks/shared',
      [
        google('net', 'compute.networks.describe', { project: 'acme-host', name: 'shared' }),
        ensure('compute.firewalls', { name: 'a', network: '{{ steps.net.resource.name }}' }),
      ],
    ],
    ['write project: acme-host beside `use`', [use({ with: { project: 'acme-host' } })], KEYS, takesProject],
    [
      'write network: projects/acme-host/global/networks/shared',
      [hostNetwork, ensure('compute.firewalls', { name: 'a', network: 'shared' })],
    ],
    [
      'write network: projects/acme-host/global/networks/shared',
      [hostNetwork, machine({ network: '{{ steps.net.resource.name }}' })],
    ],
    [
      'write instance: projects/acme-host/instances/main',
      [otherInstance, ensure('sqladmin.instances.users', { instance: 'main', name: 'a' })],
    ],
    [
      'write instance: projects/acme-host/instances/main',
      [otherInstance, ensure('sqladmin.instances.users', { instance: '{{ steps.db.resource.name }}', name: 'a' })],
    ],
    [
      'write defaultService: backendServices/web, or defaultService: backendBuckets/web',
      [ensure('compute.urlMaps', { name: 'a', defaultService: 'web' })],
    ],
    [
      `write subnetwork: ${P}/regions/{region}/subnetworks/web`,
      [
        ensure('compute.instanceTemplates', {
          name: `${GLOBAL}/instanceTemplates/a`,
          properties: { networkInterfaces: [{ subnetwork: 'web' }] },
        }),
      ],
    ],
    ['must be the id of a project', [topic('orders')], { project: ['acme-shop'] }],
    ['must be a mapping of strings', [topic('orders')], { ...KEYS, labels: ['shop'] }],
  ])('one error: %s', async (text, ...parts) => {
    expect(await errorsOf(...parts)).toEqual([expect.stringContaining(text)]);
  });

  it('the errors have codes of their own', async () => {
    const steps = [machine({}, { region: 'us-east1' }), topic('orders', { zone: 'us-east1-b' })];
    expect((await errorsOf(steps)).map((line) => line.split(' ')[1])).toEqual(['PLACE_CONFLICT', 'PLACE_UNUSED']);
  });

  it("a default's undefined variable is an error only for a step that uses the key", async () => {
    const defaults = { ...KEYS, zone: '{{ workload.zone }}' };
    expect(await desiredOf([ensure('run.jobs', { name: 'a' })], defaults)).toEqual({ name: `${LOCATION}/jobs/a` });
    expect(await errorsOf([machine({})], defaults)).toEqual([expect.stringContaining('TEMPLATE_UNDEFINED')]);
  });

  it('a zone outside a nearer region is no error while no step uses it', async () => {
    const job = ensure('run.jobs', { name: 'a' }, { region: 'us-east1' });
    expect(await desiredOf([job])).toEqual({ name: `${P}/locations/us-east1/jobs/a` });
  });
});

it.each<[string, Input, Input]>([
  ['compute.urlMaps', { defaultService: 'backendBuckets/web' }, { defaultService: `${GLOBAL}/backendBuckets/web` }],
  ['compute.targetHttpProxies', { region: 'us-east1', urlMap: 'web' }, { urlMap: `${P}/regions/us-east1/urlMaps/web` }],
  [
    'compute.instanceGroupManagers',
    { instanceTemplate: 'web' },
    { instanceTemplate: `${GLOBAL}/instanceTemplates/web` },
  ],
  [
    'cloudscheduler.jobs',
    { name: 'projects/acme-ci/locations/us-east1/jobs/a', pubsubTarget: { topicName: 'ticks' } },
    { pubsubTarget: { topicName: 'projects/acme-ci/topics/ticks' } },
  ],
  [
    'compute.disks',
    { type: 'pd-ssd', resourcePolicies: ['daily'] },
    { type: 'zones/europe-west1-b/diskTypes/pd-ssd', resourcePolicies: [`${REGION}/resourcePolicies/daily`] },
  ],
  ['compute.disks', { region: 'us-east1', type: 'pd-ssd' }, { type: 'regions/us-east1/diskTypes/pd-ssd' }],
  ['compute.instanceGroups', { instances: ['web'] }, { instances: [`${ZONE}/instances/web`] }],
  // Google takes these as they are.
  [
    'compute.instances',
    { networkInterfaces: [{ network: 'default' }] },
    { networkInterfaces: [{ network: 'default' }] },
  ],
  ['container.clusters', { network: 'web', subnetwork: 'web' }, { network: 'web', subnetwork: 'web' }],
  ['compute.forwardingRules', { target: 'all-apis', IPAddress: 'web' }, { target: 'all-apis', IPAddress: 'web' }],
  [
    'compute.firewalls',
    { project: 'acme-shop', network: 'web' },
    { network: 'projects/acme-shop/global/networks/web' },
  ],
])('the references of %s', async (kind, input, expected) => {
  expect(await desiredOf([ensure(kind, { name: 'a', ...input })])).toMatchObject(expected);
});

describe('labels', () => {
  const labels = { team: 'shop' };
  const channel = (own: Input = {}) =>
    ensure('monitoring.notificationChannels', { displayName: 'Ops', type: 'email', ...own });

  it.each<[Step, Input]>([
    [ensure('container.clusters', { name: 'a' }), { resourceLabels: labels }],
    [
      ensure('sqladmin.instances', { name: 'a', settings: { tier: 'db-f1-micro' } }),
      { settings: { tier: 'db-f1-micro', userLabels: labels } },
    ],
    [ensure('cloudresourcemanager.projects', { project_id: 'acme-shop', parent: ORG }), { labels }],
    [ensure('pubsub.topics', { name: 'orders', labels: "{{ {'team': 'web'} }}" }), { labels: { team: 'web' } }],
    [
      channel({ labels: { email_address: 'a@acme.example' } }),
      { labels: { email_address: 'a@acme.example' }, userLabels: labels },
    ],
  ])('go to the field of their kind %#', async (step, expected) => {
    const desired = (await desiredOf([step], { ...KEYS, labels })) as Input;
    expect(Object.fromEntries(Object.keys(expected).map((key) => [key, desired[key]]))).toEqual(expected);
  });

  it('of defaults.input reach a template, and give a channel only the keys of its type', async () => {
    const defaults = (written: unknown) => ({ ...KEYS, input: { labels: written } });
    const own = (written: unknown) => [ensure('pubsub.topics', { name: 'orders', labels: written })];
    const both = { labels: { team: 'shop', tier: 'web' } };
    expect(await desiredOf(own("{{ {'tier': 'web'} }}"), defaults(labels))).toMatchObject(both);
    expect(await desiredOf(own({ tier: 'web' }), defaults("{{ {'team': 'shop'} }}"))).toMatchObject(both);
    const address = { email_address: 'ops@acme.example' };
    expect(await desiredOf([channel()], defaults({ ...labels, ...address }))).toHaveProperty('labels', address);
    expect(await desiredOf([channel({ labels: address })], defaults(labels))).toHaveProperty('labels', address);
  });

  it('that are immutable are sent in the create, and their edit changes nothing', async () => {
    const project = google('project', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-shop', parent: ORG });
    const template = (name: string, own: Input) =>
      ensure('transcoder.jobTemplates', { name, ...own }, { replace: true }, name);
    const apis = google('apis', 'serviceusage.services.enable', { service: 'transcoder.googleapis.com' });
    const steps = [apis, template('plain', {}), template('own', { labels: { size: 'hd' } })];
    const cloud = await openCloudInside();
    cloud.write({ steps: [project, link('billing', { billing_account: ACCOUNT })], defaults: KEYS });
    expectExit(await cloud.apply((await cloud.plan()).plan.digest), 0);
    cloud.write({ steps, defaults: { ...KEYS, labels, prune: false } });
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'own').would_call).toMatchObject([{ body: { labels: { team: 'shop', size: 'hd' } } }]);
    expectExit(await cloud.apply(plan.digest), 0);
    for (const edited of [{ team: 'web', cost: 'retail' }, {}]) {
      cloud.write({ steps, defaults: { ...KEYS, labels: edited } });
      expect(
        (await cloud.plan()).plan.steps.filter(({ address }) => /plain|own/.test(address)).map(({ change }) => change),
      ).toEqual(['none', 'none']);
    }
  });

  it("are no part of a resource's identity", async () => {
    const urnWith = async (defaults: Input) =>
      stepAt(await planOf([ensure('dataflow.jobs', { type: 'JOB_TYPE_BATCH' })], defaults), 'it').urn;
    expect(await urnWith({ ...KEYS, labels })).toBe(await urnWith(KEYS));
  });

  it("reach Yandex's steps, which take no key of place", async () => {
    const network = (keys: Input) => ({
      step: 'it',
      action: 'yandex.vpc.network.ensure',
      input: { name: 'web' },
      ...keys,
    });
    const yandex = {
      stack: 'web',
      auth: { type: 'yc_profile' },
      settings: { folder_id: 'b1g0000000000000000a' },
      identity: { project: 'acme', owner: 'web' },
    };
    expect(await desiredOf([network({})], { ...KEYS, ...yandex, labels })).toMatchObject({ labels });
    expect(await errorsOf([network({ zone: 'ru-central1-a' })], yandex)).toEqual([
      expect.stringContaining('UNKNOWN_KEY'),
    ]);
  });
});
