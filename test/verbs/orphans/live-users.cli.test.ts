import { expect, test } from 'vitest';
import { openNightsOf, readable } from '../../support/ci/nights.ts';
import { type Cloud, ORG, openCloudInside, TOKEN } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { disable, flat, respond } from '../../support/cloud/responses.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { cleanUp, GLOBAL, leaving, ORDERS, REGION, service, usersIn } from '../../support/scenes/old-project.ts';
import { stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { ZONE } from '../../support/scenes/unmanaged.ts';
import { byHand, openShop, SHOP } from '../../support/scenes/watching.ts';

const ORPHANS = 'orphans playbook.yaml --unmanaged';
const HERE = `${SHOP}/locations/us-east1`;
const POOL = 'locations/global/workloadIdentityPools';
const email = (id: string) => `${id}@acme-shop.iam.gserviceaccount.com`;
const account = (id: string) => `${SHOP}/serviceAccounts/${email(id)}`;
const topic = (id: string) => `${SHOP}/topics/${id}`;
const image = (repository: string) => `us-east1-docker.pkg.dev/acme-shop/${repository}/app:7`;
const workload = (pool: string) => `principalSet://iam.googleapis.com/projects/4200/${POOL}/${pool}/*`;
const running = (container: object, more = {}) => ({
  template: { containers: [{ image: 'acme/app', ...container }], ...more },
});
const variable = (value: string) => running({ env: [{ name: 'TARGET', value }] });
const policy = (role: string, ...members: string[]) => ({ bindings: [{ role, members }] });

type Seeded = readonly [name: string, body?: object];

/** The report leaves out whatever has this label. */
const LEFT_OUT = { labels: { 'goog-managed-by': 'tool' } };
const FIREBASE = { labels: { 'deployment-tool': 'cli-firebase' }, state: 'ACTIVE', environment: 'GEN_2' };
const run = (id: string, body: object): Seeded => [`run/${HERE}/services/${id}`, { ...LEFT_OUT, ...body }];
const hook = (id: string, body: object): Seeded => [`cloudfunctions/${HERE}/functions/${id}`, { ...FIREBASE, ...body }];
const repository = (id: string): Seeded => [`artifactregistry/${HERE}/repositories/${id}`, { format: 'DOCKER' }];
const secret = (id: string): Seeded => [`secretmanager/${SHOP}/secrets/${id}`, { replication: { automatic: {} } }];
const topicOf = (id: string): Seeded => [`pubsub/${topic(id)}`];
const bucket = (id: string, body = {}): Seeded => [`storage/b/${id}`, { name: id, projectNumber: '4200', ...body }];
const robot = (id: string): Seeded => [`iam/${account(id)}`, { email: email(id), projectId: 'acme-shop' }];
const compute = (name: string, body = {}): Seeded => [
  `compute/${name}`,
  { name: name.replace(/.*\//, ''), selfLink: `https://www.googleapis.com/compute/v1/${name}`, ...body },
];
const subscription = (id: string, body: object): Seeded => [
  `pubsub/${SHOP}/subscriptions/${id}`,
  { ...LEFT_OUT, topic: topic('orders'), ...body },
];
const schedule = (id: string, body: object): Seeded => [`cloudscheduler/${HERE}/jobs/firebase-schedule-${id}`, body];

/** A resource that nobody owns, and its user. */
const PAIRS: readonly (readonly [used: Seeded, user: Seeded])[] = [
  [repository('releases'), run('web', running({ image: image('releases') }))],
  [repository('batch'), [`run/${HERE}/jobs/nightly`, { ...LEFT_OUT, template: running({ image: image('batch') }) }]],
  [secret('db'), run('api', running({ env: [{ name: 'DB', valueSource: { secretKeyRef: { secret: 'db' } } }] }))],
  [secret('mail'), hook('welcome', { serviceConfig: { secretEnvironmentVariables: [{ key: 'K', secret: 'mail' }] } })],
  [secret('token'), run('fetcher', variable('token'))],
  [topicOf('events'), subscription('reader', { topic: topic('events') })],
  [topicOf('dead'), subscription('worker', { deadLetterPolicy: { deadLetterTopic: topic('dead') } })],
  [topicOf('ticks'), schedule('tick', { pubsubTarget: { topicName: topic('ticks') } })],
  [
    topicOf('audit'),
    [`logging/${SHOP}/sinks/to-topic`, { name: 'to-topic', destination: `pubsub.googleapis.com/${topic('audit')}` }],
  ],
  [topicOf('signups'), hook('greet', { eventTrigger: { pubsubTopic: topic('signups') } })],
  [topicOf('paid'), hook('bill', { serviceConfig: { environmentVariables: { TOPIC: 'paid' } } })],
  [
    bucket('acme-audit'),
    [`logging/${SHOP}/sinks/to-bucket`, { name: 'to-bucket', destination: 'storage.googleapis.com/acme-audit' }],
  ],
  [bucket('acme-site'), compute(`${GLOBAL}/backendBuckets/site`, { bucketName: 'acme-site' })],
  [bucket('acme-code'), hook('built', { buildConfig: { source: { storageSource: { bucket: 'acme-code' } } } })],
  [bucket('acme-access'), bucket('acme-logged', { ...LEFT_OUT, logging: { logBucket: 'acme-access' } })],
  [
    robot('machine'),
    compute(`${ZONE}/instances/node`, { ...LEFT_OUT, serviceAccounts: [{ email: email('machine') }] }),
  ],
  [robot('caller'), schedule('call', { httpTarget: { oidcToken: { serviceAccountEmail: email('caller') } } })],
  [
    [`bigquery/${SHOP}/datasets/sales`, { datasetReference: { projectId: 'acme-shop', datasetId: 'sales' } }],
    run('reporter', variable('sales')),
  ],
  [[`cloudtasks/${HERE}/queues/mails`], run('sender', variable('mails'))],
  [
    [`vpcaccess/${HERE}/connectors/link`],
    run('inner', running({}, { vpcAccess: { connector: `${HERE}/connectors/link` } })),
  ],
  [
    [`monitoring/${SHOP}/notificationChannels/77`, { type: 'email', displayName: 'pager' }],
    [
      `monitoring/${SHOP}/alertPolicies/88`,
      { displayName: 'down', notificationChannels: [`${SHOP}/notificationChannels/77`] },
    ],
  ],
  [
    [
      `sqladmin/${SHOP}/instances/main`,
      { name: 'main', project: 'acme-shop', connectionName: 'acme-shop:us-east1:main' },
    ],
    run('shop', running({}, { volumes: [{ cloudSqlInstance: { instances: ['acme-shop:us-east1:main'] } }] })),
  ],
];

async function openWith(
  seeded: readonly Seeded[],
  policies: Record<string, ReturnType<typeof policy>> = {},
): Promise<Cloud> {
  const entries = seeded.map(([name, body]) => [`//${name}`, { name: name.replace(/^\w+\//, ''), ...body }]);
  const seed = {
    projects: [
      { projectId: 'acme-shop', number: '4200', parent: ORG },
      { projectId: 'acme-prod', number: '4300', parent: ORG },
    ],
    resources: Object.fromEntries(entries),
    policies: Object.entries(policies).map(([resource, policy]) => ({ resource, policy })),
  };
  const tokens = Object.fromEntries(
    [TOKEN, 'bob'].map((id) => [id, { name: `user:${id}@acme.example`, permissions: '*' as const }]),
  );
  const cloud = await openCloudInside({ tokens, seed });
  await applySteps(cloud, [ORDERS]);
  return cloud;
}

const idOf = ([name]: Seeded) => name.replace(/.*\//, '');
const urnIn = ({ unmanaged }: { unmanaged: readonly { urn: string; name: string }[] }, ...ids: string[]) =>
  unmanaged.filter(({ name }) => ids.includes(name.replace(/.*\//, ''))).map(({ urn }) => urn);
const textOf = async (cloud: Cloud, words = '') =>
  flat((await cloud.run(`${ORPHANS} ${words}`.trim().split(' '))).stdout);

test('each resource of an ordinary project names its user, also one that the report leaves out', async () => {
  const cloud = await openWith(PAIRS.flat());
  const { compute: made } = leaving(cloud);
  await made(REGION, 'addresses', 'front', { address: '203.0.113.7' });
  await byHand(cloud, 'bob', `POST dns dns/v1/${SHOP}/managedZones`, { name: 'acme', dnsName: 'acme.example.' });
  const record = { name: 'www.acme.example.', type: 'A', rrdatas: ['203.0.113.7'] };
  await byHand(cloud, 'bob', `POST dns dns/v1/${SHOP}/managedZones/acme/rrsets`, record);
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({
    ...Object.fromEntries(PAIRS.map(([used, user]) => [idOf(used), idOf(user)])),
    77: 'down',
    front: 'A',
  });
});

const deployed = rewinding(async () => {
  const cloud = await openShop([ORDERS, service('web', 'nothing')]);
  const { made, topic: byTopic, bucket: byBucket } = leaving(cloud);
  const name = `${HERE}/repositories/releases`;
  const call = `POST artifactregistry v1/${HERE}/repositories?repositoryId=releases`;
  const releases = await made(call, { format: 'DOCKER' }, `artifactregistry:repositories:${name}`);
  await byHand(cloud, 'bob', `PATCH run v2/${HERE}/services/web`, running({ image: image('releases') }));
  await byBucket('acme-inbox');
  const [files, spare] = [await byTopic('files'), await byTopic('spare')];
  const notification = { topic: `//pubsub.googleapis.com/${topic('files')}`, payload_format: 'JSON_API_V1' };
  await byHand(cloud, 'bob', 'POST storage storage/v1/b/acme-inbox/notificationConfigs', notification);
  return { cloud, releases, files, spare };
});
const furtherLists = ({ requests }: Cloud) =>
  requests.map((request) => request.replace(/.*\//, '')).filter((id) => /^(services|notificationConfigs)$/.test(id));

test("a stack's resource counts as it is now, and a bucket's notification uses its topic", async () => {
  const { cloud, releases, files, spare } = await deployed();
  const { reasons, file } = await cleanUp(cloud, [releases, files, spare]);
  expect(reasons).toMatch(/releases.*used by web \(stack prod\)/);
  expect(reasons).toMatch(/files.*used by buckets\/acme-inbox/);
  expect(file?.match(/action: .*/g)).toHaveLength(1);
});

test('a night without news sends no further list, and a known finding keeps its users', async () => {
  const { cloud, releases } = await deployed();
  await cloud.report(`${ORPHANS} --out first.json`);
  for (const [known, out] of [
    ['first', 'second'],
    ['second', 'third'],
  ]) {
    cloud.resetRequests();
    expect(usersIn(await cloud.report(`${ORPHANS} --known ${known}.json --out ${out}.json`))).toMatchObject({
      releases: 'prod web',
      spare: 'not checked',
    });
    expect(furtherLists(cloud)).toEqual([]);
  }
  // Only a topic asks for notifications.
  cloud.resetRequests();
  await leaving(cloud).disk('new');
  const users = usersIn(await cloud.report(`${ORPHANS} --known third.json`));
  expect([furtherLists(cloud), users['spare'], users['new']]).toEqual([['services'], 'not checked', undefined]);
  cloud.writeText('bare.json', cloud.readText('third.json').replaceAll('"used_by"', '"other"'));
  expect((await cleanUp(cloud, [releases], 'playbook.yaml --known bare.json')).reasons).toContain('used by web');
});

test("the nightly issue keeps a finding's users too", async () => {
  const { cloud } = await deployed();
  const { night, forge } = await openNightsOf('github', cloud);
  await night('orphans');
  cloud.resetRequests();
  const second = await night('orphans');
  expect([second.told, furtherLists(cloud)]).toEqual([[], []]);
  expect(readable(forge.issues[0]?.body)).toContain('used by web (stack prod)');
});

test.each([
  ['/services$', { releases: 'not checked', spare: 'not checked', 'acme-inbox': 'not checked' }],
  ['notificationConfigs', { releases: 'prod web', spare: 'not checked', files: 'not checked' }],
])('a refused further list leaves unchecked what it could hide: %s', async (path, users) => {
  const { cloud, spare } = await deployed();
  cloud.deny(path);
  const report = await cloud.report(ORPHANS);
  expect([report.code, usersIn(report)]).toMatchObject([2, users]);
  expect(report.diagnostics).toMatchObject([{ code: 'ORPHAN_USERS_UNCHECKED' }]);
  expect(await cleanUp(cloud, [spare])).toMatchObject({ file: null });
});

test('without the asset search a clean-up takes nothing, and a closed region is no failure', async () => {
  const { cloud, spare } = await deployed();
  disable(cloud, 'searchAll', 'cloudasset.googleapis.com', 'acme-shop');
  const locations = ['us-east1', 'me-central2'].map((id) => ({ name: `${SHOP}/locations/${id}` }));
  const details = [{ '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason: 'LOCATION_POLICY_VIOLATED' }];
  respond(cloud, '/locations/-/queues', 400, { error: { code: 400, message: 'Name a location.' } });
  respond(cloud, '/locations$', 200, { locations });
  respond(cloud, '/me-central2/', 403, { error: { code: 403, message: 'Permission denied.', details } });
  expect((await cloud.report(ORPHANS))['unmanaged']).toContainEqual(
    expect.objectContaining({ urn: spare, used_by: [] }),
  );
  expect(await textOf(cloud)).not.toMatch(/topics\/spare [^:]*(no dependents found|dependents not checked)/);
  const { file, reasons } = await cleanUp(cloud, [spare]);
  expect(file).toBeNull();
  expect(reasons).toContain('gcloud services enable cloudasset.googleapis.com --project=acme-shop');
});

test('a variable uses only the whole id, in its own project, and a label uses nothing', async () => {
  const cloud = await openShop([ORDERS]);
  for (const id of ['whole', 'part', 'labelled', 'foreign']) await leaving(cloud).topic(id);
  const elsewhere = { name: 'projects/acme-other/locations/us-east1/services/far', ...variable('foreign') };
  cloud.declare([
    service('api', 'whole', { labels: { topic: 'labelled' } }),
    service('job', 'part of it'),
    google('far', 'run.services.ensure', elsewhere),
  ]);
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({ whole: 'prod api' });
});

test('the machines of a manager are not its users, and go with it', async () => {
  const template = `${GLOBAL}/instanceTemplates/base`;
  const items = [
    { key: 'created-by', value: `${ZONE}/instanceGroupManagers/web` },
    { key: 'instance-template', value: template },
  ];
  const cloud = await openWith([
    compute(template),
    compute(`${ZONE}/instanceGroupManagers/web`, { instanceTemplate: template }),
    compute(`${ZONE}/instances/web-x7k2`, { metadata: { items } }),
    [`container/${HERE}/clusters/apps`, { name: 'apps' }],
  ]);
  const report = await cloud.report(ORPHANS);
  expect(usersIn(report)).toEqual({ base: 'web' });
  expect((await cleanUp(cloud, urnIn(report, 'base', 'web'))).file?.match(/action: .*/g)).toHaveLength(2);
  expect(await textOf(cloud)).not.toMatch(/clusters\/apps [^:]*no dependents found/);
});

const granted = rewinding(async () => {
  const on = (id: string) => `//iam/${account(id)}`;
  const cloud = await openWith(
    [
      ...['deployer', 'target', 'checkout', 'signer'].map(robot),
      ...['forge', 'idle'].map((id): Seeded => [`iam/${SHOP}/${POOL}/${id}`]),
      ...['support', 'lapsed', 'reader'].map((id): Seeded => [`iam/${SHOP}/roles/${id}`, { stage: 'GA' }]),
      topicOf('paid'),
    ],
    {
      [SHOP]: {
        bindings: [
          { role: `${SHOP}/roles/support`, members: ['group:desk@acme.example'] },
          { role: `${SHOP}/roles/lapsed`, members: ['deleted:user:gone@acme.example?uid=1'] },
          { role: 'roles/run.invoker', members: [`serviceAccount:${email('checkout')}`] },
        ],
      },
      [on('deployer')]: policy('roles/iam.workloadIdentityUser', workload('forge')),
      [on('target')]: policy('roles/iam.serviceAccountTokenCreator', `serviceAccount:${email('deployer')}`),
      [on('signer')]: policy(
        'roles/iam.serviceAccountTokenCreator',
        `serviceAccount:${email('signer')}`,
        'user:ann@acme.example',
      ),
      [`//pubsub/${topic('paid')}`]: policy('roles/pubsub.publisher', `serviceAccount:${email('checkout')}`),
      [`//pubsub/${topic('orders')}`]: policy(`${SHOP}/roles/reader`, 'user:ann@acme.example'),
    },
  );
  await byHand(cloud, 'bob', `POST iam v1/${account('checkout')}/keys`);
  return { cloud, report: await cloud.report(ORPHANS) };
});

test('a live grant uses its role, its pool, and the account that it lets a program act as', async () => {
  const { cloud, report } = await granted();
  expect(Object.keys(usersIn(report)).sort()).toEqual([
    email('deployer'),
    'forge',
    'reader',
    'support',
    email('target'),
  ]);
  const { file, reasons } = await cleanUp(cloud, urnIn(report, email('deployer'), 'support'));
  expect(file).toBeNull();
  expect(reasons).toContain(`a grant of roles/iam.workloadIdentityUser to ${workload('forge')}`);
  expect(reasons).toContain(`a grant of ${SHOP}/roles/support to group:desk@acme.example`);
  const whole = await cleanUp(cloud, urnIn(report, email('deployer'), email('target'), 'forge'));
  expect(whole.file?.match(/action: .*/g)).toHaveLength(3);
});

test('any other grant or key holds nothing, and is named', async () => {
  const { cloud, report } = await granted();
  const text = await textOf(cloud);
  expect(text).toMatch(/checkout@\S+ [^:]*has 2 roles, 1 key/);
  expect(text).toMatch(/topics\/paid [^:]*granted to checkout/);
  const { file } = await cleanUp(cloud, urnIn(report, email('checkout'), 'paid'));
  expect(file?.match(/action: .*/g)).toHaveLength(2);
  expect(file).toContain(`Has roles/run.invoker on ${SHOP}`);
  expect(file).toContain(`Grants roles/pubsub.publisher to serviceAccount:${email('checkout')}`);
});

test.each([
  ['projects/acme-shop:getIamPolicy', ['idle', 'lapsed', email('checkout'), email('signer')]],
  ['orders:getIamPolicy', ['idle', 'lapsed']],
])('an unread policy leaves unchecked what its grants could use: %s', async (path, ids) => {
  const { cloud } = await granted();
  for (const method of ['GET', 'POST']) respond(cloud, path, 403, { error: { code: 403, message: 'No.' } }, method);
  const users = usersIn(await cloud.report(ORPHANS));
  expect(ids.map((id) => users[id])).toEqual(ids.map(() => 'not checked'));
  expect(users['paid']).toBeUndefined();
});

test('the buckets of the states and of the event log are in use, and no plan advises to empty one', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  await applySteps(cloud, [ORDERS]);
  const urns = [await leaving(cloud).bucket('acme-tfstate'), await leaving(cloud).bucket('acme-log')];
  const state = stateOf([stored('pubsub_topic.orders', { id: topic('orders'), name: 'orders', project: 'acme-shop' })]);
  for (const name of ['README', 'prod.tfstate']) {
    const url = `${cloud.emulator.url}/upload/storage/v1/b/acme-tfstate/o?uploadType=media&name=${name}`;
    await fetch(url, { method: 'POST', headers: { authorization: 'Bearer bob' }, body: state });
  }
  const env = { STORAGE_EMULATOR_HOST: cloud.emulator.url };
  await cloud.run('log copy .infra/eventlog.jsonl gs://acme-log/infra'.split(' '), env);
  const line = `${ORPHANS} --from-terraform gs://acme-tfstate/prod.tfstate --eventlog gs://acme-log/infra --plan-destroy x.yaml`;
  const { stdout, stderr } = await cloud.run([...line.split(' '), ...urns.flatMap((urn) => ['--target', urn])], env);
  expect(flat(stdout + stderr)).toMatch(/used by the Terraform states in gs:\/\/acme-tfstate.*x.yaml was not written/);
  expect(flat(stdout)).toContain('used by the event log in gs://acme-log');
  cloud.declare([
    ORDERS,
    ...['acme-tfstate', 'acme-log'].map((name) => google(name, 'storage.buckets.delete', { name: `b/${name}` })),
  ]);
  const plan = flat((await cloud.run(['plan', 'playbook.yaml'])).stdout);
  expect(plan).toContain('It holds a Terraform state or an event log.');
  expect(plan).not.toContain('storage rm');
});

const twoProjects = rewinding(async () => {
  const cloud = await openWith([repository('shared'), topicOf('spare'), [`iam/${SHOP}/${POOL}/forge`], robot('far')], {
    'projects/acme-prod': policy('roles/run.viewer', workload('forge'), `serviceAccount:${email('far')}`),
  });
  const name = 'projects/acme-prod/locations/us-east1/services/api';
  await applySteps(cloud, [ORDERS, google('api', 'run.services.ensure', { name, ...running({}) })]);
  await byHand(cloud, 'bob', `PATCH run v2/${name}`, running({ image: image('shared') }));
  return { cloud, report: await cloud.report(`${ORPHANS} --out known.json`) };
});

test('the live resources and grants of another searched project are users, and a known night lists none', async () => {
  const { cloud, report } = await twoProjects();
  expect(usersIn(report)).toEqual({ shared: 'prod api', forge: expect.any(String) });
  expect(await textOf(cloud)).toMatch(/far@\S+ [^:]*has 1 role/);
  expect(await cleanUp(cloud, urnIn(report, 'shared', 'forge'))).toMatchObject({ file: null });
  cloud.resetRequests();
  expect(usersIn(await cloud.report(`${ORPHANS} --known known.json`))).toMatchObject({ shared: 'prod api' });
  expect(furtherLists(cloud)).toEqual([]);
});

test.each(['acme-prod/locations/.*/services$', 'acme-prod:searchAll'])(
  'a refused list of another searched project leaves the users unchecked: %s',
  async (path) => {
    const { cloud, report } = await twoProjects();
    cloud.deny(path);
    expect(usersIn(await cloud.report(ORPHANS))).toMatchObject({ spare: 'not checked' });
    expect(await cleanUp(cloud, urnIn(report, 'spare'))).toMatchObject({ file: null });
  },
);

test.each([workload('forge'), 'serviceAccount:acme-shop.svc.id.goog[shop/api]'])(
  "a federated identity's grant on the project holds its accounts: %s",
  async (member) => {
    const cloud = await openWith([robot('first'), robot('runner')], {
      [SHOP]: policy('roles/iam.serviceAccountTokenCreator', member),
    });
    const { file, reasons } = await cleanUp(cloud, urnIn(await cloud.report(ORPHANS), email('runner')));
    expect(file).toBeNull();
    expect(reasons).toContain(`a grant of roles/iam.serviceAccountTokenCreator to ${member} on ${SHOP}`);
  },
);

test("an account's grant on the project holds no account, and is named unless it is a service agent's", async () => {
  const deployer = `serviceAccount:${email('deployer')}`;
  const agents = ['4200@cloudservices', 'service-4200@gcp-sa-pubsub.iam'].map(
    (name) => `serviceAccount:${name}.gserviceaccount.com`,
  );
  const cloud = await openWith([robot('runner'), robot('deployer')], {
    [SHOP]: policy('roles/iam.serviceAccountUser', deployer, ...agents),
  });
  const text = await textOf(cloud);
  expect(text).toMatch(/runner@\S+ [^:]*usable by deployer \(inherited role\)/);
  expect(text.match(/granted to|usable by/g)).toHaveLength(1);
  const { file } = await cleanUp(cloud, urnIn(await cloud.report(ORPHANS), email('runner')));
  expect(file?.match(/Grants .*/g)).toEqual([`Grants roles/iam.serviceAccountUser to ${deployer} on ${SHOP}`]);
});

test.each([email('deployer'), 'forge', email('target')])(
  'no hint offers the pool or the account of a pipeline: %s',
  async (id) => {
    const { cloud, report } = await granted();
    const { reasons } = await cleanUp(cloud, urnIn(report, id));
    expect(reasons).toContain('used by a grant');
    expect(reasons).not.toMatch(/could go too|dependents too/);
  },
);
