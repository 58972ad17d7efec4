import { describe, expect, test } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { changesOf } from '../../support/scenes/late-values.ts';
import { DISK, MACHINE } from '../../support/scenes/yandex.ts';
import { NETWORK } from '../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  settled,
} from '../../support/yandex-services/steps.ts';

const DATASET = `${PROJECT}/datasets/events`;
const dataset = (description: string) => google('dataset', 'bigquery.datasets.ensure', { name: DATASET, description });
const table = (source: string, columns = ['id']) =>
  google('table', 'bigquery.datasets.tables.ensure', {
    name: `${PROJECT}/datasets/{{ steps.${source}.resource.datasetReference.datasetId }}/tables/orders`,
    schema: { fields: columns.map((name) => ({ name, type: 'STRING' })) },
  });
const topic = (label: string) =>
  google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/news`, labels: { label } });

describe('on Google', () => {
  test.each(['dataset', 'found'])(
    "a dataset's new description leaves alone a table that takes its id from %s",
    async (source) => {
      const rest = [google('found', 'bigquery.datasets.describe', { name: DATASET }), table(source)];
      const cloud = await openProjectWith([dataset('first'), ...rest]);
      const { plan, writes } = await applySteps(cloud, [dataset('second'), ...rest]);
      expect(changesOf(plan)).toEqual({ dataset: 'update', found: 'read', table: 'none' });
      expect(writes).toHaveLength(1);
    },
  );

  test('a read knows the name that Google has picked for an updated resource', async () => {
    const steps = (description: string) => [
      google('mail', 'monitoring.notificationChannels.ensure', {
        parent: PROJECT,
        displayName: 'On call',
        type: 'email',
        labels: { email_address: 'on-call@acme.example' },
        description,
      }),
      google('found', 'monitoring.notificationChannels.describe', { name: '{{ steps.mail.resource.name }}' }),
      dataset('{{ steps.found.resource.name }}'),
    ];
    const cloud = await openProjectWith(steps('first'));
    const { plan } = await applySteps(cloud, steps('second'));
    expect(changesOf(plan)).toEqual({ mail: 'update', found: 'read', dataset: 'none' });
  });

  test("a read of a NAT knows what the NAT's step knows, although its router is updated", async () => {
    const [network, router] = [`${PROJECT}/global/networks/main`, `${PROJECT}/regions/europe-west1/routers/main`];
    const name = `${router}/nats/out`;
    const steps = (description: string) => [
      google('network', 'compute.networks.ensure', { name: network, autoCreateSubnetworks: false }),
      google('router', 'compute.routers.ensure', { name: router, network, description }),
      google('nat', 'compute.routers.nats.ensure', {
        name,
        natIpAllocateOption: 'AUTO_ONLY',
        sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES',
      }),
      google('found', 'compute.routers.nats.describe', { name }),
      dataset('{{ steps.found.resource.name }}'),
    ];
    const cloud = await openProjectWith(steps('first'));
    const { plan } = await applySteps(cloud, steps('second'));
    expect(changesOf(plan)).toEqual({ network: 'none', router: 'update', nat: 'none', found: 'read', dataset: 'none' });
  });

  test("a new column keeps the table's id known, but not the time of its last change", async () => {
    const steps = (path: string, columns?: string[]) => [
      dataset('first'),
      table('dataset', columns),
      topic(`{{ steps.table.resource.${path} }}`),
    ];
    const cloud = await openProjectWith(steps('tableReference.tableId'));
    const { plan } = await applySteps(cloud, steps('tableReference.tableId', ['id', 'total']));
    expect(changesOf(plan)).toEqual({ dataset: 'none', table: 'update', topic: 'none' });
    cloud.declare(steps('lastModifiedTime', ['id', 'total', 'tax']));
    expect(stepAt((await cloud.plan()).plan, 'topic').unknown).toHaveLength(1);
  });

  test.each(['canary', 'canary_Xk29fj3Lq8Zr7Tw1Vb5N'])(
    'the header %s, which no step declares, waits for its read',
    async (Tenant) => {
      const name = `${PROJECT}/locations/europe-west1/jobs/ping`;
      const httpTarget = { uri: 'https://acme.example/ping' };
      const job = (description: string) =>
        google('job', 'cloudscheduler.jobs.ensure', { name, description, schedule: '0 * * * *', httpTarget });
      const cloud = await openProjectWith([job('first')]);
      const byHand = { httpTarget: { ...httpTarget, headers: { Tenant } } };
      await cloud.outOfBand('PATCH', `/v1/${name}?updateMask=httpTarget`, byHand, 'cloudscheduler');
      const header = '{{ steps.found.resource.httpTarget.headers.Tenant }}';
      const user = google('user', 'bigquery.datasets.ensure', { name: DATASET, description: header });
      cloud.declare([job('second'), google('found', 'cloudscheduler.jobs.describe', { name }), user]);
      cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}outputs:\n  tenant: "${header}"\n`);
      const { plan, stdout } = await cloud.plan();
      expect(changesOf(plan)).toEqual({ job: 'update', found: 'read', user: 'create' });
      expect(stdout).not.toContain('canary');
      await cloud.applied();
    },
  );

  test('a value that the update sets waits for it', async () => {
    const user = topic('{{ steps.dataset.resource.description }}');
    const cloud = await openProjectWith([dataset('first'), user]);
    const { plan } = await applySteps(cloud, [dataset('second'), user]);
    expect(changesOf(plan)).toEqual({ dataset: 'update', topic: 'update' });
  });
});

describe('on Yandex Cloud', () => {
  const site = (input: object) =>
    ({
      ...NETWORK,
      boot: ['compute.disk', { name: 'boot', ...DISK }],
      vm: [
        'compute.instance',
        { name: 'vm', ...MACHINE, boot_disk_dependency: 'boot', nat: true, allow_restart: true, ...input },
      ],
      ...edited(only(EVERYTHING, 'zone', 'web'), { web: { data: ['{{ steps.vm.resource.public_addresses[0] }}'] } }),
    }) as const;

  test("a machine's label or description leaves its DNS record alone, and a restart does not", async () => {
    const cloud = await openServices(site({}));
    for (const input of [{ labels: { team: 'blue' } }, { labels: { team: 'red' }, description: 'Shop' }]) {
      declareServices(cloud, site(input));
      expect(await changes(cloud)).toEqual({ vm: 'update' });
      await settled(cloud);
    }
    declareServices(cloud, site({ labels: { team: 'green' }, description: 'Shop', memory_gib: 8 }));
    expect(await changes(cloud)).toEqual({ vm: 'update', web: 'update' });
    await settled(cloud);
  });
});
