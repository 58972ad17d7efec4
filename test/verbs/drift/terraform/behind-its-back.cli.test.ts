// A week in a project that the real Terraform made: first only Google acts, then people do.
import { expect, test } from 'vitest';
import { objectOf } from '../../../../src/core/values/value.ts';
import type { WorldState } from '../../../../src/emulator/google/world/state.ts';
import type { Json, JsonObject } from '../../../../src/emulator/json.ts';
import type { Cloud } from '../../../support/cloud/google.ts';
import { fixture } from '../../../support/scenes/terraform.ts';
import { openBackOffice, reportBeside } from '../../../support/scenes/terraform-states.ts';
import { byHand, SHOP } from '../../../support/scenes/watching.ts';

const HERE = `${SHOP}/locations/europe-west1`;
const ZONE = `${SHOP}/zones/europe-west1-b`;
const CLUSTER = `${SHOP}/locations/europe-west1-b/clusters/apps`;
const KEY = `${HERE}/keyRings/office/cryptoKeys/data`;
const ACCOUNT = `${SHOP}/serviceAccounts/team-payroll@acme-shop.iam.gserviceaccount.com`;
const link = (name: string) => `https://www.googleapis.com/compute/v1/${name}`;

/** Google upgrades, renews, rotates, scales and backs up. */
function googlesWeek({ resources, policies, projects }: WorldState): void {
  const put = (key: string, fields: JsonObject) => {
    resources[key] = merged(resources[key] ?? { name: key.replace(/.*\//, '') }, fields);
  };
  const machine = (name: string, group: string, labels = {}) => {
    const metadata = { items: [{ key: 'created-by', value: `${ZONE}/instanceGroupManagers/${group}` }] };
    put(`//compute/${ZONE}/instances/${name}`, { status: 'RUNNING', labels, metadata });
    put(`//compute/${ZONE}/disks/${name}`, { labels, users: [link(`${ZONE}/instances/${name}`)] });
  };
  const version = '1.34.1-gke.1000';
  put(`//container/${CLUSTER}`, { currentMasterVersion: version, currentNodeVersion: version, currentNodeCount: 4 });
  for (const pool of ['system', 'workers']) put(`//container/${CLUSTER}/nodePools/${pool}`, { version });
  put(`//compute/${ZONE}/instanceGroupManagers/gke-apps-workers-grp`, { targetSize: 3 });
  machine('gke-apps-workers-d68e4aaf-x7k2', 'gke-apps-workers-grp', { 'goog-gke-node': '' });
  put(`//compute/${ZONE}/disks/pvc-0ab71ef9-da4a-4b7b-abc5-04d5628c5637`, { sizeGb: '10' });
  put(`//compute/${SHOP}/global/firewalls/gke-apps-f26e689e-vms`, { sourceRanges: ['10.0.0.0/20'] });
  put(`//compute/${ZONE}/instanceGroupManagers/web`, {
    targetSize: 2,
    status: { autoscaler: link(`${ZONE}/autoscalers/web`) },
  });
  put(`//compute/${ZONE}/autoscalers/web`, { recommendedSize: 2 });
  for (const name of ['web-l7q0', 'web-l7q1']) machine(name, 'web');
  put(`//compute/${SHOP}/global/sslCertificates/office`, {
    managed: { status: 'ACTIVE' },
    expireTime: '2099-01-01T00:00:00Z',
    certificate: '-----BEGIN CERTIFICATE-----\nAAA7\n-----END CERTIFICATE-----\n',
  });
  put(`//sqladmin/${SHOP}/instances/db`, {
    gceZone: 'europe-west1-d',
    databaseInstalledVersion: 'POSTGRES_16_7',
    maintenanceVersion: 'POSTGRES_16_7.R20261001.01_07',
    settings: { settingsVersion: '8', dataDiskSizeGb: '17', locationPreference: { zone: 'europe-west1-d' } },
  });
  put(`//sqladmin/${SHOP}/backups/907`, { name: `${SHOP}/backups/907`, type: 'AUTOMATED', instance: 'db' });
  const primary = { name: `${KEY}/cryptoKeyVersions/4`, state: 'ENABLED' };
  put(`//cloudkms/${KEY}`, { primary, nextRotationTime: '2099-01-17T00:00:00Z' });
  put(`//cloudkms/${primary.name}`, primary);
  put(`//iam/${ACCOUNT}/keys/5f1c0de7`, { name: `${ACCOUNT}/keys/5f1c0de7`, keyType: 'SYSTEM_MANAGED' });
  put(`//cloudscheduler/${HERE}/jobs/nightly`, { lastAttemptTime: '2026-12-07T03:00:00Z', status: {} });
  for (const { name } of Object.values(projects)) {
    const agent = `serviceAccount:service-${name.replace(/.*\//, '')}@gcp-sa-gkenode.iam.gserviceaccount.com`;
    Object(policies[name]).bindings.push({ role: 'roles/container.defaultNodeServiceAgent', members: [agent] });
  }
}

function merged(old: Json | undefined, fields: JsonObject): JsonObject {
  const before = Object(old);
  const inner = ([key, value]: [string, Json | undefined]) => [
    key,
    typeof value === 'object' && value !== null && !Array.isArray(value) ? merged(before[key], Object(value)) : value,
  ];
  return { ...before, ...Object.fromEntries(Object.entries(fields).map(inner)) };
}

function policyWith(cloud: Cloud, role: string, member: string) {
  return { bindings: [...(cloud.policyOf(SHOP)?.bindings ?? []), { role, members: [member] }] };
}

type Change = readonly [finding: string, person: string, call: string, body?: object];

/** Each has the end of its finding's Terraform address, or of its name if it is in no state. */
function changesOn(cloud: Cloud): readonly Change[] {
  const compute = `compute compute/v1/${SHOP}`;
  const machine = objectOf(Object(cloud.state.resources[`//compute/${ZONE}/instances/bastion`]).metadata);
  const key = { key: 'ssh-keys', value: 'eve:ssh-ed25519 AAAA eve' };
  const record = `${SHOP}/managedZones/office/rrsets/office.acme.example./A`;
  // biome-ignore format: a table reads better in rows
  return [
    ['firewall.allow["ssh"]', 'ann', `PATCH ${compute}/global/firewalls/ssh`, { sourceRanges: ['0.0.0.0/0'] }],
    ['firewall.allow["web"]', 'bob', `PATCH ${compute}/global/firewalls/web`, { disabled: true }],
    ['instance.bastion', 'ann', `POST compute compute/v1/${ZONE}/instances/bastion/setMetadata`, { ...machine, items: [...Object(machine['items']), key] }],
    ['autoscaler.web', 'bob', `PATCH compute compute/v1/${ZONE}/autoscalers?autoscaler=web`, { name: 'web', autoscalingPolicy: { maxNumReplicas: 90 } }],
    ['bucket.team["payroll"]', 'ann', 'PATCH storage storage/v1/b/acme-payroll', { iamConfiguration: { publicAccessPrevention: 'inherited' } }],
    ['bucket.team["stock"]', 'bob', 'PATCH storage storage/v1/b/acme-stock', { versioning: { enabled: false } }],
    ['iam_member.team["billing"]', 'ann', 'PUT storage storage/v1/b/acme-billing/iam', { bindings: [] }],
    ['iam_binding.editors', 'bob', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: policyWith(cloud, 'roles/editor', 'user:eve@elsewhere.example') }],
    ['subscription.team["stock"]', 'ann', `DELETE pubsub v1/${SHOP}/subscriptions/stock`],
    ['instance.db', 'bob', `PATCH sqladmin v1/${SHOP}/instances/db`, { settings: { ipConfiguration: { authorizedNetworks: [{ value: '0.0.0.0/0' }] } } }],
    ['service.office', 'ann', `PATCH run v2/${HERE}/services/office?updateMask=ingress`, { ingress: 'INGRESS_TRAFFIC_ALL' }],
    ['record_set.office', 'bob', `PATCH dns dns/v1/${record}`, { rrdatas: ['198.51.100.66'] }],
    ['sink.audit', 'ann', `PATCH logging v2/${SHOP}/sinks/audit?updateMask=disabled`, { disabled: true }],
    ['cluster.apps', 'bob', `POST container v1/${CLUSTER}:setLegacyAbac`, { enabled: true }],
    ['firewalls/debug', 'ann', `POST ${compute}/global/firewalls`, { name: 'debug', network: link(`${SHOP}/global/networks/main`), allowed: [{ IPProtocol: 'tcp' }], sourceRanges: ['0.0.0.0/0'] }],
    ['instances/gpu-1', 'bob', `POST compute compute/v1/${ZONE}/instances`, { name: 'gpu-1', machineType: 'zones/europe-west1-b/machineTypes/g2-standard-4' }],
    ['b/acme-exports', 'ann', 'POST storage storage/v1/b?project=acme-shop', { name: 'acme-exports' }],
    ['users/contractor', 'bob', `POST sqladmin v1/${SHOP}/instances/db/users`, { name: 'contractor', password: 'made-up-1' }],
    ['/keys/', 'ann', `POST iam v1/${ACCOUNT}/keys`],
    ['nodePools/trial', 'bob', `POST container v1/${CLUSTER}/nodePools`, { nodePool: { name: 'trial', initialNodeCount: 1 } }],
  ];
}

interface Finding {
  readonly drift?: string;
  readonly name?: string;
  readonly unmanaged_fields?: readonly object[];
  readonly terraform?: { readonly address: string };
  readonly changed_by?: readonly { readonly who: string }[];
}

/** The exit codes of the two lines, and each finding with its latest author. A harmless change counts too. */
async function twoLines(cloud: Cloud) {
  const drift = await reportBeside(cloud, 'drift --from-terraform tf.json --who');
  const orphans = await reportBeside(cloud, 'orphans --unmanaged --from-terraform tf.json --who');
  expect([...drift.diagnostics, ...orphans.diagnostics].filter(({ severity }) => severity !== 'note')).toEqual([]);
  expect(drift.resources.length).toBeGreaterThanOrEqual(50);
  const all: Finding[] = [...drift.resources, ...(drift.grants ?? []), ...orphans.unmanaged];
  const findings = all
    .filter((one) => one.drift !== 'in_sync' || one.unmanaged_fields?.length)
    .map(({ terraform, name, changed_by }) => `${terraform?.address ?? name} by ${changed_by?.[0]?.who}`);
  return { codes: [drift.code, orphans.code], findings };
}

test("Google's week is no finding, and each of twenty changes by people is one, with its author", async () => {
  const cloud = await openBackOffice(googlesWeek);
  expect(await twoLines(cloud)).toEqual({ codes: [0, 0], findings: [] });

  const changes = changesOn(cloud);
  for (const [, person, call, body] of changes) await byHand(cloud, person, call, body);
  const { codes, findings } = await twoLines(cloud);
  const isFound = ([text, person]: Change) =>
    findings.some((line) => line.includes(text) && line.endsWith(` by ${person}@acme.example`));
  expect(
    changes.filter((change) => !isFound(change)).map(([text]) => text),
    findings.join('\n'),
  ).toEqual([]);
  expect([codes, changes.length, findings.length], findings.join('\n')).toEqual([[2, 2], 20, 20]);
});

test("a cluster's copy of a pool that Terraform has since destroyed is no finding", async () => {
  const cloud = await openBackOffice();
  const state = JSON.parse(String(fixture('back-office/terraform.tfstate')));
  const cluster = state.resources.find(({ type }: JsonObject) => type === 'google_container_cluster').instances[0];
  const pools = [...cluster.attributes.node_pool, { ...cluster.attributes.node_pool[0], name: 'earlier' }];
  Object.assign(cluster.attributes, { node_pool: pools });
  cloud.writeText('tf.json', JSON.stringify(state));
  expect(await reportBeside(cloud, 'drift --from-terraform tf.json --strict')).toMatchObject({ code: 0 });
});

test('--who names the author of a pool that was made by hand', async () => {
  const cloud = await openBackOffice();
  const call = `POST container v1/${SHOP}/locations/europe-west1-b/clusters/apps/nodePools`;
  await byHand(cloud, 'ann', call, { nodePool: { name: 'trial', initialNodeCount: 1 } });
  const report = await reportBeside(
    cloud,
    'drift --from-terraform tf.json --who --target google_container_cluster.apps',
  );
  expect([report.code, JSON.stringify(report.resources)]).toEqual([2, expect.stringContaining('ann@acme.example')]);
});

test.each([
  ['DELETE', '', {}],
  ['POST', ':setManagement', { management: { autoRepair: false, autoUpgrade: true } }],
])("--who names the author of %s%s on a pool of the cluster's own block", async (method, verb, body) => {
  const cloud = await openBackOffice();
  await byHand(cloud, 'ann', `${method} container v1/${CLUSTER}/nodePools/system${verb}`, body);
  const report = await reportBeside(
    cloud,
    'drift --from-terraform tf.json --who --target google_container_cluster.apps',
  );
  expect(report.code).toBe(2);
  expect(report.resources[0].changed_by[0]).toMatchObject({ who: 'ann@acme.example' });
});
