import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { confirmed, documentOf, driftDocument, orphans, owned, verbPlanSchema } from '../../support/cloud/ownership.ts';
import { google, grant, project, type Step } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';

const seed = { projects: ['acme-shop', 'acme-test'].map((projectId) => ({ projectId, parent: ORG })) };
const described = (id = 'acme-shop') => google('home', 'cloudresourcemanager.projects.describe', { project_id: id });
const topic = (step: string, name: string) => google(step, 'pubsub.topics.ensure', { name });
const agent = grant('user', {
  project_id: 'acme-shop',
  role: 'roles/pubsub.publisher',
  member: 'serviceAccount:{{ steps.home.resource.projectNumber }}-compute@developer.gserviceaccount.com',
});
const named = topic('user', 'projects/{{ steps.home.resource.projectId }}/topics/events');

/** The ways in which a step `user` takes a value from the read step `home`. */
const USERS: Readonly<Record<string, readonly Step[]>> = {
  "a grant's member": [agent],
  'a project id in a name': [named],
  'a project number in a name': [topic('user', '{{ steps.home.resource.name }}/topics/events')],
  'a filter': [topic('user', 'projects/acme-shop/topics/{{ steps.home.resource.state | lower }}')],
  'a field': [
    google('user', 'pubsub.topics.ensure', {
      name: 'projects/acme-shop/topics/events',
      labels: { home: '{{ steps.home.resource.projectNumber }}' },
    }),
  ],
  'a second read': [
    google(
      'again',
      'cloudresourcemanager.projects.describe',
      { project_id: 'acme-shop' },
      {},
      { depends_on: ['home'] },
    ),
    topic('user', 'projects/{{ steps.again.resource.projectId }}/topics/events'),
  ],
  'a step in between': [
    google('account', 'iam.serviceAccounts.ensure', {
      project: '{{ steps.home.resource.projectId }}',
      account_id: 'worker',
    }),
    grant('user', {
      project_id: 'acme-shop',
      role: 'roles/viewer',
      member: 'serviceAccount:{{ steps.account.resource.email }}',
    }),
  ],
};

const write = (cloud: Cloud, steps: readonly Step[]) => cloud.write({ defaults: { stack: 'app' }, steps });
const ownedUrns = async (cloud: Cloud) => (await owned(cloud)).document.owned.map(({ urn }) => urn);
const planOf = (cloud: Cloud, verb: string) => documentOf(cloud, verbPlanSchema, verb, 'playbook.yaml');

async function openApp(steps: readonly Step[]): Promise<Cloud> {
  const cloud = await openCloudInside({ seed });
  write(cloud, steps);
  await cloud.applied();
  cloud.resetRequests();
  return cloud;
}

