import { expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const network = `${PROJECT}/global/networks/main`;
const STEPS = [
  google('bucket', 'storage.buckets.ensure', {
    name: 'acme-audit',
    project: 'acme-logs',
    location: 'eu',
    labels: { a: '' },
  }),
  google('reader', 'iam.bindings.ensure', {
    resource: 'gs://acme-audit',
    role: 'roles/storage.objectViewer',
    member: 'allUsers',
  }),
  google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'deployer' }),
  google('network', 'compute.networks.ensure', { name: network, autoCreateSubnetworks: false }),
  google('subnet', 'compute.subnetworks.ensure', {
    name: `${PROJECT}/regions/europe-west1/subnetworks/a`,
    network,
    ipCidrRange: '10.0.0.0/24',
  }),
  google('queue', 'cloudtasks.queues.ensure', { name: `${PROJECT}/locations/europe-west1/queues/mail` }),
];

async function discover(cloud: Cloud, verb: string, ...flags: readonly string[]) {
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  const ended = await cloud.run([
    verb,
    '--from',
    PROJECT,
    '--endpoint',
    cloud.emulator.url,
    '--format',
    'json',
    '--credential',
    'reader',
    ...flags,
  ]);
  return { ...ended, json: JSON.parse(ended.stdout) };
}

async function importedActions(cloud: Cloud, ...flags: readonly string[]) {
  const imported = await discover(cloud, 'import', '--no-short', ...flags);
  expectExit(imported, 0);
  expect(imported.json.diagnostics).toEqual([]);
  cloud.writeText('imported.yaml', imported.json.playbook);
  const { plan } = await cloud.planOf('imported.yaml');
  expect(plan.steps.filter(({ change }) => change !== 'none')).toEqual([]);
  return plan.steps.map(({ action }) => action.replace(/^google\.|\.ensure$/g, ''));
}

it('imports the curated kinds by default and any kind by name, and the playbook plans no change', async () => {
  const cloud = await openProject();
  await applySteps(cloud, STEPS);
  const usual = await importedActions(cloud);
  expect(usual).toEqual(
    expect.arrayContaining(['storage.buckets', 'iam.bindings', 'iam.serviceAccounts', 'compute.subnetworks']),
  );
  expect(usual).not.toContain('cloudtasks.queues');
  expect(await importedActions(cloud, '--kind', 'cloudtasks.queues', '--kind', 'storage.buckets')).toEqual([
    'storage.buckets',
    'cloudtasks.queues',
  ]);
});

it('warns of a refused list, and finds nothing where the API is off', async () => {
  const cloud = await openProject();
  cloud.deny('/storage/v1/b');
  const details = [
    { '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason: 'SERVICE_DISABLED', domain: 'googleapis.com' },
  ];
  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'off', details } };
  cloud.emulator.addFault({ method: 'GET', path: 'subnetworks', action: { kind: 'respond', status: 403, body } });
  const listed = await discover(cloud, 'inventory');
  expectExit(listed, 0);
  expect(listed.json.diagnostics).toMatchObject([
    { severity: 'warning', detail: expect.stringContaining('storage.buckets') },
  ]);
});

it('counts one step in the singular', async () => {
  const imported = await discover(await openProject(), 'import', '--no-short', '--kind', 'project');
  expect(imported.stderr).toContain('1 step for');
});

it('names the nearest kind', async () => {
  const listed = await discover(await openProject(), 'inventory', '--kind', 'storage.bucket');
  expectExit(listed, 3);
  expect(listed.json.diagnostics[0].hint).toContain('storage.buckets');
});

it("gives each of a cluster's pools one step, and none to a pool that GKE manages", async () => {
  const cloud = await openProject();
  const nodePools = [{ name: 'web' }, { name: 'nap-1', autoscaling: { enabled: true, autoprovisioned: true } }];
  const name = `${PROJECT}/locations/europe-west1/clusters/main`;
  await applySteps(cloud, [google('cluster', 'container.clusters.ensure', { name, nodePools })]);
  const { json } = await discover(cloud, 'import', '--no-short', '--kind', 'container.clusters');
  expect(json.playbook.match(/action: \S+/g)).toEqual([
    'action: google.container.clusters.ensure',
    'action: google.container.clusters.nodePools.ensure',
  ]);
  expect(json.playbook).not.toMatch(/nodePools:|nodeImageConfig/);
});
