// The sizes of pools and groups, on both clouds.
import { expect, test } from 'vitest';
import type { PriceSubject } from '../../../src/core/prices/subjects.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';
import { liveSubject, priceOf, ZONE } from '../../support/scenes/prices.ts';

/** A group with these sizes, and the resources that its price needs. `live` is null if it was not read. */
type Scene = (least: number, live: number | null, isLarge?: boolean) => readonly [PriceSubject, ...PriceSubject[]];

const google = (kind: string, name: string, fields: JsonObject) => liveSubject('google', kind, name, fields);
const typeOf = (isLarge = false) => (isLarge ? 'n2-standard-32' : 'n2-standard-4');
const CLUSTER = 'projects/acme-logs/locations/us-central1-a/clusters/apps';
const GROUP = `${ZONE}/instanceGroupManagers/web`;
const template = (isLarge: boolean) => `projects/acme-logs/global/instanceTemplates/${typeOf(isLarge)}`;
const disks = [{ initializeParams: { diskSizeGb: 10 } }];

const SCENES: Readonly<Record<string, Scene>> = {
  'a pool of GKE': (minNodeCount, live, isLarge) => [
    google('container.clusters.nodePools', `${CLUSTER}/nodePools/work`, {
      autoscaling: { enabled: true, minNodeCount },
      config: { machineType: typeOf(isLarge) },
      ...(live !== null && { status: 'RUNNING' }),
    }),
    google('container.clusters', CLUSTER, { nodePools: [{ name: 'work' }], currentNodeCount: live }),
  ],
  'a managed group': (minNumReplicas, live, isLarge = false) => [
    google('compute.instanceGroupManagers', GROUP, {
      instanceTemplate: template(isLarge),
      targetSize: live ?? 5,
      ...(live !== null && { status: { isStable: true } }),
    }),
    google('compute.autoscalers', `${ZONE}/autoscalers/web`, { target: GROUP, autoscalingPolicy: { minNumReplicas } }),
    ...[false, true].map((large) =>
      google('compute.instanceTemplates', template(large), { properties: { machineType: typeOf(large), disks } }),
    ),
  ],
  'a node group of Yandex': (min, live_size, isLarge) => [
    liveSubject('yandex', 'kubernetes_node_group', 'b1gshop/nodes', {
      auto_scale: { min },
      live_size,
      cores: isLarge ? 32 : 4,
      memory_gib: 32,
    }),
  ],
};

function changed(change: 'update' | 'delete', before: PriceSubject, after?: PriceSubject): PriceSubject {
  return {
    ...before,
    change,
    sides: (catalogue) => ({ before: before.sides(catalogue).after, after: after?.sides(catalogue).after ?? null }),
  };
}

const onBothSides = (one: PriceSubject) => ({ ...changed('update', one, one), change: null });

test.each(Object.entries(SCENES))('%s that may scale to 0 is never free', async (_, scene) => {
  for (const live of [null, 0])
    expect(await priceOf(...scene(0, live))).toMatchObject({
      monthly: null,
      unpriced: [expect.stringMatching(/varies/)],
    });
  const [small, ...others] = scene(0, 8);
  const resized = (isLarge: boolean) =>
    priceOf(changed('update', small, scene(0, 8, isLarge)[0]), ...others.map(onBothSides));
  expect(await resized(true)).toMatchObject({ monthly: null, hasUnpricedChange: true });
  expect(await resized(false)).toMatchObject({ hasUnpricedChange: false });
});

test.each(Object.entries(SCENES))('%s counts its live size as an orphan and in a delete', async (_, scene) => {
  const one = (await priceOf(...scene(1, null)))?.monthly ?? 0;
  expect(one).toBeGreaterThan(100);
  for (const least of [0, 2]) {
    const [group, ...others] = scene(least, 8);
    const eight = expect.closeTo(8 * one, 0);
    expect(await priceOf(group, ...others)).toMatchObject({
      monthly: eight,
      assumes: expect.arrayContaining(['its present size of 8']),
    });
    expect(await priceOf(changed('delete', group), ...others.map(onBothSides))).toMatchObject({
      monthly_before: eight,
    });
  }
  const [group, ...others] = scene(2, 8);
  expect(await priceOf(changed('update', group, group), ...others.map(onBothSides))).toMatchObject({
    monthly: expect.closeTo(2 * one, 0),
  });
});

test('a live pool that began empty, and an empty group with an unread autoscaler, are not priced', async () => {
  const pool = google('container.clusters.nodePools', `${CLUSTER}/nodePools/work`, { status: 'RUNNING' });
  expect(await priceOf(pool)).toMatchObject({ monthly: null });
  const group = google('compute.instanceGroupManagers', GROUP, {
    instanceTemplate: template(false),
    status: { autoscaler: 'web' },
  });
  const ofGroup = google('compute.instanceTemplates', template(false), {
    properties: { machineType: typeOf(), disks },
  });
  expect(await priceOf(group, ofGroup)).toMatchObject({ monthly: null });
});

test('a service of Cloud Run without minimum instances has no price', async () => {
  expect(await priceOf(google('run.services', 'projects/p/locations/us-central1/services/api', {}))).toBeUndefined();
});