describe.each(Object.entries(USERS))('a read that gives %s', (_, users) => {
  const steps = [described(), ...users];
  const standing = rewinding(() => openApp(steps));

  it('lets destroy delete what the stack made', async () => {
    const cloud = await standing();
    expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
    expect(await ownedUrns(cloud)).toEqual([]);
    expect(stepAt((await cloud.plan()).plan, 'user').change).toBe('create');
    expectExit(await planOf(cloud, 'destroy'), 0);
  });

  it('lets adopt take over what exists', async () => {
    const cloud = await standing();
    const urns = await ownedUrns(cloud);
    cloud.writeText('.infra/eventlog.jsonl', '');
    expectExit((await confirmed(cloud, 'adopt', 'playbook.yaml')).done, 0);
    expect(await ownedUrns(cloud)).toEqual(urns);
    expect(cloud.writes).toEqual([]);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it('leaves the resource declared for prune, drift and orphans', async () => {
    const cloud = await openApp([...steps, topic('old', 'projects/acme-shop/topics/old')]);
    write(cloud, steps);
    const old = ['google:pubsub:topics:projects/acme-shop/topics/old'];
    const drifted = (await driftDocument(cloud, 'playbook.yaml')).document;
    expect(new Set(drifted.resources.map((one) => one.drift))).toEqual(new Set(['in_sync']));
    expect(drifted).toMatchObject({ undeclared: old.map((urn) => ({ urn })) });
    const found = await orphans(cloud, 'playbook.yaml', '--plan-destroy', 'gone.yaml');
    expect(found.document.orphans.map(({ urn }) => urn)).toEqual(old);
    await cloud.applied('--prune');
    expect(cloud.writes).toEqual(['DELETE /v1/projects/acme-shop/topics/old']);
  });

  it.each([['--offline'], []])('is not read without credentials, and blocks nothing: %s', async (...flags) => {
    const cloud = await openCloudInside({ seed });
    cloud.write({ defaults: flags.length === 0 ? { auth: null } : {}, steps });
    const planned = await cloud.plan(...flags);
    expectExit(planned, 0);
    expect(stepAt(planned.plan, 'user').change).toBe('unknown');
    expect(planned.plan.digest).toBeNull();
  });

  it('leaves its user unread where only the read lacks credentials', async () => {
    const cloud = await openCloudInside({ seed });
    const home = google('home', 'cloudresourcemanager.projects.describe', { project_id: 'acme-shop' }, { auth: null });
    write(cloud, [home, ...users]);
    const { plan } = await cloud.plan();
    expect(plan.steps.filter(({ change }) => change === 'blocked')).toEqual([]);
  });
});

describe.each([agent, named])('a read that waits for an update of its project: $tool.action', (user) => {
  const stepsWith = (team: string) => [
    project('project', { project_id: 'acme-shop', parent: ORG, labels: { team } }),
    described(),
    user,
  ];

  it('does not let prune delete the resource that its result names', async () => {
    const cloud = await openApp(stepsWith('web'));
    const urns = await ownedUrns(cloud);
    write(cloud, stepsWith('shop'));
    expect((await cloud.plan('--prune')).plan.undeclared).toEqual([]);
    await cloud.applied('--prune');
    expect(cloud.writes).toEqual([expect.stringMatching(/^PATCH \/v3\/projects\//)]);
    expect(await ownedUrns(cloud)).toEqual(urns);
  });
});

const withNamedTopic = rewinding(() => openApp([described(), named]));

it('prune deletes the former resource when a read gives another name', async () => {
  const cloud = await withNamedTopic();
  write(cloud, [described('acme-test'), named]);
  await cloud.applied('--prune');
  expect(await ownedUrns(cloud)).toEqual(['google:pubsub:topics:projects/acme-test/topics/events']);
});

it('destroy leaves the former resource when a read gives another name', async () => {
  const cloud = await withNamedTopic();
  write(cloud, [described('acme-test'), named]);
  expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 2);
  expect(cloud.writes).toEqual([]);
});

it('destroy names the former resource, and the command that deletes it', async () => {
  const cloud = await withNamedTopic();
  expect((await planOf(cloud, 'destroy')).document.diagnostics).toEqual([]);
  write(cloud, [described('acme-test'), named]);
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  expect(stdout).not.toContain('Nothing to destroy');
  expect(stdout).toContain('the stack still owns 1 former resource');
  const { diagnostics } = (await planOf(cloud, 'destroy')).document;
  const urn = 'google:pubsub:topics:projects/acme-shop/topics/events';
  expect(diagnostics).toMatchObject([{ code: 'FORMER_RESOURCE', severity: 'warning', urn }]);
  const [, command = ''] = /`infra (.*)`/.exec(diagnostics[0]?.hint ?? '') ?? [];
  expectExit(await cloud.run(command.split(' ')), 2);
  cloud.writeText('playbook.yaml', cloud.readText('clean-up.yaml'));
  await cloud.applied();
  expect(cloud.writes).toEqual(['DELETE /v1/projects/acme-shop/topics/events']);
});

const source = google('home', 'pubsub.topics.describe', { name: 'projects/acme-shop/topics/source' });
const subscription = google('user', 'pubsub.subscriptions.ensure', {
  name: "projects/acme-shop/subscriptions/{{ steps.home.resource.name | split('/') | last }}",
  topic: '{{ steps.home.resource.name }}',
});

it('destroy goes by the log when the described resource is gone', async () => {
  const cloud = await openCloudInside({ seed });
  await cloud.outOfBand('PUT', '/v1/projects/acme-shop/topics/source', {});
  write(cloud, [source, subscription]);
  await cloud.applied();
  await cloud.outOfBand('DELETE', '/v1/projects/acme-shop/topics/source');
  expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
  expect(cloud.writes).toEqual(['DELETE /v1/projects/acme-shop/subscriptions/source']);
});

it('destroy orders deletions through a read', async () => {
  const first = topic('first', 'projects/acme-shop/topics/first');
  const cloud = await openApp([first, { ...described(), depends_on: ['first'] }, named]);
  expect(stepAt((await planOf(cloud, 'destroy')).document, 'first').depends_on).toEqual(['user']);
});

it('adopt finds nothing where a read waits for a resource that does not exist', async () => {
  const cloud = await openCloudInside({ seed });
  write(cloud, [
    topic('first', 'projects/acme-shop/topics/source'),
    { ...source, depends_on: ['first'] },
    topic('user', '{{ steps.home.resource.name }}-copy'),
    topic('other', 'projects/acme-shop/topics/other'),
  ]);
  await cloud.outOfBand('PUT', '/v1/projects/acme-shop/topics/other', {});
  expectExit((await confirmed(cloud, 'adopt', 'playbook.yaml')).done, 2);
  expect(await ownedUrns(cloud)).toEqual(['google:pubsub:topics:projects/acme-shop/topics/other']);
});
