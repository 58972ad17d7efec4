import { expect, it } from 'vitest';
import { ACCOUNT, type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { confirmed, documentOf, owned, verbPlanSchema } from '../../support/cloud/ownership.ts';
import { enable, google, project, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';

const FREE = { protect: false };
const NETWORK = `${PROJECT}/global/networks/main`;
const CACHE = `google:redis:instances:${PROJECT}/locations/us-west2/instances/cache`;

const topic = (name: string, tool = {}, beside = {}) =>
  google(name, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${name}` }, tool, beside);
const cache = (tool: Readonly<Record<string, unknown>> = FREE, input = {}) =>
  google(
    'cache',
    'redis.instances.ensure',
    { name: `${PROJECT}/locations/us-west2/instances/cache`, tier: 'BASIC', memorySizeGb: 1, ...input },
    tool,
  );
const api = enable('api', { project_id: 'acme-logs', service: 'redis.googleapis.com' });
const network = google('network', 'compute.networks.ensure', { name: NETWORK, autoCreateSubnetworks: false });

function write(cloud: Cloud, steps: readonly Step[], defaults = {}): void {
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1 }, ...defaults } });
  cloud.resetRequests();
}

async function openEdited(steps: readonly Step[], then: readonly Step[]): Promise<Cloud> {
  const cloud = await openCloudInside({
    seed: { projects: [{ projectId: 'acme-logs', parent: ORG, billingAccountName: ACCOUNT }] },
  });
  await applySteps(cloud, steps);
  write(cloud, then);
  return cloud;
}

const destroy = (cloud: Cloud, ...flags: readonly string[]) => confirmed(cloud, 'destroy', 'playbook.yaml', ...flags);
const planned = async (cloud: Cloud, ...flags: readonly string[]) =>
  (await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml', ...flags)).document;
const ownedUrns = async (cloud: Cloud) => (await owned(cloud)).document.owned.map(({ urn }) => urn);
const deleted = (cloud: Cloud) => cloud.writes.map((one) => one.split('/').at(-1)?.split('?')[0]);

/** Runs the first printed command that has these words. */
function runPrinted(cloud: Cloud, output: string, words: RegExp) {
  const line = output.split('\n').find((one) => one.trim().startsWith('infra ') && words.test(one)) ?? '';
  return cloud.run(line.trim().split(' ').slice(1));
}

const withoutCache = rewinding(() => openEdited([topic('orders'), cache()], [topic('orders')]));

it('lists what left the playbook as plan does, and exits 2 while it stays', async () => {
  const cloud = await withoutCache();
  const { undeclared } = (await cloud.plan()).plan;
  const { planned: plan, done } = await destroy(cloud);
  expect(undeclared).toMatchObject([{ urn: CACHE, step: 'cache' }]);
  expect([plan.document.undeclared, done.document.undeclared]).toEqual([undeclared, undeclared]);
  expect([plan.code, done.code]).toEqual([0, 2]);
  expect(await ownedUrns(cloud)).toEqual([CACHE]);
  const again = await cloud.run(['destroy', 'playbook.yaml']);
  expect(again.stdout).toContain('This deletes nothing, but the stack still owns 1 resource.');
});

it.each(['human', 'markdown', 'html', 'ndjson'])('names it in the format %s', async (format) => {
  const { stdout } = await (await withoutCache()).run(['destroy', 'playbook.yaml', '--format', format]);
  expect(stdout).toContain('instances/cache');
});

it('has the digest of a stack that owns nothing else', async () => {
  const cloud = await openEdited([topic('orders')], [topic('orders')]);
  const { digest } = await planned(cloud);
  await applySteps(cloud, [topic('orders'), cache()]);
  write(cloud, [topic('orders')]);
  expect(await planned(cloud)).toMatchObject({ digest, undeclared: [{ urn: CACHE }] });
});

it.each([
  ['--target', 'orders'],
  ['--exclude', 'orders'],
])('exits 0 under %s', async (...flags) => {
  expectExit((await destroy(await withoutCache(), ...flags)).done, 0);
});

it('prints commands that delete the rest', async () => {
  const cloud = await withoutCache();
  const first = await cloud.run(['destroy', 'playbook.yaml']);
  const report = await runPrinted(cloud, first.stdout, /--confirm/);
  const second = await runPrinted(cloud, report.stdout, /--prune/);
  expectExit(await runPrinted(cloud, second.stdout, /--confirm/), 0);
  expect(await ownedUrns(cloud)).toEqual([]);
});

it('does not prune by defaults.prune', async () => {
  const cloud = await withoutCache();
  write(cloud, [topic('orders')], { prune: true });
  expectExit((await destroy(cloud)).done, 2);
  expect(deleted(cloud)).toEqual(['orders']);
});

it('refuses the digest of a prune without the flag, and says so', async () => {
  const cloud = await withoutCache();
  const { digest } = await planned(cloud, '--prune');
  const { failure } = await cloud.fail(['destroy', 'playbook.yaml', '--confirm', digest ?? '']);
  expect(failure.diagnostics[0]?.hint).toContain('If you planned with --prune, destroy needs it too.');
  expect(cloud.writes).toEqual([]);
});

it('prunes a target that has left the playbook', async () => {
  const cloud = await withoutCache();
  expectExit((await destroy(cloud, '--prune', '--target', 'cache')).done, 0);
  expect(deleted(cloud)).toEqual(['cache']);
});

it("refuses to prune the playbook's stack under the name of another", async () => {
  const cloud = await withoutCache();
  write(cloud, [{ step: 'end' }]);
  const { failure } = await cloud.fail(['destroy', 'playbook.yaml', '--prune', '--stack', 'dev']);
  expect(failure.diagnostics).toMatchObject([{ code: 'USAGE' }]);
});

const looped = (names: readonly string[]) =>
  google(
    'each',
    'pubsub.topics.ensure',
    { name: `${PROJECT}/topics/{{ iter.name }}` },
    {},
    { loop: { in: names, iterator: 'name' } },
  );

it.each<[string, Step[], Step[]]>([
  ['a disabled step', [topic('orders')], [topic('orders', {}, { enabled: false })]],
  ['a loop that shrank', [looped(['orders', 'mails'])], [looped(['orders'])]],
  ['a renamed resource', [topic('orders')], [{ ...topic('mails'), step: 'orders' }]],
  ['a workflow without resources', [topic('orders')], [{ step: 'end' }]],
])('after %s, only --prune exits 0', async (_, before, after) => {
  const cloud = await openEdited(before, after);
  expectExit((await destroy(cloud)).done, 2);
  expectExit((await destroy(cloud, '--prune')).done, 0);
  expect(await ownedUrns(cloud)).toEqual([]);
});

it.each<[string, Step]>([
  ['held', topic('orders', { reconcile: 'report' })],
  ['skipped', topic('orders', {}, { when: false })],
])('exits 2 for the resource of a %s step, which --prune leaves too', async (_, step) => {
  const cloud = await openEdited([topic('orders'), topic('mails')], [step, topic('mails')]);
  const { done } = await destroy(cloud, '--prune');
  expectExit(done, 2);
  expect(done.document.diagnostics.at(-1)).toMatchObject({
    code: 'STILL_OWNED',
    urn: expect.stringContaining('orders'),
  });
  expect(deleted(cloud)).toEqual(['mails']);
});

it('exits 2 for the interrupted create of a removed step, and names the way to delete it', async () => {
  const cloud = await openEdited([api, cache()], [api]);
  const last = cloud.rows.findLastIndex((row) => row['type'] === 'provider.intent');
  const lines = cloud.readText('.infra/eventlog.jsonl').split('\n');
  cloud.writeText('.infra/eventlog.jsonl', `${lines.slice(0, last + 1).join('\n')}\n`);
  const { done } = await destroy(cloud);
  expectExit(done, 2);
  expect(cloud.writes).toEqual([]);
  const hint = done.document.diagnostics.find(({ code }) => code === 'STILL_OWNED')?.hint ?? '';
  expectExit(await runPrinted(cloud, hint.replaceAll('`', '\n'), /recover/), 0);
  expectExit((await destroy(cloud, '--prune')).done, 0);
  expect(deleted(cloud)).toEqual(['cache']);
});

it('keeps a protected resource under --prune, with what it needs', async () => {
  const cloud = await openEdited([api, cache({}), topic('orders')], [api, topic('orders')]);
  const { done } = await destroy(cloud, '--prune');
  expectExit(done, 2);
  expect(stepAt(done.document, CACHE)).toMatchObject({ held: 'protected', diagnostics: [{ code: 'NOT_PRUNED' }] });
  expect(deleted(cloud)).toEqual(['orders']);
});

const connected = [api, network, cache(FREE, { authorizedNetwork: NETWORK })];

it('keeps the API and the network of an undeclared resource that stays', async () => {
  const cloud = await openEdited(connected, [api, network]);
  const { done } = await destroy(cloud);
  expectExit(done, 2);
  expect(stepAt(done.document, 'network').held).toBe(`needed by ${CACHE}, which is no longer declared and stays`);
  expect(cloud.writes).toEqual([]);
});

it.each<[string, Step]>([
  ['held', cache({ ...FREE, reconcile: 'report' }, { authorizedNetwork: NETWORK })],
  ['skipped', { ...cache(FREE, { authorizedNetwork: NETWORK }), when: false }],
])('keeps a target that the resource of a %s step needs', async (_, step) => {
  const cloud = await openEdited(connected, [api, network, step]);
  const { done } = await destroy(cloud, '--target', 'network');
  expect(stepAt(done.document, 'network').held).toBe(`needed by ${CACHE}, which this destroy skips`);
  expect(cloud.writes).toEqual([]);
});

it.each<[string, Step[]]>([
  ['user', connected.slice(0, 2)],
  ['dependencies', connected.slice(2)],
])('deletes users first when it prunes the %s', async (_, declared) => {
  const cloud = await openEdited(connected, declared);
  const { done } = await destroy(cloud, '--prune');
  expectExit(done, 0);
  expect(done.document.steps[0]?.urn).toBe(CACHE);
  expect(deleted(cloud)).toEqual(['cache', 'main']);
});

it('does not prune what an unselected step uses', async () => {
  const cloud = await openEdited(connected, connected.slice(2));
  expectExit((await destroy(cloud, '--prune', '--target', 'network')).done, 2);
  expect(cloud.writes).toEqual([]);
});

const web = project('web', { project_id: 'acme-web', parent: ORG }, FREE);
const inWeb = google('events', 'pubsub.topics.ensure', { name: 'projects/acme-web/topics/events' });

it('lets a project take undeclared contents along, which --prune then records', async () => {
  const cloud = await openEdited([web, inWeb], [web]);
  expectExit((await destroy(cloud)).done, 2);
  expectExit((await destroy(cloud, '--prune')).done, 0);
  expect(deleted(cloud)).toEqual(['acme-web']);
  expect(await ownedUrns(cloud)).toEqual([]);
});

it('sends no request for pruned contents of a project that it deletes', async () => {
  const cloud = await openEdited([web, inWeb], [web]);
  expectExit((await destroy(cloud, '--prune')).done, 0);
  expect(deleted(cloud)).toEqual(['acme-web']);
  expect(await ownedUrns(cloud)).toEqual([]);
});

it('goes on with the same digest after a failure', async () => {
  const cloud = await openEdited(connected, connected.slice(0, 2));
  const argv = ['destroy', 'playbook.yaml', '--prune', '--confirm', (await planned(cloud, '--prune')).digest ?? ''];
  const error = { code: 400, status: 'FAILED_PRECONDITION', message: 'Not now.' };
  const action = { kind: 'respond', status: 400, body: { error } } as const;
  cloud.emulator.addFault({ method: 'DELETE', path: '/networks/main', times: 1, action });
  expectExit(await cloud.run(argv), 7);
  expectExit(await cloud.run(argv), 0);
  expect(await ownedUrns(cloud)).toEqual([]);
});

it('keeps the range of a private connection that left the playbook, though their network is blocked', async () => {
  const range = google('range', 'compute.addresses.ensure', {
    name: `${PROJECT}/global/addresses/range`,
    purpose: 'VPC_PEERING',
    network: NETWORK,
  });
  const connection = google('connection', 'servicenetworking.services.connections.ensure', {
    network: NETWORK,
    reservedPeeringRanges: ['range'],
  });
  const cloud = await openEdited([network, range, connection], [network, range]);
  const plan = await planned(cloud);
  expect(stepAt(plan, 'range').held).toContain('which is no longer declared and stays');
  expect(stepAt(plan, 'network').change).toBe('blocked');
});
