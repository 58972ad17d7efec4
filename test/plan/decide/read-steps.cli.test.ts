import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { enable, folder, google, grant, project, type Step } from '../../support/cloud/playbooks.ts';
import { changes, declareServices, openServices, type Steps } from '../../support/yandex-services/steps.ts';

const ID = 'acme-shop';
const shop = (labels = {}) => project('shop', { project_id: ID, parent: ORG, labels });
const API = enable('api', { project_id: ID, service_name: 'pubsub.googleapis.com' });
const topic = (name: string, labels = {}) => google(name, 'pubsub.topics.ensure', { project: ID, name, labels });
const describeTopic = (name: string, beside = {}) =>
  google('read', 'pubsub.topics.describe', { project: ID, name }, {}, beside);
const PROJECT = google('read', 'cloudresourcemanager.projects.describe', { project_id: ID });
const TOPICS = google('read', 'pubsub.topics.list', { parent: `projects/${ID}` });
const POLICY = google('read', 'cloudresourcemanager.projects.iam.get_policy', { project_id: ID });
const RED = { colour: 'red' };

/** Whether the plan leaves the step `read` to the apply. */
async function waits(cloud: Cloud, steps: readonly Step[]): Promise<boolean> {
  cloud.write({ steps });
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}outputs: { all: "{{ steps.read.resource }}" }\n`);
  const planned = await cloud.plan();
  expect(planned.plan.summary).toMatchObject({ blocked: 0 });
  return JSON.stringify(JSON.parse(planned.stdout).outputs).includes('known after apply');
}

it.each([
  ['a project', PROJECT],
  ["a project's policy", POLICY],
  ['a topic', describeTopic('orders')],
  ['the list of topics', TOPICS],
])('reads %s after the steps that create it, wherever they are written', async (_, read) => {
  const cloud = await openCloudInside();
  expect(await waits(cloud, [read, topic('orders'), API, shop()])).toBe(true);
  await cloud.applied();
});

it('waits only for an update that can change the result', async () => {
  const cloud = await openCloudInside();
  cloud.write({ steps: [shop(), API, topic('orders'), topic('bills')] });
  await cloud.converge();
  const relabelled = [shop(RED), API, topic('orders'), topic('bills')];
  const oneTopic = [shop(), API, topic('orders', RED), topic('bills')];
  const cases: readonly (readonly [readonly Step[], boolean])[] = [
    [[...relabelled, PROJECT], true],
    [[...relabelled, POLICY], false],
    [[...relabelled, TOPICS], false],
    [[...relabelled, describeTopic('bills', { depends_on: ['shop'] })], false],
    [[...oneTopic, describeTopic('bills')], false],
    [[...oneTopic, describeTopic('bills', { depends_on: ['orders'] })], true],
    [[describeTopic('orders'), ...oneTopic], true],
    [[TOPICS, ...oneTopic], true],
  ];
  const found = [];
  for (const [steps] of cases) found.push(await waits(cloud, steps));
  expect(found).toEqual(cases.map(([, expected]) => expected));
});

it('knows the values of a read that the update of its resource leaves alone', async () => {
  const cloud = await openCloudInside();
  const member = 'serviceAccount:{{ steps.read.resource.projectNumber }}@cloudservices.gserviceaccount.com';
  const user = grant('agent', { project_id: ID, role: 'roles/viewer', member });
  cloud.write({ steps: [shop(), PROJECT, user] });
  await cloud.applied();
  cloud.write({ steps: [shop(RED), PROJECT, user] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'agent').change).toBe('none');
  expectExit(await cloud.apply(plan.digest), 0);
});

it('grants a role on a folder from a list to a member from a read that waits', async () => {
  const cloud = await openCloudInside();
  cloud.write({ name: 'org', steps: [folder('prod', { parent: ORG, display_name: 'prod' })] });
  await cloud.converge();
  const member = 'serviceAccount:{{ steps.read.resource.projectNumber }}@cloudservices.gserviceaccount.com';
  const top = google('top', 'cloudresourcemanager.folders.list', { parent: ORG });
  const user = grant('agent', { folder: '{{ steps.top.resource.folders[0].name }}', role: 'roles/viewer', member });
  cloud.write({ steps: [top, PROJECT, user, shop()] });
  await cloud.applied();
  expect(cloud.membersOf(cloud.folderNamed('prod').name, 'roles/viewer')).toHaveLength(1);
});

it('names a resource by a list to which the plan adds, and destroys that resource', async () => {
  const cloud = await openCloudInside();
  const prod = folder('prod', { parent: ORG, display_name: 'prod' });
  cloud.write({ defaults: { stack: 'org' }, name: 'org', steps: [prod] });
  await cloud.converge();
  const name = "(steps.top.resource.folders | selectattr('displayName', 'eq', 'prod') | first).name";
  const steps = [
    google('top', 'cloudresourcemanager.folders.list', { parent: ORG }),
    folder('dev', { parent: ORG, display_name: 'dev' }),
    google('key', 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: 'stage' }),
    google('value', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.key.resource.name }}',
      shortName: 'on',
    }),
    google('tag', 'cloudresourcemanager.tagBindings.ensure', {
      parent: `//cloudresourcemanager.googleapis.com/{{ ${name} }}`,
      tagValue: '{{ steps.value.resource.name }}',
    }),
  ];
  cloud.write({ defaults: { stack: 'tags', protect: false }, steps });
  await cloud.applied();
  const destroy = ['destroy', 'playbook.yaml', '--format', 'json'];
  const { digest, summary } = JSON.parse((await cloud.run(destroy)).stdout);
  expect(summary).toMatchObject({ delete: 4, blocked: 0, undeclared: 0 });
  expectExit(await cloud.run([...destroy, '--confirm', digest]), 0);
});

