import { expect, it } from 'vitest';
import { ACCOUNT, expectExit, ORG, stepAt } from '../../../support/cloud/google.ts';
import { enable, folder, google, project } from '../../../support/cloud/playbooks.ts';
import { applySteps, FOREIGN_PROJECT, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const TOPIC = `${PROJECT}/topics/audit`;
const NETWORK = `${PROJECT}/global/networks/shared`;
const SUBNET = `${PROJECT}/regions/europe-west1/subnetworks/apps`;
const topic = (fields = {}, tool = {}) => google('topic', 'pubsub.topics.ensure', { name: TOPIC, ...fields }, tool);
const network = google('network', 'compute.networks.ensure', { name: NETWORK, autoCreateSubnetworks: false });
const subnet = (fields = {}) =>
  google('subnet', 'compute.subnetworks.ensure', {
    name: SUBNET,
    network: NETWORK,
    ipCidrRange: '10.0.0.0/24',
    ...fields,
  });
const BUDGET = { parent: ACCOUNT, displayName: 'all', amount: { specifiedAmount: { units: 100 } } };

it('creates, updates by mask, clears and deletes a resource', async () => {
  const cloud = await openProject();
  const created = await applySteps(cloud, [
    topic({ labels: { team: 'sec', old: 'x' }, messageRetentionDuration: '86400s' }),
  ]);
  expect(stepAt(created.plan, 'topic').urn).toBe(`google:pubsub:topics:${TOPIC}`);
  expect(created.writes).toMatchObject([{ method: 'PUT', path: `/v1/${TOPIC}` }]);

  await cloud.outOfBand('PATCH', `/v1/${TOPIC}`, {
    topic: { labels: { team: 'sec', old: 'x', theirs: '1' } },
    updateMask: 'labels',
  });
  const updated = await applySteps(cloud, [topic({ labels: { team: 'ops' }, messageRetentionDuration: '86400.0s' })]);
  expect(updated.writes.map(({ body }) => body)).toEqual([
    { topic: { labels: { team: 'ops', theirs: '1' } }, updateMask: 'labels' },
  ]);

  const cleared = await applySteps(cloud, [topic({ labels: { team: 'ops' }, messageRetentionDuration: null })]);
  expect(cleared.writes.map(({ body }) => body)).toEqual([{ topic: {}, updateMask: 'messageRetentionDuration' }]);

  const deleted = await applySteps(cloud, [google('topic', 'pubsub.topics.delete', { name: TOPIC })]);
  expect(deleted.writes).toMatchObject([{ method: 'DELETE', path: `/v1/${TOPIC}` }]);
});

it('builds on a new folder and project in one guarded apply, and reads nothing inside them first', async () => {
  const cloud = await openProject(1);
  const steps = [
    google('key', 'cloudkms.keyRings.cryptoKeys.ensure', {
      name: '{{ steps.ring.resource.name }}/cryptoKeys/k',
      purpose: 'ENCRYPT_DECRYPT',
    }),
    google('ring', 'cloudkms.keyRings.ensure', { name: 'projects/acme-new/locations/eu/keyRings/r' }),
    google('sink', 'logging.sinks.ensure', {
      parent: ORG,
      name: 'audit',
      destination: 'storage.googleapis.com/acme-audit',
    }),
    google('inside', 'storage.buckets.managedFolders.ensure', { name: 'b/acme-audit/managedFolders/in' }),
    google('bucket', 'storage.buckets.ensure', { name: 'acme-audit', project: 'acme-new', location: 'eu' }),
    google('policy', 'orgpolicy.policies.ensure', {
      resource: '{{ steps.team.resource.name }}',
      constraint: 'compute.requireOsLogin',
      spec: { rules: [{ enforce: false }] },
    }),
    google('value', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.tag.resource.name }}',
      shortName: 'prod',
    }),
    google('tag', 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: 'env' }),
    enable('api', { project_id: 'acme-new', service: 'storage.googleapis.com' }),
    project('project', { project_id: 'acme-new', parent: ORG }),
    folder('team', { parent: ORG, display_name: 'team' }),
  ];
  cloud.write({ steps });
  await cloud.plan();
  expect(cloud.reads.filter((read) => /keyRings|\/b\/|policies|tagValues/.test(read))).toEqual([]);
  const { plan } = await applySteps(cloud, steps, { guard: { require_org: ORG } });
  expect(stepAt(plan, 'sink').depends_on).toEqual(['bucket']);
  expect(stepAt(plan, 'bucket').depends_on.toSorted()).toEqual(['api', 'project']);
});

it('changes a subnet by its own methods, removes ranges first, and blocks a fixed field', async () => {
  const cloud = await openProject(1);
  const range = (rangeName: string, ipCidrRange: string) => ({ secondaryIpRanges: [{ rangeName, ipCidrRange }] });
  await applySteps(cloud, [subnet(range('a', '10.1.0.0/24')), network]);
  const { writes } = await applySteps(cloud, [
    network,
    subnet({ ipCidrRange: '10.0.0.0/20', privateIpGoogleAccess: true, ...range('b', '10.2.0.0/24') }),
  ]);
  expect(writes.map(({ path, body }) => [path.split('/').at(-1), body])).toEqual([
    ['apps', { secondaryIpRanges: [], fingerprint: expect.any(String) }],
    ['apps', { ...range('b', '10.2.0.0/24'), fingerprint: expect.any(String) }],
    ['expandIpCidrRange', { ipCidrRange: '10.0.0.0/20' }],
    ['setPrivateIpGoogleAccess', { privateIpGoogleAccess: true }],
  ]);

  cloud.declare([subnet({ network: `${NETWORK}-2`, privateIpGoogleAccess: true, ...range('b', '10.2.0.0/24') })]);
  const blocked = stepAt((await cloud.plan()).plan, 'subnet');
  expect([blocked.change, Object.keys(blocked.diff)]).toEqual(['blocked', ['network', 'ipCidrRange']]);
  expect(blocked.diagnostics[0]?.detail).toContain("network can't be changed in place");
});

