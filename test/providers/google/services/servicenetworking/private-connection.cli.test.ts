import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import {
  confirmedWrites,
  deviations,
  expectGuarded,
  planSteps,
  refusalOf,
} from '../../../../support/cloud/outcomes.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, FOREIGN_PROJECT, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const NETWORK = `${PROJECT}/global/networks/main`;
const PEERING = '/v1/services/servicenetworking.googleapis.com/connections/servicenetworking-googleapis-com';
const network = google('network', 'compute.networks.ensure', { name: NETWORK, autoCreateSubnetworks: false });
const range = (name: string) =>
  google(name, 'compute.addresses.ensure', {
    name: `${PROJECT}/global/addresses/${name}`,
    purpose: 'VPC_PEERING',
    addressType: 'INTERNAL',
    prefixLength: 16,
    network: NETWORK,
  });
const connection = (reservedPeeringRanges: string[], name = NETWORK) =>
  google('connection', 'servicenetworking.services.connections.ensure', { network: name, reservedPeeringRanges });
const database = (privateNetwork: string) =>
  google(
    'db',
    'sqladmin.instances.ensure',
    {
      name: `${PROJECT}/instances/db`,
      region: 'us-east1',
      databaseVersion: 'POSTGRES_16',
      settings: { tier: 'db-f1-micro', ipConfiguration: { privateNetwork } },
    },
    { protect: false },
  );

const DELETES = [/instances\/db$/, /connections/, /addresses\/a$/, /networks\/main$/].map((end) =>
  expect.stringMatching(end),
);

it.each([
  [NETWORK, 'a'],
  ['{{ steps.network.resource.selfLink }}', '{{ steps.a.resource.name }}'],
])('comes between its range and a private database on %s, and goes in reverse', async (name, address) => {
  const cloud = await openProject(1);
  const { plan } = await applySteps(cloud, [database(name), connection([address], name), range('a'), network]);
  expect(plan.steps.map((step) => step.address)).toEqual(['network', 'a', 'connection', 'db']);
  expect(await deviations(cloud)).toEqual([]);
  expect(await confirmedWrites(cloud, 'destroy')).toEqual(DELETES);
  expect(await confirmedWrites(cloud, 'destroy')).toEqual([]);
});

