// Each way in which a step can name a resource, against each place of that step. The playbook a.yaml of the stack `one`
// has applied a resource and lost its step. Its prune must leave the resource if another step declares it.
import { describe, expect, test } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { ORG, openCloudInside } from '../../support/cloud/google.ts';
import { folder, google, type Step, yamlText } from '../../support/cloud/playbooks.ts';
import { FOLDER, OTHER_FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import { group, member } from '../../support/scenes/groups.ts';

/**
 * - `stays`: the plan has no step for the resource.
 * - `held`: it has one that sends nothing, because it is held or offers the resource to the other stack.
 */
type Fate = 'stays' | 'held' | 'deleted';

/** The resource's fate if the step is: in this run, excluded from it, in another playbook, in another stack. */
type Fates = readonly [Fate, Fate, Fate, Fate];
const KEPT: Fates = ['stays', 'stays', 'stays', 'held'];
const DELETED: Fates = ['deleted', 'deleted', 'deleted', 'deleted'];
/** The run's read of the step shows that it means another resource. Nothing shows that for an unread step. */
const UNTIL_READ: Fates = ['deleted', 'stays', 'stays', 'deleted'];
/** The step's read finds a resource with another step's labels. That blocks the step, which holds the prune. */
const BLOCKING: Fates = ['held', 'stays', 'stays', 'held'];

interface Scene {
  readonly cloud: AnyCloud;
  readonly defaults: object;
  /** A step that is of no interest, because a playbook needs one. */
  filler(name: string): Step;
}

interface Way {
  /** The steps that a.yaml has applied, and keeps. */
  readonly kept?: readonly Step[];
  /** The step of the resource, which a.yaml has applied too. */
  readonly applied: Step;
  /** The steps that may declare the resource now, given its id in the cloud. */
  readonly now: (id: string) => readonly Step[];
  readonly fates: Fates;
}

const NUMBER = '420042004200';
const SEED = {
  projects: [
    {
      projectId: 'acme-dev',
      number: NUMBER,
      displayName: 'viewer',
      parent: ORG,
      billingAccountName: 'billingAccounts/0A1B2C-3D4E5F-6A7B8C',
      services: ['pubsub', 'monitoring', 'logging'].map((name) => `${name}.googleapis.com`),
    },
  ],
};

async function onGoogle(): Promise<Scene> {
  const cloud = await openCloudInside({ seed: SEED });
  return { cloud, defaults: { ...cloud.defaults, protect: false }, filler: (name) => topic(name, 'acme-dev', name) };
}

async function onYandex(): Promise<Scene> {
  const defaults = {
    reconcile: 'enforce',
    protect: false,
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  };
  return { cloud: await openYcCloudInside(), defaults, filler: (name) => yandex(name, 'vpc.network', { name }) };
}

const topic = (step: string, project: string, id: string, keys = {}) =>
  google(step, 'pubsub.topics.ensure', { name: `projects/${project}/topics/${id}` }, keys);
const JOBS = topic('old', 'acme-dev', 'jobs');
const HOME = google('home', 'cloudresourcemanager.projects.describe', { project_id: 'acme-dev' });
const channel = (step: string, displayName: string) =>
  google(step, 'monitoring.notificationChannels.ensure', {
    parent: 'projects/acme-dev',
    displayName,
    type: 'email',
    labels: { email_address: 'ops@acme.example' },
  });
const TOP = folder('top', { parent: ORG, display_name: 'top' });
const apps = (step: string, parent: string, more = {}) => folder(step, { parent, display_name: 'apps', ...more });
const APPS = apps('old', '{{ steps.top.resource.name }}');
const viewer = (step: string, input: object) =>
  google(step, 'iam.bindings.ensure', { resource: 'projects/acme-dev', role: 'roles/viewer', ...input });
const OPS = viewer('old', { member: 'group:acme-dev@acme.example' });
const ANN = { ...member('ann', 'ops'), step: 'old' };

const ON_GOOGLE: Readonly<Record<string, Way>> = {
  'the URN of its inputs': { applied: JOBS, now: () => [topic('it', 'acme-dev', 'jobs')], fates: KEPT },
  'another name': { applied: JOBS, now: () => [topic('it', 'acme-dev', 'mail')], fates: DELETED },
  'a step that a condition skips': {
    applied: JOBS,
    now: () => [{ ...topic('it', 'acme-dev', 'jobs'), when: false }],
    fates: KEPT,
  },
  "its project's number": {
    applied: JOBS,
    now: () => [topic('it', NUMBER, 'jobs')],
    fates: ['stays', 'held', 'held', 'held'],
  },
  'a project that a read step gives': {
    applied: JOBS,
    now: () => [HOME, topic('it', '{{ steps.home.resource.projectId }}', 'jobs')],
    fates: KEPT,
  },
  'such a project, and another name': {
    applied: JOBS,
    now: () => [HOME, topic('it', '{{ steps.home.resource.projectId }}', 'mail')],
    fates: UNTIL_READ,
  },
  'its title': { applied: channel('old', 'Ops'), now: () => [channel('it', 'Ops')], fates: KEPT },
  'another title': { applied: channel('old', 'Ops'), now: () => [channel('it', 'Dev')], fates: DELETED },
  'its former name in was:': {
    applied: apps('old', ORG),
    now: () => [apps('it', ORG, { display_name: 'tools', was: { display_name: 'apps' } })],
    fates: KEPT,
  },
  "its parent's step": {
    kept: [TOP],
    applied: APPS,
    now: () => [TOP, apps('it', '{{ steps.top.resource.name }}')],
    fates: KEPT,
  },
  "its parent's path": { kept: [TOP], applied: APPS, now: () => [apps('it', `${ORG}/top`)], fates: KEPT },
  'its name in a parent that is yet to be created': {
    kept: [TOP],
    applied: APPS,
    now: () => [folder('new', { parent: ORG, display_name: 'new' }), apps('it', '{{ steps.new.resource.name }}')],
    fates: UNTIL_READ,
  },
  "its member, and its group's step": {
    kept: [group('ops')],
    applied: ANN,
    now: () => [group('ops'), member('ann', 'ops')],
    fates: KEPT,
  },
  "its member, and a new group's step": {
    kept: [group('ops')],
    applied: ANN,
    now: () => [group('dev'), member('ann', 'dev')],
    fates: DELETED,
  },
  'its role, and a member that a read step gives': {
    applied: OPS,
    now: () => [HOME, viewer('it', { member: 'group:{{ steps.home.resource.projectId }}@acme.example' })],
    fates: KEPT,
  },
  'its role, and such a member of another sort': {
    applied: OPS,
    now: () => [HOME, viewer('it', { member: 'user:{{ steps.home.resource.projectId }}@acme.example' })],
    fates: DELETED,
  },
};

const yandex = (step: string, kind: string, input: object, keys = {}): Step => ({
  step,
  action: `yandex.${kind}.ensure`,
  input,
  ...keys,
});
const disk = (step: string, name: string, keys = {}) =>
  yandex(step, 'compute.disk', { name, zone_id: 'ru-central1-a', size_gib: 20, blank: true }, keys);
const DATA = disk('old', 'data');
const address = (step: string) => yandex(step, 'vpc.address', { name: 'front', zone_id: 'ru-central1-a' });
const ROBOT = yandex('robot', 'iam.service_account', { name: 'robot' });
const grant = (step: string, role: string) =>
  yandex(step, 'iam.grant', { role, folder_id: FOLDER, service_account_id: '{{ steps.robot.resource.id }}' });

const ON_YANDEX: Readonly<Record<string, Way>> = {
  "its step's name": { applied: DATA, now: () => [DATA], fates: KEPT },
  logical_id: { applied: DATA, now: () => [disk('it', 'data', { logical_id: 'old' })], fates: KEPT },
  'resource_id and its name': {
    applied: DATA,
    now: (id) => [disk('it', 'data', { resource_id: id })],
    fates: BLOCKING,
  },
  'resource_id alone': { applied: DATA, now: (id) => [disk('it', 'store', { resource_id: id })], fates: BLOCKING },
  'its unique name': { applied: address('old'), now: () => [address('it')], fates: BLOCKING },
  'its unique name, in a step that a condition skips': {
    applied: DATA,
    now: () => [disk('it', 'data', { when: false })],
    fates: KEPT,
  },
  'another name': { applied: DATA, now: () => [disk('it', 'store')], fates: DELETED },
  'its name in another folder': {
    applied: DATA,
    now: () => [disk('it', 'data', { settings: { folder_id: OTHER_FOLDER } })],
    fates: DELETED,
  },
  "its role, and its account's step": {
    kept: [ROBOT],
    applied: grant('old', 'viewer'),
    now: () => [ROBOT, grant('it', 'viewer')],
    fates: KEPT,
  },
  'its role, and a member of another sort': {
    kept: [ROBOT],
    applied: grant('old', 'viewer'),
    now: () => [
      yandex('it', 'iam.grant', { role: 'viewer', folder_id: FOLDER, subject: 'userAccount:ajeexampleuser000001' }),
    ],
    fates: DELETED,
  },
  'another role of its account': {
    kept: [ROBOT],
    applied: grant('old', 'viewer'),
    now: () => [ROBOT, grant('it', 'auditor')],
    fates: DELETED,
  },
};

function write({ cloud, defaults, filler }: Scene, name: string, steps: readonly Step[]): void {
  const workflow = [filler(`rest-${name}`), ...new Map(steps.map((step) => [step.step, step])).values()];
  cloud.writeText(`${name}.yaml`, yamlText({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow }));
}

/** Applies a.yaml, and returns the log's entry for the resource of its step `old`. */
async function apply(scene: Scene, steps: readonly Step[]): Promise<{ urn: string; resource_id: string }> {
  const { cloud } = scene;
  const stacks = { one: { playbooks: ['a.yaml', 'b.yaml'] }, two: { playbooks: ['c.yaml'] } };
  cloud.writeText('infra.yaml', yamlText({ stacks }));
  for (const name of ['a', 'b', 'c']) write(scene, name, name === 'a' ? steps : []);
  await cloud.confirm('apply a.yaml --stack one');
  const { owned } = await cloud.json('log owned --stack one');
  return owned.find(({ step }: { step: string }) => step === 'old');
}

const stepIn = ({ steps }: PlanDocument, address: string) => steps.find((one) => one.address === address);

async function fateOf({ cloud }: Scene, urn: string, ...flags: readonly string[]): Promise<Fate> {
  const plan = await cloud.json('plan a.yaml --stack one --prune', ...flags);
  expect(plan.steps, JSON.stringify(plan)).toBeDefined();
  const step = stepIn(plan, urn);
  if (step === undefined) return 'stays';
  return step.change === 'delete' && step.held === null ? 'deleted' : 'held';
}

describe.each([
  ['Google', onGoogle, ON_GOOGLE],
  ['Yandex', onYandex, ON_YANDEX],
] as const)('a prune on %s', (_, open, ways) => {
  test.each(Object.entries(ways))('of a resource, beside a step with %s', async (_, way) => {
    const { kept = [], applied, fates } = way;
    const scene = await open();
    const { urn, resource_id } = await apply(scene, [...kept, applied]);
    const now = way.now(resource_id);
    const placed = (name: string, ...flags: readonly string[]) => {
      for (const one of ['a', 'b', 'c'])
        write(scene, one, [...(one === 'a' ? kept : []), ...(one === name ? now : [])]);
      return fateOf(scene, urn, ...flags);
    };
    const excluded = now.filter((step) => step['when'] !== false && !kept.some((one) => one.step === step.step));
    const found = [
      await placed('a'),
      await placed('a', ...excluded.flatMap(({ step }) => ['--exclude', step])),
      await placed('b'),
      await placed('c'),
    ];
    expect(found.join()).toBe(fates.join());
  });
});

test('a step that waits for a read declares what it applied last, although its fact has another form', async () => {
  const scene = await onGoogle();
  const late = viewer('old', {
    role: 'roles/{{ steps.home.resource.displayName }}',
    member: 'group:ops@acme.example',
    resource: '//cloudresourcemanager.googleapis.com/projects/acme-dev',
  });
  await apply(scene, [HOME, late]);
  expect((await scene.cloud.json('plan a.yaml --stack one --offline')).undeclared).toEqual([]);
});

describe('a renamed Yandex step that is blocked', () => {
  test.each([
    ['data', 'it declares its name'],
    ['store', 'it is blocked'],
  ])('and names its disk %s holds the delete', async (name, held) => {
    const scene = await onYandex();
    const { urn, resource_id } = await apply(scene, [DATA]);
    write(scene, 'a', [disk('it', name, { resource_id })]);
    const plan = await scene.cloud.json('plan a.yaml --stack one --prune');
    expect(plan).toMatchObject({ undeclared: [{ urn }] });
    expect([stepIn(plan, 'it')?.change, stepIn(plan, urn)?.held]).toEqual(['blocked', held]);
  });

  test('lets a prune delete the disk in its way by its URN, and by no other target', async () => {
    const scene = await onYandex();
    const { urn } = await apply(scene, [DATA]);
    write(scene, 'a', [disk('it', 'data')]);
    expect(await fateOf(scene, urn, '--target', urn)).toBe('deleted');
    const plan = await scene.cloud.json('plan a.yaml --stack one --prune --target old');
    expect(plan.summary?.delete ?? 0).toBe(0);
  });
});

describe("another playbook's step that names a Yandex disk", () => {
  async function beside(keys: (id: string) => object): Promise<Scene> {
    const scene = await onYandex();
    const { resource_id } = await apply(scene, [DATA]);
    write(scene, 'b', [disk('it', 'data', keys(resource_id))]);
    return scene;
  }

  test('keeps it from a destroy', async () => {
    const { cloud } = await beside((resource_id) => ({ resource_id }));
    expect(stepIn(await cloud.json('destroy a.yaml --stack one'), 'old')?.held).toBe('declared by b');
  });

  test.each([
    ['lists', 'stacks: { one: {}, two: {} }', 'held'],
    ['does not list', '', 'stays'],
  ])('keeps it from a prune, if the step has a stack of its own that infra.yaml %s', async (_, stacks, fate) => {
    const scene = await onYandex();
    const { urn } = await apply(scene, [DATA]);
    scene.cloud.writeText('infra.yaml', `playbooks: [a.yaml, b.yaml]\n${stacks}`);
    write(scene, 'a', []);
    write(scene, 'b', [disk('it', 'data', { stack: 'two' })]);
    expect(await fateOf(scene, urn)).toBe(fate);
  });

  test.each([
    ['forbids its rename, if by resource_id', (resource_id: string) => ({ resource_id }), 'blocked'],
    ['allows the rename that frees its name', () => ({}), 'update'],
  ])('%s', async (_, keys, change) => {
    const scene = await beside(keys);
    write(scene, 'a', [disk('old', 'archive')]);
    expect(stepIn(await scene.cloud.json('plan a.yaml --stack one'), 'old')?.change).toBe(change);
  });
});
