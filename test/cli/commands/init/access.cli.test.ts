import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { CURATED, GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { edit, succeed } from '../../../support/ci/repository.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const FILE = 'pipeline-access.yaml';
const step = (name: string, action: string, input: object, more = {}) => ({
  step: name,
  action: `google.${action}`,
  input,
  ...more,
});
const TOPIC = step('topic', 'pubsub.topics.ensure', { name: 'orders-{{ infra.stack }}' });
const BUCKET = step('files', 'storage.buckets.ensure', { name: 'acme-{{ infra.stack }}', location: 'EU' });
const runService = (image: string) =>
  step('app', 'run.services.ensure', { name: 'app', template: { containers: [{ image }] } });
const projectIn = (parent: string) =>
  step('project', 'cloudresourcemanager.projects.ensure', { project_id: '{{ infra.project }}', parent });

/** Each stack has the project `acme-<stack>`. */
async function repository(steps: readonly object[], flags = '--parent organizations/42') {
  const cwd = temporaryFolder();
  const declare = (workflow: readonly object[]) => {
    const project = "acme-{{ 'ci-preview' if infra.ephemeral else infra.stack }}";
    const defaults = { project, region: 'europe-west1', reconcile: 'enforce', auth: { type: 'gcp_adc' } };
    writeFileSync(
      join(cwd, 'playbook.yaml'),
      JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow }),
    );
  };
  declare(steps);
  const printed = await succeed(
    `init --ci github --project acme-ci --repository-id 4711 --source ./../infra.tgz ${flags}`,
    { cwd },
  );
  const read = (path = FILE) => readFileSync(join(cwd, path), 'utf8');
  /** The bootstrap's grants, each as `identity role resource`. */
  const grants = async (): Promise<string> =>
    JSON.parse(await succeed('plan bootstrap.yaml --offline --format json', { cwd }))
      .steps.filter(({ address }: { address: string }) => address.startsWith('access['))
      .map(
        ({ desired: { member, role, resource } }: { desired: Record<string, string> }) =>
          `${/infra-(.*)-4711/.exec(member ?? '')?.[1]} ${role} ${resource}\n`,
      )
      .join('');
  return { cwd, printed, declare, read, grants, derive: () => succeed('init --access', { cwd }) };
}

/** Pastes the printed grants. */
function accept(cwd: string, printed: string): void {
  edit(cwd, 'bootstrap.yaml', 'additions: {}\n', `additions:${printed.split(/bootstrap.yaml:|Next:/)[1]}`);
}

test('it only adds, keeps what people wrote, and says how to revoke the rest', async () => {
  const { cwd, declare, derive, read, grants } = await repository([TOPIC]);
  writeFileSync(join(cwd, FILE), `\uFEFF# Ask Ann first.\n${read()}`.replaceAll('\n', '\r\n'));
  edit(
    cwd,
    'bootstrap.yaml',
    'additions: {}',
    'additions: { projects/acme-dev: { plan: [roles/browser, roles/dns.reader] } }',
  );
  const [before, bootstrap] = [read(), read('bootstrap.yaml')];
  expect(await derive()).toContain('No access was added');
  expect(read()).toBe(before);
  declare([BUCKET]);
  expect(await derive()).toMatch(
    /storage.admin \(can grant roles.*No playbook needs.*bootstrap.yaml.*roles\/pubsub.editor/s,
  );
  expect(read()).toContain('# Ask Ann first.\r\n');
  expect(read('bootstrap.yaml')).toBe(bootstrap);
  const granted = await grants();
  for (const one of ['apply-dev roles/pubsub.editor', 'apply-dev roles/storage.admin', 'plan roles/dns.reader'])
    expect(granted).toContain(`${one} projects/acme-dev`);
  expect(granted).not.toMatch(/apply-dev .*acme-prod/);
  edit(cwd, FILE, /.*pubsub.*\r\n/g, '');
  expect(await grants()).not.toContain('pubsub');
});

test('of a new file, only the powerful roles are printed, unless -v is given', async () => {
  const { printed, read } = await repository([TOPIC, BUCKET]);
  expect(read()).toContain('roles/pubsub.editor');
  expect(printed.match(/roles\/.*/g)).toEqual([expect.stringContaining('roles/storage.admin (can grant roles')]);
  expect((await repository([TOPIC], '-v')).printed).toMatch(/Added to.*roles\/pubsub.editor/s);
});

test('a new pipeline names the environment variables that its jobs will lack', async () => {
  const data = "{{ env.VENDOR_TOKEN if infra.stack == 'prod' else env.TEST_TOKEN }}";
  const labels = { build: "{{ env.BUILD | default('none') }}" };
  const { printed } = await repository([
    step('box', 'secretmanager.secrets.ensure', { name: 'box', replication: { automatic: {} }, labels }),
    step('value', 'secretmanager.secrets.versions.ensure', { secret: 'box', data }),
  ]);
  expect(printed).toContain(
    "Warning: The playbooks read env.TEST_TOKEN, env.VENDOR_TOKEN. The pipeline's jobs need each variable",
  );
  expect((await repository([TOPIC])).printed).not.toContain('The playbooks read');
});

test('init refuses an unmarked variable in an image as validate does, and takes a public one', async () => {
  const { cwd, declare } = await repository([TOPIC]);
  declare([
    step('app', 'run.services.ensure', { name: 'app', template: { containers: [{ image: '{{ env.IMAGE }}' }] } }),
  ]);
  mkdirSync(join(cwd, 'caller/infra'), { recursive: true });
  const initUnder = (lists: string) => {
    writeFileSync(join(cwd, 'caller/infra/config.yaml'), lists, { mode: 0o600 });
    return infraInside(['init', '--access'], { cwd, env: { XDG_CONFIG_HOME: join(cwd, 'caller'), IMAGE: 'app:1' } });
  };
  expect(await initUnder('expose_env: [IMAGE]')).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('public_env'),
  });
  expect(await initUnder('public_env: [IMAGE]')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('roles/run'),
  });
});

