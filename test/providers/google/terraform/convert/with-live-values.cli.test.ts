import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { type Cloud, openCloudInside } from '../../../../support/cloud/google.ts';
import { fixture, plan as planOf, project, resource, translate } from '../../../../support/scenes/terraform.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import {
  CONFIG,
  changesIn,
  confirmWithEnv,
  importLive,
  knobs,
  openUnderOtherLog,
  SECRETS,
  stateOf,
} from '../../support/live-import.ts';

const P = `projects/${project}`;

const BOOKKEEPING =
  /^(etag|uid|id|kind|revision|latest\w+Revision|\w*[fF]ingerprint|\w+Time(stamp)?|timeCreated|updated|goog-terraform-provisioned)$/;

/** Google gives these to a new resource, and the stored worlds lack them. */
const NEWER_DEFAULTS = [
  / rbacBindingConfig enableInsecureBindingSystem\w+ = true$/,
  /\/clusters\/\w+ (addonsConfig \w+ (dis|en)abled|autoscaling autoscalingProfile|databaseEncryption|defaultMaxPodsConstraint) /,
  /\/clusters\/\w+ ((logging|monitoring)(Config|Service)|nodePoolDefaults|securityPostureConfig) /,
  /\/nodePools\/\S+ (config (metadata disable-legacy-endpoints|shieldedInstanceConfig)|upgradeSettings) /,
  /\/instanceGroupManagers\/gke-\S+ (instanceLifecyclePolicy|listManagedInstancesResults|updatePolicy) /,
  /\/\/compute\/\S+ (nats endpointTypes|port|portName|privateIpv6GoogleAccess|tlsEarlyData) /,
  / settings (backupConfiguration (backupRetentionSettings|transactionLogRetentionDays)|ipConfiguration sslMode) /,
  / settings (connectorEnforcement|replicationType|storageAutoResizeLimit) /,
  / rpo = DEFAULT$/,
];

/** Every value of a world as a line, without the numbers and addresses that Google gives, and without empty values. */
function factsOf({ state: { resources, policies, projects, folders } }: Cloud): string[] {
  const lines = (value: unknown, path: string): string[] => {
    if (typeof value !== 'object' || value === null) return value ? [`${path} = ${value}`] : [];
    return Object.entries(value).flatMap(([key, inner]) =>
      BOOKKEEPING.test(key) ? [] : lines(inner, Array.isArray(value) ? path : `${path} ${key}`),
    );
  };
  // The stored worlds lack the grants that Google gives every new bucket.
  const isDefaultGrant = /= (project(Owner|Editor|Viewer):|roles\/storage\.legacy)|\/b\/\S+ micros/;
  // They lack the description that Google gives a manager's instance group, too.
  const isGivenDescription = / description = This instance group is controlled by /;
  // They also have a zonal cluster's link under `locations`, where Google has `zones`.
  const withOneForm = (line: string) => line.replace(/\/zones(?=\/[^/]+\/clusters\/)/, '/locations');
  return lines({ resources, policies, projects, folders }, '')
    .filter((line) => !line.includes('/changes/') && !isDefaultGrant.test(line) && !isGivenDescription.test(line))
    .map((line) => line.replace(/https:\S+?\/(?=projects\/)/, '').replace(/\d{9,}|(\d+\.){3}\d+$/g, '#'))
    .map(withOneForm)
    .sort();
}

