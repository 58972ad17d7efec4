// The cases of the two rules that need more than the one resource and one user of a small world.
import { expect, it, onTestFinished, vi } from 'vitest';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { foldFacts } from '../../../src/core/log/fold.ts';
import { Ownership } from '../../../src/ownership/identity/resource-index.ts';
import { useGraph } from '../../../src/ownership/uses/use-graph.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { fact } from '../../core/support/facts.ts';
import { expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { google, grant, project } from '../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import {
  account,
  declareAfresh,
  deletes,
  emailOf,
  service,
  serviceName,
  topic,
  topicUrn,
} from '../../support/scenes/users-of-topics.ts';

it('builds the graph only for a plan that removes something, and then once', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('old'), topic('stays')]);
  const indexed = vi.spyOn(googleCatalogue.uses, 'usesAmong');
  const named = vi.spyOn(googleCatalogue.uses, 'namesOf');
  onTestFinished(() => void vi.restoreAllMocks());
  declareAfresh(cloud, [topic('old'), topic('stays'), topic('new')]);
  await cloud.applied('--prune');
  declareAfresh(cloud, [topic('stays')]);
  await cloud.plan('--no-prune');
  expect([indexed.mock.calls, named.mock.calls]).toEqual([[], []]);
  await cloud.plan('--prune');
  expect(indexed).toHaveBeenCalledTimes(1);
});

it('deletes resources that mention each other, and then what they use', async () => {
  const cloud = await openProject();
  const pair = [service('ping', `${serviceName('pong')},${PROJECT}/topics/bus`), service('pong', serviceName('ping'))];
  await applySteps(cloud, [...pair, topic('bus'), topic('stays')]);
  declareAfresh(cloud, [topic('stays')]);
  await cloud.applied('--prune');
  expect(deletes(cloud).toSorted()).toEqual(['bus', 'ping', 'pong']);
  expect(deletes(cloud).indexOf('ping')).toBeLessThan(deletes(cloud).indexOf('bus'));
});

it("keeps from a destroy what another stack's protected resource uses through an unprotected one", async () => {
  const cloud = await openProject();
  const base = [topic('needed'), topic('spare')];
  await applySteps(cloud, base);
  const front = service('front', serviceName('back'), { protect: true });
  await applySteps(
    cloud,
    [front, service('back', `${PROJECT}/topics/needed`), service('toy', `${PROJECT}/topics/spare`)],
    { stack: 'app' },
  );
  declareAfresh(cloud, base);
  const destroyed = await destroyAll(cloud);
  expectExit(destroyed, 2);
  expect(deletes(cloud)).toEqual(['spare']);
  expect(destroyed.stdout).toMatch(/still use it: \S+services\/toy \(stack app\)/);
});

it("destroy --prune keeps a removed step's resource that another stack uses", async () => {
  const cloud = await openProjectWith([topic('used'), topic('spare')]);
  await applySteps(cloud, [service('web', `${PROJECT}/topics/used`)], { stack: 'app' });
  declareAfresh(cloud, [topic('spare')]);
  await destroyAll(cloud, '--prune');
  expect(deletes(cloud)).toEqual(['spare']);
});

it("destroy keeps what the contents of another stack's protected container use", async () => {
  const base = [topic('used'), topic('spare')];
  const cloud = await openProjectWith(base);
  const name = `${PROJECT}/locations/europe-west1/namespaces/n`;
  const inner = { name: `${name}/services/s`, annotations: { topic: `${PROJECT}/topics/used` } };
  const directory = [
    google('space', 'servicedirectory.namespaces.ensure', { name }, { protect: true }),
    google('api', 'servicedirectory.namespaces.services.ensure', inner),
  ];
  await applySteps(cloud, directory, { stack: 'app' });
  declareAfresh(cloud, base);
  await destroyAll(cloud);
  expect(deletes(cloud)).toEqual(['spare']);
});

it("destroy keeps what a declared, protected service mentions, also if it is another stack's", async () => {
  const ours = service('ours', `${PROJECT}/topics/first`, { protect: true });
  const theirs = service('theirs', `${PROJECT}/topics/second`, { protect: true });
  const base = [topic('first'), topic('second'), topic('spare'), ours];
  const cloud = await openProjectWith(base);
  await applySteps(cloud, [theirs], { stack: 'app' });
  declareAfresh(cloud, [...base, theirs]);
  const { digest } = JSON.parse((await cloud.run(['destroy', 'playbook.yaml', '--format', 'json'])).stdout);
  await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]);
  expect(deletes(cloud)).toEqual(['spare']);
});

it('destroy keeps the account of a preview that a protected service calls', async () => {
  const base = [account('runner'), topic('spare')];
  const cloud = await openProjectWith(base);
  cloud.writeText('infra.yaml', 'stacks: { prod: {}, app: {}, "pr-*": { ephemeral: true } }\n');
  declareAfresh(cloud, [service('back', '', {}, { serviceAccount: emailOf('runner') })], 'pr-1');
  await cloud.applied('--stack', 'pr-1');
  await applySteps(cloud, [service('front', serviceName('back'), { protect: true })], { stack: 'app' });
  declareAfresh(cloud, base);
  await destroyAll(cloud);
  expect(deletes(cloud)).toEqual(['spare']);
});