test('a new pipeline names the variables that only its apply job needs', async () => {
  const version = (secret: string, data: string) =>
    step(secret, 'secretmanager.secrets.versions.ensure', { secret, data });
  const { printed } = await repository([
    version('one', '{{ env.VENDOR }}'),
    version('two', '{{ env.SHARED }}'),
    version('three', 'Bearer {{ env.SHARED }}'),
  ]);
  const warnings = printed.replace(/\s+/g, ' ');
  expect(warnings).toContain("The playbooks read env.SHARED. The pipeline's jobs need each variable");
  expect(warnings).toContain('The playbooks read env.VENDOR just to add secret versions. Only the apply job needs');
});

test("in the pipeline's own project, only Pub/Sub is written", async () => {
  const { printed, grants } = await repository([TOPIC, BUCKET].map((one) => ({ ...one, project: 'acme-ci' })));
  expect(printed).toMatch(/dev and prod share the project acme-ci.*Move these steps.*: dev:files, prod:files\./s);
  expect((await grants()).match(/(?<=apply-dev )roles\S+/g)?.sort()).toEqual(['roles/browser', 'roles/pubsub.editor']);
});

test("a grant or a database in another project does not make it dev's project", async () => {
  const grant = (project: string) => ({
    resource: `projects/${project}`,
    role: 'roles/artifactregistry.reader',
    member: 'serviceAccount:app@acme-dev.iam.gserviceaccount.com',
  });
  const when = "{{ infra.stack == 'dev' }}";
  const { printed, grants } = await repository([
    TOPIC,
    step('images', 'iam.bindings.ensure', grant('acme-prod'), { when }),
    step('tools', 'iam.bindings.ensure', grant('acme-tools'), { when }),
    step(
      'db',
      'sqladmin.instances.databases.ensure',
      { name: 'projects/acme-prod/instances/main/databases/dev' },
      { when },
    ),
  ]);
  expect(await grants()).not.toMatch(/projectIamAdmin|cloudsql/);
  expect(printed).toMatch(/projects\/acme-prod is only printed.*dev:images/);
});

const grantOn = (resource: string, role: string) =>
  step('grant', 'iam.bindings.ensure', { resource, role, member: 'group:{{ infra.stack }}@acme.example' });

test("a step inside another project's resource gets only a printed grant, on that resource", async () => {
  const secret = '//secretmanager.googleapis.com/projects/acme-host/secrets/shared';
  const zone = 'projects/acme-prod/managedZones/acme';
  const { cwd, derive, grants } = await repository([
    TOPIC,
    grantOn(secret, 'roles/secretmanager.secretAccessor'),
    step(
      'zone',
      'dns.managedZones.ensure',
      { name: zone, dnsName: 'acme.example.' },
      { when: "{{ infra.stack == 'prod' }}" },
    ),
    step('record', 'dns.managedZones.rrsets.ensure', {
      name: `${zone}/rrsets/{{ infra.stack }}.acme.example./A`,
      rrdatas: ['192.0.2.1'],
    }),
  ]);
  const ofDev = async () => (await grants()).match(/(?<=apply-dev roles.)(dns|secret).*/g)?.sort();
  const printed = await derive();
  expect(await ofDev()).toBeUndefined();
  expect(printed).not.toContain('share the project');
  accept(cwd, printed);
  expect(await ofDev()).toEqual([`dns.editor //dns.googleapis.com/${zone}`, `secretmanager.admin ${secret}`]);
});