describe.each([
  ['landing-zone', 105, 0],
  ['web-service', 37, 1],
])('%s, as the real Terraform made it', (name, whole, secrets) => {
  const state = fixture(`${name}/terraform.tfstate`);
  const standing = () => {
    const stateFile = join(temporaryFolder(), 'world.json');
    writeFileSync(stateFile, fixture(`${name}/world.json`));
    return openCloudInside({ stateFile, knobs });
  };

  test('is adopted without a change or a write', async () => {
    const cloud = await standing();
    const { plan, resources, steps, not_checked: gaps } = await importLive(cloud, String(state));
    expect(plan).toEqual({ steps, as_declared: steps, differing: [] });
    expect(resources).toEqual({ whole, ...(secrets > 0 && { partial: 2 }), held: 0, left_out: secrets });
    expect(gaps).toMatchObject(secrets === 0 ? [] : [{ reason: 'not_imported', count: secrets }]);
    await confirmWithEnv(cloud, 'adopt', 'adopt');
    expect(await changesIn(cloud)).toEqual([]);
    expect(cloud.writes).toEqual([]);
  });

  test('is built again in an empty organisation', async () => {
    const [cloud, empty] = [await standing(), await openCloudInside({ knobs })];
    const { playbook, plan, not_checked: gaps } = await importLive(cloud, String(state), SECRETS);
    expect(gaps).toMatchObject(secrets === 0 ? [] : [{ reason: 'secrets' }]);
    expect(plan.differing).toEqual([]);
    empty.writeText('.config/infra/config.yaml', CONFIG);
    empty.writeText(
      'playbook.yaml',
      JSON.stringify({ ...parse(playbook), defaults: { ...empty.defaults, poll: { interval_ms: 1 } } }),
    );
    await confirmWithEnv(empty, 'plan', 'apply', SECRETS);
    const stored = factsOf(cloud);
    const isNewer = (line: string) => !stored.includes(line) && NEWER_DEFAULTS.some((pattern) => pattern.test(line));
    expect(factsOf(empty).filter((line) => !isNewer(line))).toEqual(stored);
  });

  test('is whole without --live, once its secrets are exposed', async () => {
    const cloud = await openCloudInside({});
    cloud.writeText('.config/infra/config.yaml', CONFIG);
    cloud.writeText('tf.json', String(state));
    const ended = await cloud.run(['import', '--no-short', '--from-terraform', 'tf.json', '--format', 'json'], SECRETS);
    expect(ended.stdout).not.toContain('canary');
    expect(JSON.parse(ended.stdout).held).toEqual([]);
  });

  test('plans no change without --live either', async () => {
    const cloud = await standing();
    cloud.writeText(
      'playbook.yaml',
      JSON.stringify({ ...(await translate(state)).playbook, defaults: cloud.defaults }),
    );
    expect(await changesIn(cloud)).toEqual([]);
  });
});

test('an id is enough, and the values are the declared ones', async () => {
  const zone = `${P}/zones/europe-west1-b`;
  const sourceImage = 'projects/debian-cloud/global/images/debian-12';
  const initializeParams = { diskName: 'vm', sourceImage, labels: { backup: 'daily' }, provisionedIops: '3000' };
  const disks = [{ boot: true, initializeParams }];
  const inputs = {
    'compute.instances': {
      name: `${zone}/instances/vm`,
      machineType: `${zone}/machineTypes/e2-small`,
      disks,
      scheduling: { automaticRestart: false },
    },
    'compute.instanceTemplates': {
      name: `${P}/global/instanceTemplates/web`,
      properties: { machineType: 'e2-small', disks },
    },
    'redis.instances': { name: `${P}/locations/europe-west1/instances/cache`, tier: 'BASIC', memorySizeGb: 1 },
    'run.services': { name: `${P}/locations/europe-west1/services/web`, template: { containers: [{ image: 'app' }] } },
    'storage.buckets': { name: 'b/acme-site', project, location: 'EU' },
  };
  const cloud = await openUnderOtherLog({
    ...inputs,
    'storage.buckets.objects': { bucket: 'acme-site', name: 'a/b.txt', content: 'hello' },
    'compute.projects.metadata': { project, key: 'enable-oslogin', value: 'TRUE' },
  });
  const { playbook, plan } = await importLive(
    cloud,
    stateOf(
      resource('compute_instance.vm', { id: inputs['compute.instances'].name, machine_type: 'stale' }),
      resource('compute_instance_template.template', { id: inputs['compute.instanceTemplates'].name }),
      resource('redis_instance.cache', { id: inputs['redis.instances'].name }),
      resource('cloud_run_service.web', { id: `locations/europe-west1/namespaces/${project}/services/web` }),
      resource('storage_bucket.site', { id: 'acme-site', project }),
      resource('storage_bucket_object.page', {
        id: 'acme-site-a/b.txt',
        bucket: 'acme-site',
        name: 'a/b.txt',
        source: 'b.txt',
      }),
      resource('compute_project_metadata.all', { id: project }),
    ),
  );
  expect(parse(playbook).workflow).toMatchObject(
    [...Object.values(inputs), { name: 'b/acme-site/o/a/b.txt' }, { value: 'TRUE' }].map((input) => ({ input })),
  );
  expect(playbook).not.toMatch(/fingerprint|locationId|startupProbe|launchStage|md5Hash|status/);
  expect(plan.differing).toEqual([]);
});