it('uses its key to find a resource whose name Google assigns, and refuses two matches', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [google('budget', 'billingbudgets.budgets.ensure', BUDGET)]);
  const raised = await applySteps(cloud, [
    google('budget', 'billingbudgets.budgets.ensure', { ...BUDGET, amount: { specifiedAmount: { units: 200 } } }),
  ]);
  expect(raised.writes).toMatchObject([{ method: 'PATCH', body: { etag: expect.any(String) } }]);
  await cloud.outOfBand('POST', `/v1/${ACCOUNT}/budgets`, { displayName: 'all' });
  expect(stepAt((await cloud.plan()).plan, 'budget')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'AMBIGUOUS' }],
  });
});

it('describes and lists, for other steps to use', async () => {
  const cloud = await openProject();
  await cloud.outOfBand('PUT', `/v1/${TOPIC}`, { labels: { team: 'sec' } });
  const { writes } = await applySteps(cloud, [
    google('one', 'pubsub.topics.describe', { name: TOPIC }),
    google('all', 'pubsub.topics.list', { parent: PROJECT }),
    google('reader', 'pubsub.subscriptions.ensure', {
      name: `${PROJECT}/subscriptions/reader`,
      topic: '{{ steps.all.resource.topics[0].name }}',
      labels: '{{ steps.one.resource.labels }}',
    }),
  ]);
  expect(writes.map(({ body }) => body)).toEqual([{ topic: TOPIC, labels: { team: 'sec' } }]);
});

it('shows drift from the log alone, adopts it, and destroys dependants first', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [
    network,
    subnet(),
    topic({ labels: { team: 'sec' } }),
    google('budget', 'billingbudgets.budgets.ensure', BUDGET),
  ]);
  const confirmVerb = async (verb: string) =>
    expectExit(
      await cloud.run([verb, 'playbook.yaml', '--confirm', (await cloud.json(verb, 'playbook.yaml')).digest]),
      0,
    );
  const drifted = async () =>
    (await cloud.json('drift', 'playbook.yaml')).resources.flatMap((one: { fields: string[] }) => one.fields);
  await cloud.outOfBand('PATCH', `/v1/${TOPIC}`, { topic: { labels: { team: 'ops' } }, updateMask: 'labels' });
  expect(await drifted()).toEqual(['labels']);
  await confirmVerb('adopt');
  expect(await drifted()).toEqual([]);
  await confirmVerb('destroy');
  expect(cloud.writes).toHaveLength(4);
  expect(cloud.writes.filter((write) => write.includes('/compute/'))).toEqual([
    `DELETE /compute/v1/${SUBNET}`,
    `DELETE /compute/v1/${NETWORK}`,
  ]);
});

it('prunes from facts, and keeps a bucket', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [
    network,
    subnet(),
    topic(),
    google('budget', 'billingbudgets.budgets.ensure', BUDGET),
    google('bucket', 'storage.buckets.ensure', { name: 'kept', project: 'acme-logs', location: 'US' }),
  ]);
  cloud.write({ steps: [topic()], defaults: { stack: 'prod' } });
  cloud.resetRequests();
  expectExit(await cloud.converge('--prune'), 2);
  expect(cloud.writes).toHaveLength(3);
  expect(cloud.writes.filter((write) => write.includes('/compute/'))).toEqual([
    `DELETE /compute/v1/${SUBNET}`,
    `DELETE /compute/v1/${NETWORK}`,
  ]);
});

it('runs under exec', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [topic({}, { dry_run: false })] });
  expectExit(await cloud.exec(), 0);
  expectExit(await cloud.exec(), 0);
  expect(cloud.writes).toEqual([`PUT /v1/${TOPIC}`]);
});

it.each([
  ['pubsub.topics.ensure', { name: `${FOREIGN_PROJECT}/topics/audit` }],
  ['storage.buckets.ensure', { name: 'new', project: 'their-project', location: 'US' }],
  ['storage.buckets.delete', { name: 'b/theirs' }],
  ['storage.buckets.managedFolders.ensure', { name: 'b/theirs/managedFolders/in' }],
  ['cloudresourcemanager.tagKeys.ensure', { parent: FOREIGN_PROJECT, shortName: 'env' }],
  ['logging.sinks.ensure', { name: 'organizations/999/sinks/audit', destination: 'x' }],
])('keeps %s inside the guard', async (action, input) => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', '/storage/v1/b?project=their-project', { name: 'theirs' });
  cloud.write({ steps: [google('it', action, input)], defaults: { guard: { require_org: ORG } } });
  const planned = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
  const { digest } = JSON.parse(planned.stdout);
  const last = digest ? await cloud.run(['apply', 'playbook.yaml', '--confirm', digest, '--format', 'json']) : planned;
  expect(last.stdout).toContain('"GUARD"');
  expect(cloud.writes).toEqual([]);
});

it('does not count a resource as made while the operation of an earlier run is running', async () => {
  const cloud = await openProject(6);
  cloud.write({ steps: [network], defaults: { stack: 'prod', poll: { max_attempts: 1, interval_ms: 1 } } });
  expect((await cloud.converge()).report.summary).toMatchObject({ pending: 1 });
  cloud.emulator.addFault({
    method: 'GET',
    path: 'networks/shared',
    action: { kind: 'respond', status: 200, body: { name: 'shared' } },
  });
  const { plan, writes } = await applySteps(cloud, [network]);
  expect([stepAt(plan, 'network').change, writes]).toEqual(['create', []]);
});