it('lists projects, APIs and metadata after the steps that write an element', async () => {
  const cloud = await openCloudInside();
  const projects = (parent: string) => google('read', 'cloudresourcemanager.projects.list', { parent });
  const compute = enable('compute', { project_id: ID, service_name: 'compute.googleapis.com' });
  cloud.write({ steps: [shop(), compute, folder('prod', { parent: ORG, display_name: 'prod' })] });
  await cloud.converge();
  const item = google('item', 'compute.projects.metadata.ensure', { project: ID, key: 'colour', value: 'red' });
  const web = project('web', { project_id: 'acme-web', parent: ORG });
  const cases: readonly (readonly [readonly Step[], boolean])[] = [
    [[projects(ORG), web], true],
    [[projects(ORG), shop(RED)], true],
    [[projects(ORG), shop()], false],
    [[projects(cloud.folderNamed('prod').name), shop(RED), web], false],
    [[google('read', 'serviceusage.services.list', { parent: `projects/${ID}` }), API], true],
    [[google('read', 'compute.projects.describe', { name: `projects/${ID}` }), item], true],
  ];
  const found = [];
  for (const [steps] of cases) found.push(await waits(cloud, steps));
  expect(found).toEqual(cases.map(([, expected]) => expected));
});

it('reads a folder by its id after its own rename, and waits for no other folder', async () => {
  const cloud = await openCloudInside();
  const named = (name: string) => folder(name, { parent: ORG, display_name: name });
  const renamed = (name: string) => folder(name, { parent: ORG, display_name: 'next', was: { display_name: name } });
  cloud.write({ steps: [named('dev'), named('prod')] });
  await cloud.converge();
  const read = google('read', 'cloudresourcemanager.folders.describe', { name: cloud.folderNamed('prod').name });
  expect(await waits(cloud, [read, renamed('dev'), named('prod'), named('further')])).toBe(false);
  expect(await waits(cloud, [read, named('dev'), renamed('prod')])).toBe(true);
  expect(JSON.stringify((await cloud.applied()).outputs)).toContain('"displayName":"next"');
});

it.each(['net', 'read'])("gives the new name of a renamed Yandex resource as the result of '%s'", async (source) => {
  const cloud = await openServices({ net: ['vpc.network', { name: 'first' }] });
  const { id } = (await cloud.yc('vpc', 'network', 'get', '--name', 'first')) as { id: string };
  const steps = (name: string): Steps => ({
    read: ['', { id }, { action: 'yandex.vpc.network.get' }],
    user: ['iam.service_account', { name: 'user', description: `{{ steps.${source}.resource.name }}` }],
    net: ['vpc.network', { name }],
    other: ['vpc.network', { name: `beside-${name}` }],
  });
  declareServices(cloud, steps('first'));
  expect(stepAt((await cloud.plan()).plan, 'read').depends_on).toEqual([]);
  await cloud.applied();
  declareServices(cloud, steps('second'));
  expect(stepAt((await cloud.plan()).plan, 'read').depends_on).toEqual(['net']);
  await cloud.applied();
  expect(await changes(cloud)).not.toHaveProperty('user');
});