test('values that no read returns come from the state, and others that Google lacks are named', async () => {
  const [cache, topic] = [`${P}/locations/europe-west1/clusters/cache`, `${P}/topics/t`];
  const redis = `${P}/locations/europe-west1/instances/old`;
  const network = `${P}/global/networks/main`;
  const cloud = await openUnderOtherLog({
    'compute.networks': { name: network },
    'redis.clusters': { name: cache, shardCount: 3, pscConfigs: [{ network }] },
    'redis.instances': { name: redis, tier: 'BASIC', memorySizeGb: 1, locationId: 'europe-west1-c' },
    'pubsub.topics': { name: topic },
  });
  const { playbook, plan, resources, partial } = await importLive(
    cloud,
    stateOf(
      resource('redis_cluster.cache', { id: cache, shard_count: 5, psc_configs: [{ network }] }),
      resource('redis_instance.old', { id: redis, location_id: 'europe-west1-c' }),
      resource('pubsub_topic.t', { id: topic, message_retention_duration: '600s' }),
    ),
  );
  expect(parse(playbook).workflow).toMatchObject([
    { input: { shardCount: 3, pscConfigs: [{ network }] } },
    { input: { locationId: 'europe-west1-c' }, create_only: ['locationId'] },
    { input: { name: topic } },
  ]);
  expect([resources, plan.differing]).toEqual([{ whole: 2, partial: 1, held: 0, left_out: 0 }, []]);
  expect(partial).toEqual([
    { address: 'google_pubsub_topic.t', why: [expect.stringContaining('messageRetentionDuration')] },
  ]);
});

test('a `true` or a map entry that Google does not show is named, and its resource is partial', async () => {
  const [mail, bare, marked, other] = ['subscriptions/mail', 'topics/bare', 'topics/marked', 'topics/other'].map(
    (name) => `${P}/${name}`,
  );
  const web = `${P}/global/instanceTemplates/web`;
  const cloud = await openUnderOtherLog({
    'pubsub.topics': { name: bare },
    'pubsub.subscriptions': { name: mail, topic: bare },
    'compute.instanceTemplates': { name: web, properties: { metadata: { items: [{ key: 'team', value: 'shop' }] } } },
  });
  await cloud.outOfBand('PUT', `/v1/${marked}`, { labels: { 'goog-terraform-provisioned': 'true' } }, 'pubsub');
  await cloud.outOfBand('PUT', `/v1/${other}`, { labels: { team: 'shop' } }, 'pubsub');
  const labels = { team: 'shop', tier: '' };
  const { partial, resources } = await importLive(
    cloud,
    stateOf(
      resource('pubsub_subscription.mail', { id: mail, retain_acked_messages: true }),
      ...[bare, marked, other].map((id, index) => resource(`pubsub_topic.t${index}`, { id, labels })),
      resource('compute_instance_template.web', { id: web, metadata: labels }),
    ),
  );
  const named = partial.map(({ why }: { why: string[] }) => why.map((one) => /^Left out: (\S+),/.exec(one)?.[1]));
  expect(named).toEqual([
    ['retainAckedMessages'],
    ['labels.team', 'labels.tier'],
    ['labels.team', 'labels.tier'],
    ['labels.tier'],
    ['properties.metadata.items[tier]'],
  ]);
  expect(resources).toMatchObject({ whole: 0, partial: 5 });
});

test('a forwarding rule without its address, and a database without its configured replicas, are partial', async () => {
  const [rule, db] = [`${P}/global/forwardingRules/web`, `${P}/instances/db`];
  const cloud = await openUnderOtherLog({
    'compute.forwardingRules': { name: rule, IPAddress: '203.0.113.7' },
    'sqladmin.instances': { name: db, settings: { tier: 'db-f1-micro' } },
  });
  const planned = planOf(resource('compute_global_forwarding_rule.web', { id: rule, ip_address: '203.0.113.7' }), {
    ...resource('sql_database_instance.db', { id: 'db', project, replica_names: ['copy'] }),
    constants: ['replica_names'],
  });
  expect((await importLive(cloud, JSON.stringify(planned))).partial).toMatchObject([
    { why: [expect.stringContaining('IPAddress')] },
    { why: [expect.stringContaining('replica_names')] },
  ]);
});

test("a fleet's feature leaves its memberships' settings to Terraform", async () => {
  const id = `${P}/locations/global/features/servicemesh`;
  const membershipSpecs = { [`${P}/locations/global/memberships/a`]: { mesh: { management: 'MANAGEMENT_AUTOMATIC' } } };
  const cloud = await openUnderOtherLog({ 'gkehub.features': { name: id, membershipSpecs } });
  const { playbook } = await importLive(
    cloud,
    stateOf(
      resource('gke_hub_feature.mesh', { id }),
      resource('gke_hub_feature_membership.a', { id: `${id}/membershipId/a`, feature: 'servicemesh', membership: 'a' }),
    ),
  );
  expect(parse(playbook).workflow[0].input).toEqual({ name: id });
  expect(playbook).toContain('# Not in this step: google_gke_hub_feature_membership.a');
});