test('the access to a bucket that no step declares is printed', async () => {
  const { cwd, derive, grants } = await repository([TOPIC, grantOn('gs://acme-old', 'roles/storage.objectViewer')]);
  accept(cwd, await derive());
  expect((await grants()).match(/.*(?= \S+acme-old)/g)).toEqual(
    expect.arrayContaining(['apply-dev roles/storage.admin', 'plan roles/iam.securityReviewer']),
  );
  expect(await derive()).not.toMatch(/No role is derived|not derived/);
});

test("no role on the log's bucket is proposed", async () => {
  const { printed } = await repository([TOPIC, grantOn('gs://acme-ci-infra-4711', 'roles/storage.objectViewer')]);
  expect(printed).toMatch(/No role is derived.*event log.*dev:grant/);
  expect(printed).not.toContain('storage.admin');
});

test('a link that only a read will tell is named, and so is a grant that may be needless', async () => {
  const { printed } = await repository([
    step('subnet', 'compute.subnetworks.describe', {
      name: 'projects/acme-host/regions/europe-west1/subnetworks/main',
    }),
    step('zone', 'dns.managedZones.ensure', {
      name: 'inside',
      dnsName: 'acme.internal.',
      privateVisibilityConfig: { networks: [{ networkUrl: '{{ steps.subnet.resource.network }}' }] },
    }),
    runService('gcr.io/some-vendor/app:1'),
  ]);
  expect(printed).toMatch(/No role is derived.*acme-host.*dev:zone/);
  expect(printed).toMatch(/some-vendor may be needless.*public.*dev:app/);
});

test("a described public image needs no grant, and a budget's topic the right to grant on it", async () => {
  const { printed, grants } = await repository([
    step('image', 'compute.images.describe', { name: 'projects/debian-cloud/global/images/debian-12' }),
    step('disk', 'compute.disks.ensure', {
      name: 'projects/{{ infra.project }}/zones/europe-west1-b/disks/boot',
      sourceImage: '{{ steps.image.resource.selfLink }}',
    }),
    TOPIC,
    step('budget', 'billingbudgets.budgets.ensure', {
      parent: 'billingAccounts/0A1B2C-3D4E5F-6A7B8C',
      displayName: '{{ infra.stack }}',
      notificationsRule: { pubsubTopic: '{{ steps.topic.resource.name }}' },
    }),
  ]);
  expect(await grants()).toContain('apply-dev roles/pubsub.admin projects/acme-dev');
  expect(printed).not.toContain('debian');
});

test("the right to use another project's resource is printed for that resource alone", async () => {
  const machine = (name: string, subnetwork: string, images: string) =>
    step(name, 'compute.instances.ensure', {
      name: `projects/{{ infra.project }}/zones/europe-west1-b/instances/${name}`,
      machineType: 'e2-small',
      disks: [{ boot: true, initializeParams: { sourceImage: `projects/${images}/global/images/family/base` } }],
      networkInterfaces: [{ subnetwork }],
    });
  const { cwd, derive, grants } = await repository([
    step('subnet', 'compute.subnetworks.describe', {
      name: 'projects/acme-host/regions/europe-west1/subnetworks/main',
    }),
    machine('shared', '{{ steps.subnet.resource.selfLink }}', 'acme-cloud'),
    runService('europe-west1-docker.pkg.dev/acme-ci/images/app:1'),
    step('share', 'file.instances.ensure', {
      name: 'projects/{{ infra.project }}/locations/europe-west1-b/instances/share',
      fileShares: [{ name: 'files', sourceBackup: 'projects/acme-vault/locations/europe-west1/backups/daily' }],
    }),
    machine('plain', 'own', 'debian-cloud'),
    step('news', 'pubsub.subscriptions.ensure', { name: 'news', topic: 'projects/acme-bus/topics/news' }),
    step('map', 'compute.urlMaps.ensure', {
      name: 'projects/{{ infra.project }}/global/urlMaps/map',
      defaultService: 'projects/acme-edge/global/backendServices/web',
    }),
  ]);
  const printed = await derive();
  expect(printed.match(/No role is derived.*/g)).toEqual([expect.stringMatching(/acme-vault.*dev:share/)]);
  expect(printed).not.toContain('plain');
  const foreignGrants = async () => (await grants()).match(/(?<=apply-dev )roles\/\w+\..* .*acme-(?!dev).*/g)?.sort();
  expect(await foreignGrants()).toBeUndefined();
  accept(cwd, printed);
  expect(await foreignGrants()).toEqual([
    'roles/artifactregistry.reader //artifactregistry.googleapis.com/projects/acme-ci/locations/europe-west1/repositories/images',
    'roles/compute.imageUser projects/acme-cloud',
    'roles/compute.loadBalancerServiceUser //compute.googleapis.com/projects/acme-edge/global/backendServices/web',
    'roles/compute.networkUser //compute.googleapis.com/projects/acme-host/regions/europe-west1/subnetworks/main',
    'roles/pubsub.subscriber //pubsub.googleapis.com/projects/acme-bus/topics/news',
  ]);
  edit(cwd, 'bootstrap.yaml', /\/\/compute.*main/, 'projects/acme-host');
  expect(await derive()).not.toContain('not derived');
});