it('is pruned after the database, and stays while the database does', async () => {
  const cloud = await openProject();
  const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/other` });
  await applySteps(cloud, [topic, database(NETWORK), connection(['a']), range('a'), network]);
  cloud.resetRequests();
  await cloud.apply((await planSteps(cloud, [topic, database(NETWORK)], '--prune')).digest, '--prune');
  expect(cloud.writes).toEqual([]);
  expectExit(await cloud.apply((await planSteps(cloud, [topic], '--prune')).digest, '--prune'), 0);
  expect(cloud.writes).toEqual(DELETES);
});

it('compares its ranges as a set, and forces only a removal', async () => {
  const cloud = await openProject();
  const apply = async (...ranges: string[]) =>
    (await applySteps(cloud, [network, range('a'), range('b'), connection(ranges)])).writes;
  await apply('a');
  expect((await apply('a', 'b')).map(({ path, query }) => [path, Object.keys(query)])).toEqual([
    [PEERING, ['updateMask']],
  ]);
  expect(await apply('b', `${PROJECT}/global/addresses/a`)).toEqual([]);
  expect(await apply('b')).toMatchObject([
    { query: { force: expect.anything() }, body: { reservedPeeringRanges: ['b'] } },
  ]);
});

it("shows the removal of somebody else's range as a danger", async () => {
  const cloud = await openProject();
  const steps = (...ranges: string[]) => [network, range('a'), range('b'), range('theirs'), connection(ranges)];
  await applySteps(cloud, steps('a', 'theirs'));
  const withoutLog = await planSteps(cloud, steps('a', 'b'), '--eventlog', 'other.jsonl');
  expect(stepAt(withoutLog, 'connection').dangers).toEqual(['outside-change']);
  expect(stepAt(await planSteps(cloud, steps('a', 'b')), 'connection').dangers).toEqual([]);
});

it('shows its ranges in the live order', async () => {
  const cloud = await openProject();
  const steps = (...ranges: string[]) => [network, range('a'), range('b'), connection(ranges)];
  await applySteps(cloud, steps('a', 'b'));
  expect(stepAt(await planSteps(cloud, steps('b', 'a')), 'connection')).toMatchObject({
    change: 'none',
    actual: { reservedPeeringRanges: ['a', 'b'] },
  });
});

it('resumes the operation of an earlier run', async () => {
  const cloud = await openProject(3);
  await applySteps(cloud, [network, range('a')]);
  const { digest } = await planSteps(cloud, [network, range('a'), connection(['a'])]);
  expect(stepAt((await cloud.apply(digest)).report, 'connection').outcome).toBe('pending');
  cloud.resetRequests();
  expectExit(await cloud.apply(digest), 0);
  expect(cloud.writes).toEqual([]);
});

it.each([
  [connection([]), 'INVALID_VALUE'],
  [connection(['a'], 'main'), 'INVALID_VALUE'],
])('refuses bad input %#', async (step, code) => {
  expect(codesOf(await refusalOf(await openProject(), [step]))).toEqual([code]);
});

it('obeys the guard', async () => {
  await expectGuarded(await openProject(), connection(['a'], `${FOREIGN_PROJECT}/global/networks/main`));
});

const SIGNED_OUT = { kind: 'lroError', error: { code: 16, message: 'Invalid authentication credentials.' } } as const;

it("is sent again if Google's agent fails to sign in", async () => {
  const cloud = await openProject();
  cloud.emulator.addFault({ method: 'POST', path: '/connections', nth: 1, action: SIGNED_OUT });
  const { writes } = await applySteps(cloud, [network, range('a'), connection(['a'])]);
  expect(writes.filter(({ path }) => path.endsWith('/connections'))).toHaveLength(2);
});

it("does not blame the caller's login if the agent never signs in", async () => {
  const cloud = await openProject();
  cloud.emulator.addFault({ method: 'POST', path: '/connections', action: SIGNED_OUT });
  const { report } = await cloud.apply((await planSteps(cloud, [network, range('a'), connection(['a'])])).digest);
  expect(stepAt(report, 'connection').diagnostics).toMatchObject([
    { code: 'AGENT_DENIED', hint: expect.not.stringContaining('login') },
  ]);
});

it("says why the project's number can't be read, and never sends the id in its place", async () => {
  const cloud = await openProject();
  const message = 'Cloud Resource Manager API has not been used in project acme-ci before or it is disabled.';
  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message } };
  cloud.emulator.addFault({ path: '^/v3/', action: { kind: 'respond', status: 403, body } });
  const plan = await planSteps(cloud, [network, range('a'), connection(['a'])], '--preflight');
  expect(stepAt(plan, 'connection').preflight?.answer).toBe('no');
  const { report } = await cloud.apply(plan.digest);
  expect(stepAt(report, 'connection').diagnostics).toMatchObject([
    { code: 'API_DISABLED', detail: expect.stringContaining('the number of the project acme-logs') },
  ]);
  expect(stepAt((await cloud.plan()).plan, 'connection').change).toBe('blocked');
  expect(cloud.requests.filter((request) => request.includes('/connections'))).toEqual([]);
});

it('names a live instance that uses it, and does not advise removing the peering', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [network, range('a'), connection(['a'])]);
  const theirs = { name: 'theirs', settings: { ipConfiguration: { privateNetwork: NETWORK } } };
  await cloud.outOfBand('POST', `/v1/${PROJECT}/instances`, theirs, 'sqladmin');
  const destroy = ['destroy', 'playbook.yaml', '--format', 'json'];
  const { digest } = JSON.parse((await cloud.run(destroy)).stdout);
  const { stdout } = await cloud.run([...destroy, '--confirm', digest]);
  expect(stdout).toContain('while it is used by the Cloud SQL instance theirs');
  expect(stdout).not.toContain('peerings delete');
});

it('is deleted although Google holds a subnet of its network', async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/regions/us-east1/subnetworks/apps`;
  const subnet = google('subnet', 'compute.subnetworks.ensure', { name, network: NETWORK, ipCidrRange: '10.0.0.0/24' });
  await applySteps(cloud, [network, subnet, range('a'), connection(['a'])]);
  const reserved = { name: 'serverless-ipv4-1700000000000000000', purpose: 'SERVERLESS', subnetwork: name };
  await cloud.outOfBand('POST', `/compute/v1/${PROJECT}/regions/us-east1/addresses`, reserved);
  const writes = await confirmedWrites(cloud, 'destroy', 7);
  expect(writes.map((write) => write.replace(/.*\//, ''))).toEqual(['apps', 'servicenetworking-googleapis-com', 'a']);
});
