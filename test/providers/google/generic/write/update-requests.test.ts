import { expect, it } from 'vitest';
import { applied, merging } from '../../support/merging.ts';

it('sends and masks only the changed fields, each with the live values that the step does not manage', async () => {
  const live = { labels: { team: 'old', theirs: 'x' }, messageRetentionDuration: '600s' };
  const { sent } = await merging('pubsub.topics', { ...live, labels: { team: 'new' } }, live);
  expect(sent.map(({ body }) => body)).toEqual([
    { topic: { labels: { team: 'new', theirs: 'x' } }, updateMask: 'labels' },
  ]);
});

it("sends a kind's own updates before the rest, and its last updates after it", async () => {
  const { sent } = await merging('logging.buckets', { locked: true, description: 'a', analyticsEnabled: true }, {});
  expect(sent.map(({ query, body }) => [query?.['updateMask'], body])).toEqual([
    ['analyticsEnabled', { analyticsEnabled: true }],
    ['description', { description: 'a' }],
    ['locked', { locked: true }],
  ]);
});

const ranges = (...names: string[]) => ({
  secondaryIpRanges: names.map((rangeName) => ({ rangeName, ipCidrRange: `10.${rangeName.charCodeAt(0)}.0.0/24` })),
});

it.each([
  [
    ['a', 'c'],
    [['a'], ['a', 'c']],
  ],
  [['a'], [['a']]],
  [['a', 'b', 'c'], [['a', 'b', 'c']]],
])('removes elements in a request of their own only if others come: a and b to %j', async (names, requests) => {
  const live = ranges('a', 'b');
  const { sent } = await merging('compute.subnetworks', ranges(...names), live, applied(live));
  expect(sent.map(({ body }) => body)).toEqual(requests.map((kept) => ranges(...kept)));
});

it("makes a bucket's update depend on the metageneration that was read", async () => {
  const { sent } = await merging('storage.buckets', { labels: { team: 'shop' } }, { metageneration: '7' });
  expect(sent).toMatchObject([{ query: { ifMetagenerationMatch: '7' } }]);
});

it('leaves unchanged immutable members out of a patch, unless the API may replace their object', async () => {
  const group = (targetShape: string) => ({ distributionPolicy: { targetShape, zones: [{ zone: 'zones/a' }] } });
  const { sent, shown } = await merging('compute.instanceGroupManagers', group('BALANCED'), group('EVEN'));
  expect(sent.map(({ body }) => body)).toEqual([{ distributionPolicy: { targetShape: 'BALANCED' } }]);
  expect(shown).toEqual(sent);
  const table = (expirationMs: string) => ({ timePartitioning: { type: 'DAY', field: 'at', expirationMs } });
  expect((await merging('bigquery.datasets.tables', table('2'), table('1'))).sent).toMatchObject([
    { body: table('2') },
  ]);
});

it("masks a subscription's unchanged BigQuery settings, and does not bring cleared ones back", async () => {
  const bigqueryConfig = { table: 'p.sales.orders', serviceAccountEmail: 'writer@p.iam.gserviceaccount.com' };
  const live = { bigqueryConfig: { ...bigqueryConfig, state: 'ACTIVE' } };
  const edit = { ackDeadlineSeconds: 30 };
  const bodyOf = async (declared = {}, before = {}) =>
    (await merging('pubsub.subscriptions', declared, before)).sent[0]?.body;
  expect(await bodyOf(edit, live)).toEqual({
    subscription: { ...edit, bigqueryConfig },
    updateMask: 'ackDeadlineSeconds,bigqueryConfig',
  });
  expect(await bodyOf(edit)).toEqual({ subscription: edit, updateMask: 'ackDeadlineSeconds' });
  expect(await bodyOf({ bigqueryConfig: null }, live)).toEqual({ subscription: {}, updateMask: 'bigqueryConfig' });
});

it.each([
  [{}, { processingUnits: 2000 }],
  [{ nodeCount: 3 }, { nodeCount: 3 }],
])("masks one capacity when Spanner's autoscaling ends with %j", async (declared, capacity) => {
  const live = { nodeCount: 2, processingUnits: 2000, autoscalingConfig: { autoscalingLimits: { maxNodes: 4 } } };
  const { sent } = await merging('spanner.instances', { autoscalingConfig: null, ...declared }, live);
  const fieldMask = `autoscalingConfig,${Object.keys(capacity)}`;
  expect(sent).toMatchObject([{ body: { instance: capacity, fieldMask } }]);
  const partition = await merging(
    'spanner.instances.instancePartitions',
    { autoscalingConfig: null, ...declared },
    live,
  );
  expect(partition.sent).toMatchObject([{ body: { instancePartition: capacity, fieldMask } }]);
});

it("masks an external key version's options by member", async () => {
  const version = (externalKeyUri: string) => ({ externalProtectionLevelOptions: { externalKeyUri } });
  const { sent } = await merging('cloudkms.keyRings.cryptoKeys.cryptoKeyVersions', version('b'), version('a'));
  expect(sent).toMatchObject([{ query: { updateMask: 'externalProtectionLevelOptions.externalKeyUri' } }]);
});

it.each([
  ['changed', 'ann', 'bob'],
  ['new', null, 'bob'],
  ['cleared', 'ann', null],
])("masks a remote repository's %s credentials by member, without a warning", async (_, before, after) => {
  const passwordSecretVersion = 'projects/p/secrets/hub/versions/1';
  const remote = (username: string | null) => ({
    remoteRepositoryConfig: {
      dockerRepository: { publicRepository: 'DOCKER_HUB' },
      upstreamCredentials: username && { usernamePasswordCredentials: { passwordSecretVersion, username } },
    },
  });
  const { sent, shown, codes } = await merging('artifactregistry.repositories', remote(after), remote(before));
  const members = ['passwordSecretVersion', 'username'];
  const paths = members.map((one) => `remoteRepositoryConfig.upstreamCredentials.usernamePasswordCredentials.${one}`);
  expect([...sent, ...shown].map(({ query }) => query?.['updateMask'])).toEqual([paths.join(), paths.join()]);
  expect(codes).toEqual([]);
});

it("leaves a replica's unchanged immutable member out of Cloud SQL's patch", async () => {
  const replica = (cascadableReplica: boolean) => ({
    replicaConfiguration: { failoverTarget: true, cascadableReplica },
  });
  const { sent } = await merging('sqladmin.instances', replica(true), replica(false));
  expect(sent.map(({ body }) => body)).toEqual([{ replicaConfiguration: { cascadableReplica: true } }]);
});