test("a dataset's grant and a NAT in the provider's region come over", async () => {
  const [network, router] = [`${P}/global/networks/main`, `${P}/regions/europe-west1/routers/edge`];
  const cloud = await openUnderOtherLog({
    'bigquery.datasets': { name: `${P}/datasets/sales`, access: [{ role: 'READER', groupByEmail: 'bi@acme.example' }] },
    'compute.networks': { name: network },
    'compute.routers': { name: router, network },
    'compute.routers.nats': {
      name: `${router}/nats/out`,
      natIpAllocateOption: 'AUTO_ONLY',
      sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES',
    },
  });
  const grant = { role: 'roles/bigquery.dataViewer', member: 'group:bi@acme.example' };
  const { plan, left_out: leftOut } = await importLive(
    cloud,
    stateOf(
      resource('bigquery_dataset_iam_member.reader', { project, dataset_id: 'sales', ...grant }),
      resource('compute_router_nat.out', { id: `${project}/europe-west1/edge/out`, region: null }),
    ),
  );
  expect(leftOut).toEqual([]);
  expect(plan).toEqual({ steps: 2, as_declared: 2, differing: [] });
});

test('missing and forbidden resources stay in Terraform, and a rotated secret stays hidden', async () => {
  const cloud = await openUnderOtherLog({
    'pubsub.topics': { name: `${P}/topics/here`, labels: { note: 'canary-new' } },
  });
  cloud.deny(`/v1/${P}/topics/hidden`);
  const { left_out: leftOut, removed } = await importLive(
    cloud,
    stateOf(
      resource(
        'pubsub_topic.here',
        { id: `${P}/topics/here`, labels: { note: 'old' } },
        { sensitive_values: { labels: { note: true } } },
      ),
      resource('pubsub_topic.gone', { id: `${P}/topics/gone` }),
      resource('pubsub_topic.hidden', { id: `${P}/topics/hidden` }),
      resource('project_iam_member.revoked', { project, role: 'roles/owner', member: 'user:ann@acme.example' }),
    ),
  );
  expect(leftOut).toEqual([
    { why: WHY.gone, what: ['google_pubsub_topic.gone', 'google_project_iam_member.revoked'] },
    { why: WHY.unreadable, what: [expect.stringContaining('google_pubsub_topic.hidden')] },
  ]);
  expect(removed).toBe('removed {\n  from = google_pubsub_topic.here\n  lifecycle { destroy = false }\n}\n');
});

test('an edit of an imported resource leaves those that refer to it alone', async () => {
  const [network, subnet] = [`${P}/global/networks/main`, `${P}/regions/europe-west1/subnetworks/apps`];
  const cloud = await openUnderOtherLog({
    'compute.networks': { name: network, routingConfig: { routingMode: 'GLOBAL' } },
    'compute.subnetworks': { name: subnet, network, ipCidrRange: '10.0.0.0/24' },
  });
  const { playbook } = await importLive(
    cloud,
    stateOf(resource('compute_network.main', { id: network }), resource('compute_subnetwork.apps', { id: subnet })),
  );
  expect(playbook).toContain('network: "{{ steps.main.resource.selfLink }}"');
  cloud.writeText('playbook.yaml', playbook.replace('GLOBAL', 'REGIONAL'));
  expect((await changesIn(cloud)).map(([address]) => address)).toEqual(['main']);
});

test.each([
  [{ protocol: 'HTTP', connectionDraining: { drainingTimeoutSec: 300 } }, ['connectionDraining']],
  [
    { protocol: 'TCP', consistentHash: { minimumRingSize: '1024' }, connectionDraining: { drainingTimeoutSec: 60 } },
    ['protocol', 'consistentHash', 'connectionDraining'],
  ],
])("of %j, only Google's documented defaults are dropped, and no object is emptied", async (fields, kept) => {
  const input = { name: `${P}/global/backendServices/web`, loadBalancingScheme: 'INTERNAL_SELF_MANAGED', ...fields };
  const cloud = await openUnderOtherLog({ 'compute.backendServices': input });
  const { playbook } = await importLive(cloud, stateOf(resource('compute_backend_service.x', { id: input.name })));
  const expected = Object.entries(input).filter(([key]) => !(key in fields) || kept.includes(key));
  expect(parse(playbook).workflow[0].input).toEqual(Object.fromEntries(expected));
});
