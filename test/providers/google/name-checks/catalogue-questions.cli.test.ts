import { expect, test } from 'vitest';
import { ACCOUNT, type Cloud, expectExit, ORG } from '../../../support/cloud/google.ts';
import { google, project, type Step } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { openProject, PROJECT } from '../../../support/cloud/resources.ts';

const KEYS = { project: 'acme-logs', region: 'europe-west8', zone: 'europe-west8-a' };
const family = (owner: string, name: string) => `projects/${owner}/global/images/family/${name}`;
const DEBIAN = family('debian-cloud', 'debian-12');
const CATALOGUE = /^\/v1\/(roles\/|flags)|\/images\/|\/machineTypes\/|\/serverConfig|\/runtimes/;

const ensure = (step: string, kind: string, input: object) => google(step, `${kind}.ensure`, { name: step, ...input });
const machine = (machineType: string, initializeParams: object = { sourceImage: DEBIAN }, step = 'jump') =>
  ensure(step, 'compute.instances', { machineType, disks: [{ boot: true, initializeParams }] });
const booting = (sourceImage: string, more = {}) => machine('e2-micro', { sourceImage, ...more });
const cluster = (initialClusterVersion: string) =>
  ensure('apps', 'container.clusters', { location: 'europe-west8-a', initialNodeCount: 1, initialClusterVersion });
const database = (name: string) =>
  ensure('db', 'sqladmin.instances', {
    databaseVersion: 'POSTGRES_15',
    settings: { tier: 'db-custom-1-3840', databaseFlags: [{ name, value: 'on' }] },
  });
const deployed = (runtime: string) =>
  ensure('hello', 'cloudfunctions.functions', {
    buildConfig: { runtime, entryPoint: 'hello', source: { storageSource: { bucket: 'code', object: 'a.zip' } } },
  });
const grant = (role: string) =>
  google('grant', 'iam.bindings.ensure', { resource: PROJECT, role, member: 'group:team@example.com' });
const role = (permission: string) => ensure('shopReader', 'iam.roles', { includedPermissions: [permission] });

async function review(cloud: Cloud, steps: readonly Step[], defaults = {}) {
  cloud.declare(steps, { ...KEYS, ...defaults });
  cloud.resetRequests();
  const planned = await cloud.plan();
  expectExit(planned, 0);
  const all = planned.plan.steps.flatMap(({ diagnostics }) => diagnostics);
  const gaps: { reason: string; failed: boolean; text: string }[] = JSON.parse(planned.stdout).not_checked;
  const unread = gaps.find(({ reason }) => reason === 'unread_catalogues');
  return {
    digest: planned.plan.digest,
    stdout: planned.stdout,
    warnings: all.filter(({ code }) => code === 'DOUBTFUL_VALUE').map(({ detail, hint }) => `${detail} ${hint}`),
    failed: unread?.failed,
    unread: /\((.*)\)/.exec(unread?.text ?? '')?.[1]?.split(', ') ?? [],
  };
}

const readsOf = ({ emulator }: Cloud) =>
  emulator.requests.map(({ path }) => path).filter((path) => CATALOGUE.test(path));

