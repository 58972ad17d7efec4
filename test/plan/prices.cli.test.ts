import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { googlePrices } from '../../src/providers/google/prices/catalogue.ts';
import { emulatedFolder } from '../support/cloud/emulated-life.ts';
import type { Cloud } from '../support/cloud/google.ts';
import { google, type Step } from '../support/cloud/playbooks.ts';
import { openProject, openProjectWith, PROJECT } from '../support/cloud/resources.ts';
import { openStacks } from '../support/cloud/stacks.ts';
import { everythingIn, openYcCloudInside } from '../support/cloud/yandex.ts';
import { ROOT } from '../support/program/cli-process.ts';
import { BOOT, database, disk, expectPricesToAgree, machine, REGION, ZONE } from '../support/scenes/prices.ts';

const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` });
const textOf = async (cloud: Cloud, ...flags: string[]) =>
  (await cloud.run(['plan', 'playbook.yaml', ...flags])).stdout;

/** The figures before and after, for each step with a price. */
async function figuresOf(cloud: Pick<Cloud, 'json'>, line = 'plan playbook.yaml') {
  const { steps, diagnostics } = await cloud.json(line);
  expect(steps, JSON.stringify(diagnostics)).toBeDefined();
  const priced = steps.filter((step: object) => 'price' in step);
  return Object.fromEntries(
    priced.map(({ address, price }: { address: string; price: Record<string, number> }) => [
      address,
      [price['monthly_before'], price['monthly']],
    ]),
  );
}

async function declaring(...steps: readonly Step[]) {
  const cloud = await openProject();
  cloud.declare(steps);
  return cloud;
}

test('a create has its price, and an unpriced one is counted', async () => {
  const zone = google('zone', 'dns.managedZones.ensure', {
    name: `${PROJECT}/managedZones/shop`,
    dnsName: 'acme.example.',
  });
  const cloud = await declaring(disk({ sizeGb: 200 }), topic, zone);
  expect(await figuresOf(cloud)).toEqual({ disk: [0, 34], zone: [0, null] });
  const sum = { currency: 'USD', as_of: '2026-04-30', monthly: 34, priced: 1, not_priced: 1 };
  expect((await cloud.json('plan playbook.yaml')).prices).toEqual([{ ...sum, monthly_before: 0 }]);
  for (const format of ['human', 'markdown', 'html'])
    expect(await textOf(cloud, '--format', format)).toContain('List price: +$34 a month. 1 resource is not priced.');
  expect((await cloud.json('plan playbook.yaml --offline')).prices).toEqual([sum]);
  expect(await textOf(cloud, '--offline', '--reconcile', 'report')).toContain('Declared resources: $34 a month');
});

test('a resize shows its difference, and a new label says nothing of money', async () => {
  const cloud = await openProjectWith([database(), disk()]);
  cloud.declare([database({ availabilityType: 'REGIONAL' }), disk()]);
  expect(await figuresOf(cloud)).toEqual({ db: [51.01, 102.02] });
  expect(await textOf(cloud)).toContain('list price: +$51 a month');
  cloud.declare([database({ userLabels: { team: 'shop' } }), disk()]);
  expect(await textOf(cloud)).not.toMatch(/price/i);
  cloud.declare([database({ tier: 'db-future-8' }), disk()]);
  expect(await figuresOf(cloud)).toEqual({ db: [1.7, 1.7] });
  expect(await textOf(cloud)).toMatch(/list price: not priced \(tier\).*List price: 1 resource is not priced/s);
});

test.each(['plan', 'plan --preflight', 'destroy', 'drift'])(
  'the stream of %s has the prices of its report',
  async (line) => {
    const cloud = await openProjectWith([disk(), machine()]);
    await cloud.outOfBand('DELETE', `/compute/v1/${ZONE}/disks/data`);
    const { stdout } = await cloud.run(`${line} playbook.yaml --format ndjson`.split(' '));
    const events = stdout
      .trim()
      .split('\n')
      .map((event) => JSON.parse(event));
    const { steps, resources } = await cloud.json(`${line} playbook.yaml`);
    const { price } = (steps ?? resources).find((entry: object) => 'price' in entry);
    expect(events.flatMap(({ step, resource }) => (step ?? resource)?.price ?? [])).toEqual([price]);
  },
);

test('a resize of Spanner has its price, in whichever unit the step declares it', async () => {
  const config = `${PROJECT}/instanceConfigs/regional-us-central1`;
  const spanner = (id: string, size: object) =>
    google(id, 'spanner.instances.ensure', { name: `${PROJECT}/instances/${id}`, displayName: id, config, ...size });
  const cloud = await openProjectWith([spanner('small', { processingUnits: 100 }), spanner('large', { nodeCount: 1 })]);
  cloud.declare([spanner('small', { nodeCount: 2 }), spanner('large', { processingUnits: 3000 })]);
  expect(await figuresOf(cloud)).toEqual({ small: [65.7, 1314], large: [657, 1971] });
});

test("a replica without a size has its primary's storage", async () => {
  const replica = (id: string, masterInstanceName: string) =>
    google(id, 'sqladmin.instances.ensure', {
      name: `${PROJECT}/instances/${id}`,
      region: 'us-central1',
      databaseVersion: 'POSTGRES_15',
      masterInstanceName,
      settings: { tier: 'db-custom-1-3840' },
    });
  const cloud = await declaring(
    database({ dataDiskSizeGb: 1000 }),
    replica('linked', '{{ steps.db.resource.name }}'),
    replica('named', 'acme-logs:db'),
    replica('stray', 'unknown'),
  );
  const whole = [0, 219.31];
  expect(await figuresOf(cloud)).toEqual({ db: whole, linked: whole, named: whole, stray: [0, 49.31] });
  expect(await textOf(cloud)).toContain('+$49 a month (not priced: storage)');
});

test('a replacement and a prune have prices, and a blocked step has none', async () => {
  const cloud = await openProjectWith([disk(), topic]);
  cloud.declare([disk({ type: 'pd-standard' }), topic]);
  expect(await figuresOf(cloud)).toEqual({});
  expect(await figuresOf(cloud, 'plan playbook.yaml --replace disk')).toEqual({ disk: [17, 4] });
  cloud.declare([topic]);
  expect(Object.values(await figuresOf(cloud, 'plan playbook.yaml --prune'))).toEqual([[17, 0]]);
  expect(await textOf(cloud, '--prune')).toContain('List price: -$17 a month');
});

test('a held delete is in no sum', async () => {
  const cloud = await openProjectWith([database(), disk()]);
  expect(await cloud.json('destroy playbook.yaml')).toMatchObject({
    summary: { held: 1 },
    prices: [{ monthly_before: 17, monthly: 0, priced: 1, not_priced: 0 }],
  });
});

test('a stopped machine costs its disks', async () => {
  const cloud = await openProjectWith([machine()]);
  cloud.declare([machine({ status: 'TERMINATED' })]);
  expect(await figuresOf(cloud)).toEqual({ vm: [50.62, 1.7] });
});

test('a disk and an address with steps of their own count once', async () => {
  const address = google('ip', 'compute.addresses.ensure', { name: `${REGION}/addresses/front` }, { protect: false });
  const vm = machine({
    disks: [BOOT, { source: '{{ steps.disk.resource.selfLink }}', autoDelete: true }],
    networkInterfaces: [{ accessConfigs: [{ natIP: '{{ steps.ip.resource.address }}' }] }],
  });
  const cloud = await declaring(disk(), address, vm);
  expect(await figuresOf(cloud)).toEqual({ disk: [0, 17], ip: [0, 3.65], vm: [0, 50.62] });
  await cloud.applied();
  expect((await cloud.json('destroy playbook.yaml')).prices).toMatchObject([{ monthly_before: 71.27, not_priced: 0 }]);
});

test('a pool counts once, although its live cluster lists it', async () => {
  const name = `${PROJECT}/locations/us-central1-a/clusters/apps`;
  const steps = (initialNodeCount: number) => [
    google('gke', 'container.clusters.ensure', { name }, { protect: false, options: { removeDefaultNodePool: true } }),
    google('pool', 'container.clusters.nodePools.ensure', { name: `${name}/nodePools/main`, initialNodeCount }),
  ];
  const cloud = await declaring(...steps(1));
  expect(await figuresOf(cloud)).toEqual({ gke: [0, 73], pool: [0, 34.46] });
  await cloud.applied();
  expect(await figuresOf(cloud, 'destroy playbook.yaml')).toEqual({ gke: [73, 0], pool: [34.46, 0] });
  cloud.declare(steps(2));
  expect(await figuresOf(cloud)).toEqual({ pool: [34.46, 68.92] });
  cloud.declare([google('gone', 'container.clusters.delete', { name }, { protect: false })]);
  expect(await figuresOf(cloud, 'plan playbook.yaml --no-prune')).toEqual({ gone: [107.46, 0] });
  expect((await cloud.json('plan playbook.yaml')).prices).toMatchObject([{ monthly_before: 107.46 }]);
});

test("a pool's larger boot disk has its price, and a cluster's further zone is not passed over", async () => {
  const name = `${PROJECT}/locations/us-central1/clusters/apps`;
  const steps = (locations: string[], config = {}) => [
    google('gke', 'container.clusters.ensure', { name, locations }, { options: { removeDefaultNodePool: true } }),
    google('pool', 'container.clusters.nodePools.ensure', {
      name: `${name}/nodePools/main`,
      initialNodeCount: 1,
      config,
    }),
  ];
  const cloud = await openProjectWith(steps(['us-central1-a']));
  cloud.declare(steps(['us-central1-a'], { bootDisk: { sizeGb: 500 } }));
  expect(await figuresOf(cloud)).toEqual({ pool: [34.46, 74.46] });
  cloud.declare(steps(['us-central1-a', 'us-central1-b']));
  expect(await textOf(cloud)).toContain('list price: not priced (nodes in its zones)');
});

test("a group follows its template and its autoscaler's minimum", async () => {
  const steps = (machineType: string, minNumReplicas: number) => [
    google('template', 'compute.instanceTemplates.ensure', {
      name: `${PROJECT}/global/instanceTemplates/${machineType}`,
      properties: { machineType, disks: [{ boot: true, initializeParams: { diskSizeGb: 10 } }] },
    }),
    google('group', 'compute.instanceGroupManagers.ensure', {
      name: `${ZONE}/instanceGroupManagers/web`,
      baseInstanceName: 'web',
      instanceTemplate: '{{ steps.template.resource.selfLink }}',
    }),
    google('scaler', 'compute.autoscalers.ensure', {
      name: `${ZONE}/autoscalers/web`,
      target: '{{ steps.group.resource.selfLink }}',
      autoscalingPolicy: { minNumReplicas, maxNumReplicas: 9 },
    }),
  ];
  const cloud = await declaring(...steps('e2-medium', 2));
  expect(await textOf(cloud)).toContain('+$50 a month (assumes the minimum of 2 machines)');
  await cloud.applied();
  cloud.declare(steps('e2-medium', 4));
  expect(await figuresOf(cloud)).toEqual({ scaler: [49.72, 99.44] });
  cloud.declare(steps('e2-standard-2', 2));
  expect(await figuresOf(cloud)).toEqual({ group: [49.72, 98.64] });
  // Google repeats a group's template in `versions`.
  const versions = [{ instanceTemplate: `${PROJECT}/global/instanceTemplates/e2-medium` }];
  await cloud.outOfBand('PATCH', `/compute/v1/${ZONE}/instanceGroupManagers/web`, { versions });
  expect(await figuresOf(cloud)).toEqual({ group: [49.72, 98.64] });
});

test("a Bigtable instance's create counts the clusters that have no step", async () => {
  const name = `${PROJECT}/instances/events`;
  const cluster = { location: `${PROJECT}/locations/us-central1-b`, serveNodes: 1 };
  const cloud = await declaring(
    google('events', 'bigtableadmin.instances.ensure', {
      name,
      displayName: 'events',
      clusters: { first: cluster, second: cluster },
    }),
    google('second', 'bigtableadmin.instances.clusters.ensure', { name: `${name}/clusters/second`, ...cluster }),
  );
  expect(await figuresOf(cloud)).toEqual({ events: [0, 474.5], second: [0, 474.5] });
});

test('several stacks have one sum, in which each machine finds its own address', async () => {
  const stacks = await openStacks();
  const project = 'projects/{{ workload.project }}';
  stacks.writeWorkflow([
    google('api', 'serviceusage.services.enable', {
      project_id: '{{ workload.project }}',
      service_name: 'compute.googleapis.com',
    }),
    google('ip', 'compute.addresses.ensure', { name: `${project}/regions/us-central1/addresses/front` }),
    machine({
      name: `${project}/zones/us-central1-a/instances/vm`,
      networkInterfaces: [{ accessConfigs: [{ natIP: '{{ steps.ip.resource.address }}' }] }],
    }),
  ]);
  const { prices, diagnostics } = await stacks.cloud.json('plan --all');
  expect({ prices, diagnostics }).toMatchObject({ prices: [{ monthly: 108.54, priced: 4 }], diagnostics: [] });
});

test('a value that is known only after the apply leaves its part unpriced', async () => {
  const cloud = await declaring(topic, database({ tier: '{{ steps.topic.resource.labels.tier }}' }));
  const { steps } = await cloud.json('plan playbook.yaml');
  expect(steps[1].price).toMatchObject({ monthly: 1.7, unpriced: ['tier'] });
});

test('a name that is known only after the apply may still tell the place', async () => {
  const cloud = await declaring(topic, disk({ name: `${ZONE}/disks/of-{{ steps.topic.resource.labels.team }}` }));
  expect(await figuresOf(cloud)).toEqual({ disk: [0, 17] });
});

test('another table or a broken one changes no digest, exit code or request, and no file has a price', async () => {
  const cloud = await declaring(disk());
  const { loadTable } = googlePrices;
  onTestFinished(() => {
    googlePrices.loadTable = loadTable;
  });
  const planWith = async (load: typeof loadTable) => {
    googlePrices.loadTable = load;
    const { code, digest, steps } = await cloud.report('plan playbook.yaml --detailed-exitcode');
    return { code, digest, requests: cloud.requests.toSorted(), monthly: steps[0].price.monthly };
  };
  const usual = await planWith(loadTable);
  expect(await planWith(() => Promise.reject(new Error('damaged')))).toEqual({ ...usual, monthly: null });
  expect(await planWith(async () => ({ priceOf: () => 1 }))).toEqual({
    ...usual,
    monthly: 100,
  });
  await cloud.applied();
  expect(everythingIn(cloud.folder)).not.toContain('monthly');
});

test("on Yandex, a machine's disk and address count once", async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway();
  expect(await figuresOf(cloud)).toEqual({ address: [0, 189.73], boot_disk: [0, 69.12], instance: [0, 2260.8] });
  await cloud.applied();
  expect((await cloud.json('destroy playbook.yaml')).prices).toMatchObject([
    { currency: 'RUB', monthly_before: 2519.65, not_priced: 0 },
  ]);
});

test("the README's service costs the same in its create, in its destroy and as orphans", async () => {
  const [, text = ''] = /```yaml\n(apiVersion.*?)```/s.exec(readFileSync(join(ROOT, 'README.md'), 'utf8')) ?? [];
  const folder = emulatedFolder();
  folder.write(
    text
      .replace('reconcile: enforce', '$&, protect: false')
      .replace('infra/postgres', '$&, with: { deletion_protection: false }'),
  );
  const created = await folder.apply();
  expect(created).toMatchObject({ prices: [{ priced: 1 }] });
  await expectPricesToAgree(folder, created);
});