test("the right to use a resource of the environment's own project is derived, although no step declares it", async () => {
  const { grants } = await repository([
    runService('gcr.io/{{ infra.project }}/app:1'),
    step('proxy', 'compute.targetHttpsProxies.ensure', {
      name: 'projects/{{ infra.project }}/global/targetHttpsProxies/web',
      urlMap: 'web',
    }),
    step('web', 'compute.instances.ensure', {
      name: 'projects/{{ infra.project }}/zones/europe-west1-b/instances/web',
      disks: [{ boot: true, initializeParams: { sourceSnapshot: 'global/snapshots/daily' } }],
    }),
  ]);
  expect((await grants()).match(/(?<=apply-dev roles\/)(artifactregistry|compute)\S+/g)?.sort()).toEqual([
    'artifactregistry.reader',
    'compute.instanceAdmin',
    'compute.loadBalancerAdmin',
    'compute.storageAdmin',
  ]);
});

test("an object's readers are only printed, for its bucket", async () => {
  const page = step('page', 'storage.buckets.objects.ensure', {
    bucket: 'acme-{{ infra.stack }}',
    name: 'a',
    content: 'b',
  });
  const { cwd, derive, grants } = await repository([BUCKET, page]);
  expect(await grants()).not.toContain('objectViewer');
  accept(cwd, await derive());
  expect(await grants()).toMatch(/plan roles.storage.objectViewer \S+buckets.acme-dev/);
  expect(await derive()).not.toMatch(/No role is derived|not derived/);
});

test('for a project in a new folder, the grants on the nearest known folder are only printed', async () => {
  const folder = step('team', 'cloudresourcemanager.folders.ensure', {
    parent: 'folders/7',
    display_name: '{{ infra.stack }}',
  });
  const { cwd, derive, grants } = await repository([folder, projectIn('{{ steps.team.resource.name }}'), TOPIC]);
  expect(await grants()).not.toContain('folders/7');
  accept(cwd, await derive());
  expect(await grants()).toContain('apply-dev roles/resourcemanager.projectCreator folders/7');
  expect(await derive()).not.toMatch(/No role is derived|not derived/);
});

test("a project's custom role has no permission that Google refuses there, and none that returns a client's secret", async () => {
  const describe = (kind: string, name: string) =>
    step(kind.replaceAll('.', '_'), `${kind}.describe`, {
      name: `projects/{{ infra.project }}/locations/global/${name}`,
    });
  const { read } = await repository([
    step('ann', 'iam.bindings.ensure', {
      resource: 'projects/{{ infra.project }}',
      role: 'roles/browser',
      member: 'user:ann@acme.example',
    }),
    describe('domains.registrations', 'registrations/acme.example'),
    describe('gkehub.fleets', 'fleets/default'),
    describe('iam.oauthClients.credentials', 'oauthClients/shop-app/credentials/main'),
  ]);
  const { reads, grants } = parse(read()).environments.dev;
  expect(Object.values(reads).join()).not.toMatch(/billing|folders|organizations|domains|gkehub|Credentials/);
  expect(grants['projects/acme-dev'].plan).toEqual(
    expect.arrayContaining(['roles/domains.viewer', 'roles/gkehub.viewer']),
  );
});