const ROCKY = family('rocky-linux-cloud', 'rocky-linux-9');
const MISTAKES = [
  [
    'a role',
    grant('roles/storage.objectReader'),
    grant('roles/storage.objectViewer'),
    /objectReader.*"roles\/storage\.object/,
  ],
  ['a family', booting(family('debian-cloud', 'debian-9')), booting(DEBIAN), /debian-9.*family\/debian-12"/],
  ['a machine type', machine('e2-smal'), machine('e2-small'), /e2-smal, .* in europe-west8-a.*"e2-small"/],
  ["another zone's machine type", machine('f1-micro'), machine('n2-custom-2-4096'), /f1-micro.*"e2-micro"/],
  ['a version', cluster('1.21.5'), cluster('1.33.5-gke.1200000'), /1\.21\.5.*GKE in europe-west8/],
  ["another engine's flag", database('slow_query_log'), database('cloudsql.enable_pgaudit'), /flag for POSTGRES_15/],
  ['a runtime', deployed('nodejs16'), deployed('nodejs22'), /nodejs16.*retired.*"nodejs26"/],
] as const;

test.each([
  ...MISTAKES,
  [
    'a size',
    booting(ROCKY, { diskSizeGb: 10 }),
    booting(ROCKY, { diskSizeGb: 20 }),
    /diskSizeGb" is 10.*at least 20 GB/,
  ],
  [
    'a permission',
    role('iam.serviceaccountkeys.list'),
    role('quantum.computers.list'),
    /"iam.serviceAccountKeys.list"/,
  ],
] as const)('a plan names %s that Google lacks, and is quiet about a right one', async (_, wrong, right, text) => {
  const cloud = await openProject();
  expect(await review(cloud, [wrong])).toMatchObject({ warnings: [expect.stringMatching(text)], unread: [] });
  expect(await review(cloud, [right])).toMatchObject({ warnings: [], unread: [] });
});

test.each(MISTAKES)('the realistic emulator refuses %s that Google lacks', async (_, wrong) => {
  const services = ['compute', 'container', 'sqladmin', 'cloudfunctions'].map((api) => `${api}.googleapis.com`);
  const projects = [{ projectId: 'acme-logs', parent: ORG, billingAccountName: ACCOUNT, services }];
  const cloud = await openRealisticCloud({ seed: { projects } });
  const applied = await cloud.apply((await review(cloud, [wrong])).digest);
  expect(applied.stdout).toMatch(
    /not supported for|does not exist in zone|cannot be found|unsupported|flag name|decommissioned/,
  );
});

test('the emulator has the rarer machine types and flags too', async () => {
  const types = ['ct5lp-hightpu-1t', 'a4x-maxgpu-4g-metal', 'x4-480-6t-metal'];
  const steps = [
    ...types.map((type) => machine(type, undefined, type)),
    database('google_ml_integration.enable_model_support'),
  ];
  expect(await review(await openProject(), steps)).toMatchObject({ warnings: [], unread: [] });
});

test('a custom role that is granted as a predefined one gets its whole name', async () => {
  const { warnings } = await review(await openProject(), [role('storage.buckets.get'), grant('roles/shopReader')]);
  expect(warnings).toEqual([expect.stringContaining(`"${PROJECT}/roles/shopReader"`)]);
});

test('each value is read once, and never by an apply, a clean plan or an edit of another field', async () => {
  const cloud = await openProject();
  const steps = [machine('f1-micro'), machine('f1-micro', undefined, 'other'), grant('roles/viewer')];
  const { digest, warnings } = await review(cloud, steps);
  expect([warnings.length, readsOf(cloud).sort()]).toEqual([
    2,
    [`/compute/v1/${PROJECT}/zones/europe-west8-a/machineTypes/f1-micro`, `/compute/v1/${DEBIAN}`],
  ]);
  cloud.resetRequests();
  expectExit(await cloud.apply(digest), 0);
  expect(readsOf(cloud)).toEqual([]);
  const labelled = ensure('jump', 'compute.instances', { machineType: 'f1-micro', labels: { team: 'shop' } });
  for (const next of [steps, [labelled, ...steps.slice(1)]])
    expect([(await review(cloud, next)).warnings, readsOf(cloud)]).toEqual([[], []]);
});

const disabled = { reason: 'SERVICE_DISABLED', metadata: { service: 'iam.googleapis.com', consumer: PROJECT } };

test.each([
  ['a bare 404', 404, { error: { code: 404, message: 'No route for /v1/roles/storage.objectReader' } }],
  ['an API that is off', 403, { error: { code: 403, details: [{ '@type': 'google.rpc.ErrorInfo', ...disabled }] } }],
  ['an empty list', 200, {}],
])('%s is no "no", and leads to no advice', async (_, status, body) => {
  const cloud = await openProject();
  const [step, path, value] =
    status === 200
      ? [deployed('nodejs16'), '/runtimes', 'nodejs16']
      : [grant('roles/storage.objectReader'), '/v1/roles/', 'storage.objectReader'];
  cloud.emulator.addFault({ path, action: { kind: 'respond', status, body } });
  const reviewed = await review(cloud, [step]);
  expect(reviewed).toMatchObject({ warnings: [], unread: [value], failed: false });
  expect(reviewed.stdout).not.toContain('services enable');
});

test('a refused catalogue makes the plan incomplete, and the warning has the cause', async () => {
  const cloud = await openProject();
  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: "Permission 'iam.roles.get' denied." } };
  cloud.emulator.addFault({ path: '/v1/roles/', action: { kind: 'respond', status: 403, body } });
  expect(await review(cloud, [grant('roles/storage.objectReader')])).toMatchObject({
    unread: ['storage.objectReader'],
    failed: true,
  });
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).toMatch(
    /^warning: The catalogue for storage.objectReader could not be read\. .*iam\.roles\.get.*Incomplete/ms,
  );
});

test('no catalogue is read outside a guard, or in a project that the plan creates', async () => {
  const cloud = await openProject();
  const guarded = await review(cloud, [machine('e2-micro')], { guard: { require_org: '123456789012' } });
  expect([guarded.unread, readsOf(cloud)]).toEqual([['debian-12'], [expect.stringContaining('/machineTypes/')]]);
  const created = project('new', { project_id: 'acme-new', parent: ORG });
  const early = await review(cloud, [created, machine('e2-micro')], { project: 'acme-new' });
  expect([guarded.failed, early.failed]).toEqual([false, false]);
  expect([early.unread, readsOf(cloud)]).toEqual([['e2-micro'], [`/compute/v1/${DEBIAN}`]]);
});

test("a family of one's own is missing only if no step declares an image of it", async () => {
  const cloud = await openProject();
  const user = booting(family('acme-logs', 'web'));
  expect((await review(cloud, [user])).warnings).toEqual([expect.stringContaining('no image in that family')]);
  const image = ensure('web-1', 'compute.images', { family: 'web', sourceImage: DEBIAN });
  expect(await review(cloud, [image, user])).toMatchObject({ warnings: [], unread: [] });
});