it("keeps the role of an account that stays for another stack's service, in a project of its own stack", async () => {
  const logs = project('logs', { project_id: 'acme-logs', parent: ORG }, { protect: false });
  const member = `serviceAccount:${emailOf('runner')}`;
  const role = grant('role', { project_id: 'acme-logs', role: 'roles/viewer', member });
  const cloud = await openProjectWith([logs, account('runner'), role]);
  await applySteps(cloud, [service('web', '', {}, { serviceAccount: emailOf('runner') })], { stack: 'app' });
  declareAfresh(cloud, [logs]);
  expectExit(await cloud.converge('--prune'), 2);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([member]);
});

it("destroy keeps the role of a service that it leaves behind in another stack's project", async () => {
  const logs = project('logs', { project_id: 'acme-logs', parent: ORG }, { protect: false });
  const cloud = await openProjectWith([logs, account('runner')], { stack: 'base' });
  const member = `serviceAccount:${emailOf('runner')}`;
  const base = [grant('role', { project_id: 'acme-logs', role: 'roles/viewer', member }), topic('spare')];
  await applySteps(cloud, [...base, service('web', '', {}, { serviceAccount: emailOf('runner') })]);
  declareAfresh(cloud, base);
  await destroyAll(cloud);
  expect(deletes(cloud)).toEqual(['spare']);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([member]);
});

it('destroy keeps a grant whose result is in a service that it leaves behind', async () => {
  const member = 'user:ann@acme.example';
  const base = [grant('role', { project_id: 'acme-logs', role: 'roles/viewer', member }), topic('spare')];
  const cloud = await openProjectWith([...base, service('web', '{{ steps.role.resource.member }}')]);
  declareAfresh(cloud, base);
  await destroyAll(cloud);
  expect(deletes(cloud)).toEqual(['spare']);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([member]);
});

it.each([[{}], [{ authoritative: 'roles' }]])(
  "keeps the role of an account that stays for another stack's service (%o)",
  async (input) => {
    const cloud = await openProject();
    const base = (id: string) => [
      account(id),
      grant('role', {
        project_id: 'acme-logs',
        role: 'roles/viewer',
        member: `serviceAccount:${emailOf(id)}`,
        ...input,
      }),
    ];
    await applySteps(cloud, base('web-old'));
    await applySteps(cloud, [service('web', '', {}, { serviceAccount: emailOf('web-old') })], { stack: 'app' });
    declareAfresh(cloud, base('web-new'));
    expectExit(await cloud.converge('--prune'), 2);
    expect(cloud.membersOf(PROJECT, 'roles/viewer')).toHaveLength(2);
  },
);

it('keeps what the live value of a left-out step names, if the run has read it', async () => {
  const cloud = await openProject();
  const web = google('web', 'run.services.ensure', {
    name: serviceName('web'),
    template: { containers: [{ image: 'shop/app' }] },
  });
  await applySteps(cloud, [topic('old'), web]);
  const containers = [{ image: 'shop/app', env: [{ name: 'TOPIC', value: `${PROJECT}/topics/old` }] }];
  await cloud.outOfBand('PATCH', `/v2/${serviceName('web')}`, { template: { containers } }, 'run');
  declareAfresh(cloud, [web]);
  const { plan } = await cloud.plan('--prune', '--exclude', 'web');
  expect(stepAt(plan, topicUrn('old')).held).toContain('a live value still names it');
  expect(stepAt(plan, topicUrn('old')).diagnostics[0]?.hint).toContain('declare it with an empty value');
});

it('destroy keeps a reserved address whose number a protected service of another stack has', async () => {
  const name = `${PROJECT}/regions/europe-west1/addresses/ip`;
  const base = [google('ip', 'compute.addresses.ensure', { name }, { protect: false }), topic('spare')];
  const cloud = await openProjectWith(base);
  const { address } = Object(await cloud.outOfBand('GET', `/compute/v1/${name}`, undefined, 'compute'));
  await applySteps(cloud, [service('web', address, { protect: true })], { stack: 'app' });
  declareAfresh(cloud, base);
  await destroyAll(cloud);
  expect(deletes(cloud)).toEqual(['spare']);
});

