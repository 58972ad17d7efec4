import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isJsonObject, type Json, type JsonObject, objectOf } from '../../../../../src/core/values/value.ts';
import { type Cloud, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';

const INSTANCE = '/v1/projects/acme-shop/instances/db';
const FIREWALL = '/compute/v1/projects/acme-shop/global/firewalls/web';
const BUCKET = '/storage/v1/b/acme-shop-files';

interface Values {
  readonly disk: number;
  readonly tier: string;
  readonly backups: boolean;
  readonly ranges: string[];
  readonly protocol: string;
  readonly team: string;
}

const FIRST: Values = {
  disk: 25,
  tier: 'db-g1-small',
  backups: true,
  ranges: ['10.0.0.0/8'],
  protocol: 'tcp',
  team: 'a',
};

const values: fc.Arbitrary<Values> = fc.record({
  disk: fc.constantFrom(25, 50, 100),
  tier: fc.constantFrom('db-g1-small', 'db-custom-1-3840'),
  backups: fc.boolean(),
  ranges: fc.shuffledSubarray(['10.0.0.0/8', '192.168.0.0/16', '0.0.0.0/0'], { minLength: 1 }),
  protocol: fc.constantFrom('tcp', 'udp'),
  team: fc.constantFrom('a', 'b'),
});

function fieldsOf({ disk, tier, backups, ranges, protocol, team }: Values) {
  return {
    db: { settings: { tier, dataDiskSizeGb: disk, backupConfiguration: { enabled: backups } } },
    firewall: { sourceRanges: ranges, allowed: [{ IPProtocol: protocol, ports: ['443'] }] },
    bucket: { labels: { team } },
  };
}

function declareShop(cloud: Cloud, declared: Values): void {
  const { db, firewall, bucket } = fieldsOf(declared);
  const step = (name: string, kind: string, input: JsonObject) => ({
    step: name,
    action: `google.${kind}.ensure`,
    input,
  });
  const project = 'acme-shop';
  const workflow = [
    step('project', 'cloudresourcemanager.projects', { project_id: project, parent: ORG }),
    step('network', 'compute.networks', { project, name: 'main', autoCreateSubnetworks: false }),
    step('db', 'sqladmin.instances', {
      name: 'projects/acme-shop/instances/db',
      region: 'europe-west1',
      databaseVersion: 'POSTGRES_16',
      ...db,
    }),
    step('firewall', 'compute.firewalls', { project, name: 'web', network: 'main', ...firewall }),
    step('bucket', 'storage.buckets', { project, name: 'acme-shop-files', location: 'eu', ...bucket }),
  ];
  const defaults = { ...cloud.defaults, stack: 'shop' };
  cloud.writeText(
    'playbook.yaml',
    JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow }),
  );
}

async function appliedCloud(): Promise<Cloud> {
  const cloud = await openCloudInside();
  declareShop(cloud, FIRST);
  expect((await cloud.converge()).code).toBe(0);
  return cloud;
}

/** The live values at the places that `shown` has. Null stands for a value that the cloud leaves out. */
function liveAt(shown: Json, live: Json | undefined): Json {
  if (Array.isArray(shown) && Array.isArray(live)) return live.map((item, at) => liveAt(shown[at] ?? item, item));
  if (!isJsonObject(shown) || !isJsonObject(live)) return live ?? null;
  return Object.fromEntries(Object.entries(shown).map(([key, value]) => [key, liveAt(value, live[key])]));
}

test('`actual` is the live value, whatever is declared and whatever others have changed', async () => {
  const cloud = await appliedCloud();
  const paths = { db: INSTANCE, firewall: FIREWALL, bucket: BUCKET };
  const property = fc.property(values, values, async (declared, outside) => {
    // A disk never shrinks.
    const changed = fieldsOf({ ...outside, disk: 100 });
    for (const [address, body] of Object.entries(changed))
      await cloud.outOfBand('PATCH', paths[address as keyof typeof paths], body);
    declareShop(cloud, declared);
    const { plan } = await cloud.plan();
    for (const [address, path] of Object.entries(paths)) {
      const live = objectOf(await cloud.outOfBand('GET', path));
      const { actual, desired, diff } = stepAt(plan, address);
      const { name: _name, '@options': _options, ...fields } = objectOf(actual);
      expect(Object.keys(objectOf(actual))).toEqual(expect.arrayContaining(Object.keys(objectOf(desired))));
      expect(fields).toEqual(liveAt(fields, live));
      for (const [field, sides] of Object.entries(diff)) expect(sides.actual).toEqual(fields[field]);
    }
  });
  await fc.assert(property, { seed: 25, numRuns: 12 });
});

test('a disk that has grown is shown with its live size, and makes no plan stale', async () => {
  const cloud = await appliedCloud();
  declareShop(cloud, { ...FIRST, tier: 'db-custom-1-3840' });
  const reviewed = await cloud.plan();
  await cloud.outOfBand('PATCH', INSTANCE, { settings: { dataDiskSizeGb: 100 } });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'db').actual).toMatchObject({ settings: { dataDiskSizeGb: '100' } });
  expect(stepAt(plan, 'bucket')).toMatchObject({ change: 'none', actual: { location: 'EU' } });
  expect(plan.digest).toBe(reviewed.plan.digest);
});

test("the JSON names each step's kind and dangers", async () => {
  const cloud = await appliedCloud();
  declareShop(cloud, { ...FIRST, backups: false, ranges: ['0.0.0.0/0'] });
  const { plan } = await cloud.plan();
  expect(plan.steps.map(({ kind, dangers }) => [kind, dangers]).sort()).toEqual([
    ['compute.firewalls', ['public-access']],
    ['compute.networks', []],
    ['project', []],
    ['sqladmin.instances', ['protection-off']],
    ['storage.buckets', []],
  ]);
  expect(stepAt(plan, 'firewall').danger_details).toEqual([
    { name: 'public-access', path: 'sourceRanges', text: expect.stringContaining('sourceRanges "0.0.0.0/0"') },
  ]);
});
