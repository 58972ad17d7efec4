// The cases of the two rules that need more than the one resource and one user of a small world.
import { expect, it, onTestFinished, vi } from 'vitest';
import { googleCatalogue } from '../../src/providers/google/catalogue.ts';
import { type Cloud, expectExit, stepAt } from '../support/cloud/google.ts';
import { google, grant, type Step } from '../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../support/cloud/resources.ts';

const topic = (id: string, tool = {}) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` }, tool);
const topicUrn = (id: string) => `google:pubsub:topics:${PROJECT}/topics/${id}`;
const serviceName = (id: string) => `${PROJECT}/locations/europe-west1/services/${id}`;
const emailOf = (id: string) => `${id}@acme-logs.iam.gserviceaccount.com`;
const account = (id: string) => google(id, 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: id });

function service(id: string, peer: string, tool = {}, more = {}): Step {
  const containers = [{ image: 'shop/app', args: [`--peer=${peer}`] }];
  return google(id, 'run.services.ensure', { name: serviceName(id), template: { containers, ...more } }, tool);
}

function declareAfresh(cloud: Cloud, steps: readonly Step[], stack = 'prod'): void {
  cloud.write({ steps, defaults: { stack, poll: { interval_ms: 1 } } });
  cloud.resetRequests();
}

const deletes = (cloud: Cloud) =>
  cloud.writes.filter((one) => one.startsWith('DELETE')).map((one) => /([\w-]+)(\?.*)?$/.exec(one)?.[1]);

it('builds the graph only for a plan that removes something, and then once', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('old'), topic('stays')]);
  const indexed = vi.spyOn(googleCatalogue, 'usesAmong');
  const named = vi.spyOn(googleCatalogue, 'namesOf');
  onTestFinished(() => void vi.restoreAllMocks());
  declareAfresh(cloud, [topic('old'), topic('stays'), topic('new')]);
  await cloud.applied('--prune');
  declareAfresh(cloud, [topic('stays')]);
  await cloud.plan();
  expect([indexed.mock.calls, named.mock.calls]).toEqual([[], []]);
  await cloud.plan('--prune');
  expect(indexed).toHaveBeenCalledTimes(1);
});

it('holds all removals in the plan while a step is blocked, until that step only reports', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('old'), topic('older'), topic('broken')]);
  const drop = google('drop', 'pubsub.topics.delete', { name: `${PROJECT}/topics/older` });
  cloud.deny('/topics/broken');
  declareAfresh(cloud, [topic('broken'), drop]);
  const { report } = await cloud.converge('--prune');
  for (const address of [topicUrn('old'), 'drop'])
    expect(stepAt(report, address)).toMatchObject({
      outcome: 'held',
      held: 'broken is blocked',
      diagnostics: [{ hint: expect.stringMatching(`--target ${address}.*reconcile: report`) }],
    });
  expect(cloud.writes).toEqual([]);

  declareAfresh(cloud, [topic('broken', { reconcile: 'report' }), drop]);
  await cloud.converge('--prune');
  expect(deletes(cloud)).toEqual(['older', 'old']);
});

it('sends a delete first only if the step that depends on it writes', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('first'), topic('last'), topic('same')]);
  const drop = (id: string) => google(id, 'pubsub.topics.delete', { name: `${PROJECT}/topics/${id}` });
  declareAfresh(cloud, [
    drop('first'),
    drop('last'),
    { ...topic('new'), depends_on: ['first'] },
    { ...topic('same'), depends_on: ['last'] },
  ]);
  await cloud.applied();
  expect(cloud.writes.map((one) => one.split('/').at(-1))).toEqual(['first', 'new', 'last']);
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

it('only warns of a preview that merely mentions a pruned resource', async () => {
  const cloud = await openProject();
  cloud.writeText('infra.yaml', 'stacks: { prod: {}, "pr-*": { ephemeral: true } }\n');
  await applySteps(cloud, [topic('old'), account('web-old'), topic('stays')]);
  cloud.write({
    steps: [service('web', `${PROJECT}/topics/old`, {}, { serviceAccount: emailOf('web-old') })],
    defaults: { stack: 'pr-1' },
  });
  await cloud.applied('--stack', 'pr-1');
  declareAfresh(cloud, [topic('stays')]);
  const { plan } = await cloud.plan('--prune');
  expect(stepAt(plan, topicUrn('old'))).toMatchObject({
    held: null,
    diagnostics: [
      { code: 'CONTENTS_GO' },
      { code: 'IN_USE', detail: expect.stringContaining('services/web (stack pr-1)') },
    ],
  });
  expect(plan.steps.filter(({ held }) => held !== null).map(({ urn }) => urn)).toEqual([
    expect.stringContaining('web-old'),
  ]);
});

it('names the bucket whose key is changed and pruned in one plan, or in two', async () => {
  const cloud = await openProject();
  const RING = `${PROJECT}/locations/europe/keyRings/main`;
  const key = (id: string) =>
    google(
      id,
      'cloudkms.keyRings.cryptoKeys.ensure',
      { name: `${RING}/cryptoKeys/${id}`, purpose: 'ENCRYPT_DECRYPT' },
      { protect: false },
    );
  const withKey = (id: string) => [
    google('ring', 'cloudkms.keyRings.ensure', { name: RING }),
    key(id),
    google('files', 'storage.buckets.ensure', {
      project: 'acme-logs',
      name: 'acme-files',
      location: 'EU',
      encryption: { defaultKmsKeyName: `${RING}/cryptoKeys/${id}` },
    }),
  ];
  await applySteps(cloud, withKey('old'));
  declareAfresh(cloud, withKey('new'));
  expect((await cloud.plan('--prune')).stdout).toContain('their older data may still be: files (');
  await cloud.applied();
  expect((await cloud.plan('--prune')).stdout).toContain('their older data may still be: files (');
});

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
