import { describe, expect, test } from 'vitest';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { openYcCloudInside, UP_TO_THE_SUBNET, urnOf, type YcCloud } from '../../support/cloud/yandex.ts';
import { declareServices, destroy, openServices, type Steps } from '../../support/yandex-services/steps.ts';

const disk = (name: string, source: object = { blank: true }, keys = {}): Steps[string] => [
  'compute.disk',
  { name, zone_id: 'ru-central1-a', size_gib: 20, ...source },
  keys,
];
const NETWORK: Steps = { net: ['vpc.network', { name: 'net' }] };
const disksOf = (cloud: YcCloud) => cloud.counts['disk'];

async function urnWith(cloud: AnyCloud, part: string): Promise<string> {
  const { owned } = await cloud.json('log owned');
  return owned.find(({ urn }: { urn: string }) => urn.includes(part)).urn;
}

describe('a Yandex disk', () => {
  test.each([{ blank: true }, { image_family: 'ubuntu-2404-lts' }])(
    'with %j outlasts a prune and a destroy, until unprotect lists it',
    async (source) => {
      const cloud = await openServices({ ...NETWORK, data: disk('data', source) });
      const urn = await urnWith(cloud, ':disk:');
      declareServices(cloud, NETWORK);
      expect((await cloud.converge('--prune')).code).toBe(2);
      expect((await destroy(cloud, '--prune')).code).toBe(2);
      expect(disksOf(cloud)).toBe(1);
      declareServices(cloud, NETWORK, { unprotect: [urn] });
      await cloud.applied('--prune');
      expect(disksOf(cloud)).toBe(0);
    },
  );

  test("is replaced only with its step's protect: false", async () => {
    const cloud = await openServices({ data: disk('data') });
    const [step] = (await cloud.plan('--replace', 'data')).plan.steps;
    expect(step).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'PROTECTED' }] });
    declareServices(cloud, { data: disk('data', { blank: true }, { protect: false }) });
    expect((await cloud.applied('--replace', 'data')).steps).toMatchObject([{ change: 'replace', outcome: 'changed' }]);
  });

  test('goes with its ephemeral stack, and stays in prod', async () => {
    const cloud = await openYcCloudInside();
    cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { prod: {}, "pr-*": { ephemeral: true } }');
    declareServices(cloud, { data: disk('{{ infra.stack }}-data') });
    cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('"stack": "shop",', ''));
    for (const stack of ['prod', 'pr-1']) await cloud.applied('--stack', stack);
    await cloud.confirm('destroy --stack pr-1');
    expect((await cloud.json('log owned')).owned).toMatchObject([{ stack: 'prod', protected: true }]);
    expect(disksOf(cloud)).toBe(1);
  });

  test('is deleted by the rollback of its create, unless its step protects it', async () => {
    const cloud = await openYcCloudInside();
    cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'fail', failure: 'unknown_flag' } });
    declareServices(cloud, {
      data: disk('data'),
      kept: disk('kept', { blank: true }, { protect: true }),
      broken: ['vpc.network', { name: 'net' }, { depends_on: ['data', 'kept'] }],
    });
    const { report } = await cloud.converge();
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['rolled_back', 'changed', 'failed']);
    expect(disksOf(cloud)).toBe(1);
  });
});

describe("the disk of NoETL's gateway", () => {
  async function openGateway(): Promise<YcCloud> {
    const cloud = await openYcCloudInside();
    await cloud.applied();
    return cloud;
  }

  test('is destroyed', async () => {
    const cloud = await openGateway();
    await cloud.confirm('destroy playbook.yaml');
    expect(disksOf(cloud)).toBe(0);
  });

  test('stays out of a clean-up, and is pruned', async () => {
    const cloud = await openGateway();
    const urn = urnOf('compute', 'disk', 'boot-disk');
    cloud.gateway(UP_TO_THE_SUBNET);
    await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml']);
    await cloud.confirm('apply clean-up.yaml');
    expect(cloud.counts).toMatchObject({ instance: 0, disk: 1 });
    expect((await cloud.plan()).plan.undeclared).toMatchObject([{ urn, protected: false }]);
    await cloud.applied('--prune');
    expect(disksOf(cloud)).toBe(0);
  });
});

describe("Google's backups and snapshots", () => {
  test.each([
    'aiplatform.datasets.datasetVersions',
    'aiplatform.reasoningEngines.sandboxEnvironmentSnapshots',
    'compute.recoverableSnapshots',
    'dataflow.snapshots',
    'firestore.backups',
    'pubsub.snapshots',
    'redis.backupCollections.backups',
  ])('%s is protected by default', (kind) => {
    expect(googleCatalogue.traitsOf(kind).protectedByDefault).toBe(true);
  });

  test.each([
    ['infra/v1', { change: 'delete', held: expect.stringContaining('protected') }],
    ['noetl.io/v2', { change: 'delete', held: null }],
  ])('the prune of a snapshot under %s is %j', async (version, expected) => {
    const [topic, subscription] = [`${PROJECT}/topics/orders`, `${PROJECT}/subscriptions/worker`];
    const staying = [
      google('topic', 'pubsub.topics.ensure', { name: topic }),
      google('worker', 'pubsub.subscriptions.ensure', { name: subscription, topic }),
    ];
    const saved = google('saved', 'pubsub.snapshots.ensure', { name: `${PROJECT}/snapshots/saved`, subscription });
    const cloud = await openProjectWith([...staying, saved]);
    cloud.declare(staying);
    cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('infra/v1', version));
    expect((await cloud.plan('--prune')).plan.steps.at(-1)).toMatchObject(expected);
  });
});