it("keeps a reserved address that is in another kind's field `address`", async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/regions/europe-west1/addresses/ip`;
  await applySteps(cloud, [google('ip', 'compute.addresses.ensure', { name }), topic('stays')]);
  const { address } = Object(await cloud.outOfBand('GET', `/compute/v1/${name}`, undefined, 'compute'));
  const space = `${PROJECT}/locations/europe-west1/namespaces/n`;
  const directory = [
    google('space', 'servicedirectory.namespaces.ensure', { name: space }),
    google('api', 'servicedirectory.namespaces.services.ensure', { name: `${space}/services/s` }),
    google('end', 'servicedirectory.namespaces.services.endpoints.ensure', {
      name: `${space}/services/s/endpoints/e`,
      address,
    }),
  ];
  await applySteps(cloud, directory, { stack: 'app' });
  declareAfresh(cloud, [topic('stays')]);
  const { plan } = await cloud.plan('--prune');
  expect(stepAt(plan, `google:compute:addresses:${name}`).held).toContain('endpoints/e');
});

/** Leaves the log as if the last run had been killed after it sent its create. */
function cutAfterLastCreate(cloud: Awaited<ReturnType<typeof openProject>>): void {
  const rows = cloud.readText('.infra/eventlog.jsonl').split('\n');
  const intent = rows.findLastIndex((row) => row.includes('"operation":"create"'));
  cloud.writeText('.infra/eventlog.jsonl', `${rows.slice(0, intent + 1).join('\n')}\n`);
}

it('keeps what an interrupted create uses after its step was removed, until a recover', async () => {
  const cloud = await openProject();
  const topics = [topic('old'), topic('stays')];
  await applySteps(cloud, topics);
  await applySteps(cloud, [...topics, service('web', `${PROJECT}/topics/old`)]);
  cutAfterLastCreate(cloud);
  declareAfresh(cloud, [topic('stays')]);
  expect(stepAt((await cloud.plan('--prune')).plan, topicUrn('old'))).toMatchObject({
    held: expect.stringContaining('services/web, which an unfinished run may have created'),
    diagnostics: [{ hint: expect.stringContaining('infra recover') }],
  });
  await cloud.run(['recover', 'playbook.yaml']);
  expect((await cloud.plan('--prune', '--include-found')).plan.summary).toMatchObject({ delete: 2, held: 0 });
});

it("keeps what another stack's interrupted create uses", async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('old'), topic('stays')]);
  await applySteps(cloud, [service('web', `${PROJECT}/topics/old`)], { stack: 'app' });
  cutAfterLastCreate(cloud);
  declareAfresh(cloud, [topic('stays')]);
  expect(stepAt((await cloud.plan('--prune')).plan, topicUrn('old'))).toMatchObject({
    held: expect.stringContaining('services/web, which an unfinished run may have created'),
    diagnostics: [{ hint: expect.stringMatching(/infra recover .*--stack app/) }],
  });
});

/** The graph of these facts, in which all but the first, the `user`, are candidates. */
function graphOf(...facts: readonly ProviderFact[]) {
  const ownership = new Ownership(new Map([['google', googleCatalogue]]), foldFacts(facts));
  const [user = expect.unreachable(), ...candidates] = ownership.model.owned.values();
  const graph = useGraph({ ownership, stackRows: [] });
  graph.addCandidates(candidates);
  return { graph, user, keyOf: ({ urn }: ProviderFact) => ownership.keyOf(urn) };
}

const factOf = (service: string, kind: string, name: string, desired: ProviderFact['desired'] = { name }) =>
  fact('', {
    urn: `google:${service}:${kind}:${name}`,
    service,
    resource_type: `${service}.${kind}`,
    resource_id: name,
    desired,
  });

it('takes a public grant for a way into a bucket, but not a public object in it', async () => {
  const name = 'acme-files';
  const [resource, acl] = [`//storage.googleapis.com/${name}`, [{ entity: 'allUsers', role: 'READER' }]];
  const cloud = await openProjectWith([
    google('bucket', 'storage.buckets.ensure', { project: 'acme-logs', name, location: 'EU' }),
    google('page', 'storage.buckets.objects.ensure', { bucket: name, name: 'page.txt', content: 'hi', acl }),
    google('all', 'iam.bindings.ensure', { resource, role: 'roles/storage.objectViewer', member: 'allUsers' }),
  ]);
  const rows = cloud.rows.filter(({ type }) => type === 'provider.fact');
  const { graph, user } = graphOf(...rows.map(({ provider_fact }) => provider_fact as ProviderFact));
  expect(graph.usedBy(user, ['public grant'])).toEqual([expect.stringContaining('allUsers')]);
});

it("takes a secret's version for a user of its value's sources, except of a key", () => {
  const source = factOf('pubsub', 'topics', `${PROJECT}/topics/bus`);
  const key = factOf('iam', 'serviceAccounts.keys', `${PROJECT}/serviceAccounts/${emailOf('app')}/keys/key`);
  const parent = `${PROJECT}/secrets/settings`;
  const version = factOf('secretmanager', 'secrets.versions', `${parent}/versions`, { parent, data: '***redacted***' });
  const { graph, user, keyOf } = graphOf({ ...version, results_of: [source.urn, key.urn] }, source, key);
  expect(graph.usesOf(user)).toEqual([{ key: keyOf(source), sort: 'result' }]);
});