test("the planner may list the records that stand in the way of a zone's prune", async () => {
  const zone = step('zone', 'dns.managedZones.ensure', { name: 'shop', dnsName: 'acme.example.', description: 'Shop' });
  expect((await repository([zone])).read()).toContain('dns.resourceRecordSets.list');
});

test("only the watcher reads the kinds that no playbook has, and in a folder also the folder's policy", async () => {
  const { read, grants } = await repository([projectIn('folders/7'), TOPIC]);
  const role = 'organizations/42/roles/infraWatcher4711';
  expect((await grants()).match(/.*(infraWatcher|securityReviewer).*/g)).toEqual([`watch ${role} folders/7`]);
  expect(parse(read()).environments.dev.reads[role]).toEqual(
    expect.arrayContaining(['redis.instances.get', 'resourcemanager.folders.getIamPolicy']),
  );
});

test("an access policy is read under the name that Google's roles have", async () => {
  const input = { parent: 'organizations/42', title: '{{ infra.stack }}' };
  const { read } = await repository([step('policy', 'accesscontextmanager.accessPolicies.ensure', input)]);
  const { reads } = parse(read()).environments.dev;
  expect(reads['organizations/42/roles/infraReader4711']).toContain('accesscontextmanager.policies.list');
  expect(read()).not.toContain('accessPolicies');
});

test("GKE and Cloud Build are enabled in the pipeline's project", async () => {
  const name = (kind: string) => `projects/{{ infra.project }}/locations/europe-west1/${kind}/main`;
  const { read } = await repository([
    step('cluster', 'container.clusters.describe', { name: name('clusters') }),
    step('pool', 'cloudbuild.workerPools.describe', { name: name('workerPools') }),
  ]);
  expect(parse(read()).environments.dev.apis['acme-ci']).toEqual(
    expect.arrayContaining(['cloudbuild.googleapis.com', 'container.googleapis.com']),
  );
});

test("a subnet's grant gets a role that a project can hold", async () => {
  const user = step('user', 'iam.bindings.ensure', {
    resource: '//compute.googleapis.com/projects/{{ infra.project }}/regions/europe-west1/subnetworks/main',
    role: 'roles/compute.networkUser',
    member: 'user:ann@acme.example',
  });
  expect((await repository([user])).read()).toContain('roles/compute.networkAdmin');
});

test('previews get nothing outside their project', async () => {
  const { printed, grants } = await repository(
    [projectIn('folders/7'), BUCKET, { ...TOPIC, project: 'acme-other' }],
    '--previews',
  );
  expect(printed).toMatch(/previews get access only in projects\/acme-ci-preview.*topic/);
  expect((await grants()).match(/^preview roles.*/gm)?.sort()).toEqual(
    ['browser', 'storage.admin'].map((role) => `preview roles/${role} projects/acme-ci-preview`),
  );
});

test("a folder's reader needs the organisation's id, and an existing project needs no creator", async () => {
  const { cwd, printed, derive, grants } = await repository([projectIn('folders/7'), TOPIC], '--parent folders/1');
  expect(printed).toMatch(/becomes its Owner.*needs the organisation's id/s);
  edit(cwd, 'bootstrap.yaml', 'organization: null', 'organization: 42');
  edit(cwd, 'bootstrap.yaml', 'existing_projects: []', 'existing_projects: [acme-prod]');
  expect(await derive()).toMatch(/No playbook needs.*apply-prod on folders\/7/s);
  const granted = await grants();
  expect(granted).toContain('plan organizations/42/roles/infraReader4711 folders/7');
  expect(granted.match(/.*pubsub.*/g)).toEqual(['apply-prod roles/pubsub.editor projects/acme-prod']);
});

test('a grant on the organisation is only printed, ready for the additions', async () => {
  const { cwd, derive, grants } = await repository([projectIn('organizations/42'), TOPIC]);
  const printed = await derive();
  expect(printed).toContain('use a folder');
  expect(await grants()).not.toContain('organizations/42');
  accept(cwd, printed);
  expect(await grants()).toContain('apply-dev roles/resourcemanager.projectCreator organizations/42');
  expect(await derive()).not.toContain('not derived');
});

test.each([
  ['an existing', []],
  ['a new', [projectIn('folders/7')]],
])("a role that %s project can't hold is printed for the organisation", async (_, project) => {
  const { cwd, derive, grants, read } = await repository(
    [
      ...project,
      step('host', 'compute.sharedVpcHosts.ensure', {}),
      step('policy', 'orgpolicy.policies.ensure', {
        name: 'projects/{{ infra.project }}/policies/iam.allowedPolicyMemberDomains',
        spec: { rules: [{ allowAll: true }] },
      }),
    ],
    '--parent folders/1',
  );
  expect(await derive()).toMatch(/No role is derived: roles.orgpolicy.policyAdmin.*Set organization.*dev:policy/);
  edit(cwd, 'bootstrap.yaml', 'organization: null', 'organization: 42');
  accept(cwd, await derive());
  expect(read()).not.toMatch(/policyAdmin|xpnAdmin/);
  expect((await grants()).match(/(?<=apply-dev ).*Admin .*/g)?.sort()).toEqual([
    'roles/compute.xpnAdmin organizations/42',
    'roles/orgpolicy.policyAdmin organizations/42',
  ]);
});

test('each step without an answer is named, and a step that only reads or reports gets no write', async () => {
  const { printed, read } = await repository([
    { ...BUCKET, reconcile: 'report' },
    step('page', 'storage.buckets.objects.describe', { bucket: 'acme-{{ infra.stack }}', name: 'a' }),
    step('gone', 'cloudresourcemanager.projects.delete', { project_id: 'old-{{ infra.stack }}' }),
    step('numbered', 'pubsub.topics.ensure', { name: 'projects/123456/topics/{{ infra.stack }}' }),
    step('team', 'iam.bindings.ensure', {
      resource: 'folders/7',
      role: 'roles/browser',
      member: 'user:ann@acme.example',
    }),
    step('image', 'compute.images.describe', { name: 'projects/debian-cloud/global/images/debian-12' }),
    step('topics', 'pubsub.topics.list', { parent: 'projects/acme-other' }),
    step('folders', 'cloudresourcemanager.folders.list', { parent: 'folders/7' }),
    step('apis', 'serviceusage.services.list_enabled', {}),
    step('policy', 'cloudresourcemanager.projects.iam.get_policy', {}),
  ]);
  for (const name of ['page', 'gone', 'numbered'])
    expect(printed).toMatch(new RegExp(`No role is derived.*dev:${name}`));
  expect(printed).toMatch(/folders\/7 is only printed.*dev:team/);
  expect(read()).toContain('pubsub.topics.list');
  expect(read()).not.toMatch(/debian|admin|editor|deleter|objects|folders\//i);
});

test('no documented kind gives a basic role, or a reader more than settings', async () => {
  const steps = CURATED.map((kind, index) =>
    step(`s${index}`, `${kind}.ensure`, GENERIC_KINDS.named(kind)?.api.rules.example ?? {}),
  );
  const { derive, read } = await repository(steps);
  await derive();
  const reads = Object.values<string[]>(parse(read()).environments.dev.reads).flat();
  expect(reads.length).toBeGreaterThan(100);
  expect(reads).toContain('datastore.schemas.list');
  expect(reads.filter((one) => !/\.(get|getMetadata|list|getIamPolicy|listTagBindings)$/.test(one))).toEqual([]);
  expect(read()).not.toMatch(/- (roles\/(owner|editor|viewer|resourcemanager.projectDeleter)|storage\.objects)/);
});

test.each([
  ['playbook.yaml', 'topics.ensure', 'topix.ensure'],
  [FILE, 'grants:', 'grunts:'],
  ['bootstrap.yaml', 'existing_projects: []', 'existing_projects: acme-dev'],
])('a mistake in %s is shown at its place, and nothing changes', async (file, from, to) => {
  const { cwd, read } = await repository([TOPIC]);
  edit(cwd, file, from, to);
  const before = read();
  expect(await infraInside(['init', '--access'], { cwd })).toMatchObject({
    code: 3,
    stderr: expect.stringMatching(`${file}:\\d`),
  });
  expect(read()).toBe(before);
});

test('beside a bootstrap that does not read the file, nothing is derived', async () => {
  const { cwd } = await repository([TOPIC]);
  edit(cwd, 'bootstrap.yaml', /pipeline-access/g, 'roles');
  rmSync(join(cwd, FILE));
  for (const line of ['init --access', 'init --ci github --source ./../infra.tgz'])
    expect(await infraInside(line.split(' '), { cwd })).toMatchObject({
      code: 3,
      stderr: expect.stringMatching(/does not read pipeline-access.yaml.*run infra init --ci again/s),
    });
  expect(existsSync(join(cwd, FILE))).toBe(false);
});
