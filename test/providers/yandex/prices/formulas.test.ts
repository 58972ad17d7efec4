import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { ALL_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { BILLING } from '../../../../src/providers/yandex/prices/formulas.ts';
import { findOtherKind } from '../../../../src/providers/yandex/yc/undeclarable-kinds.ts';
import { liveSubject, priceOf } from '../../../support/scenes/prices.ts';

const live = (kind: string, fields: JsonObject, folder = 'b1gshop') => ({
  ...liveSubject('yandex', kind, `${folder}/${kind}`, fields),
  id: kind,
});
const MACHINE = { platform_id: 'standard-v3', cores: 2, memory_gib: 4, boot_disk_id: 'disk', nat: true };
const BOOT_DISK = { ...live('disk', { size_gib: 10 }), change: null, isPart: true };
const CLUSTER = { resource_preset_id: 's2.small', disk_size_gib: 10, hosts: [{}, {}] };

test('each kind with a step says how it is billed', () => {
  const listed = Object.keys(BILLING).filter((kind) => findOtherKind(kind) === null);
  expect(listed.sort()).toEqual(ALL_KINDS.map(({ kind }) => kind).sort());
});

test.each<[string, JsonObject, number]>([
  ['instance', { ...MACHINE, preemptible: true }, 2 * 0.34 + 4 * 0.083 + 0.26352 + 0.048],
  ['instance', { ...MACHINE, status: 'STOPPED' }, 0.048],
  ['snapshot', { storage_size: 20 * 2 ** 30 }, 20 * 0.0051],
  ['postgresql_cluster', CLUSTER, 2 * (4 * 2.08 + 16 * 0.5649 + 0.218)],
  ['postgresql_cluster', { ...CLUSTER, status: 'STOPPED' }, 2 * 0.218],
  ['network_balancer', { type: 'external', listeners: [{}], target_groups: [] }, 0.6039],
])('%s %j', async (kind, fields, hourly) => {
  expect(await priceOf(live(kind, fields), BOOT_DISK)).toMatchObject({
    monthly: expect.closeTo(720 * hourly, 1),
    unpriced: [],
  });
});

test("a stopped machine's reserved address is idle", async () => {
  const address = live('address', { zone_id: 'ru-central1-a', used: true });
  const user = (status: string) => live('instance', { address_id: 'address', status });
  expect((await priceOf(address, user('RUNNING')))?.monthly).toBe(189.73);
  expect((await priceOf(address, user('STOPPED')))?.monthly).toBe(434.81);
});

test("a balancer's address counts once, with two listeners or with a price of its own", async () => {
  const listeners = [{ address: 'address' }, { address: 'address' }];
  const balancer = live('network_balancer', { type: 'external', listeners, target_groups: [{}] });
  const alone = Number((await priceOf(balancer))?.monthly);
  const besideAddress = Number((await priceOf(balancer, live('address', { zone_id: 'ru-central1-a' })))?.monthly);
  expect(alone - besideAddress).toBeCloseTo(189.73, 1);
});

test('Kazakhstan is not priced', async () => {
  const disk = live('disk', { zone_id: 'kz1-a', size_gib: 10 });
  expect(await priceOf(disk)).toMatchObject({ monthly: null });
  expect(await priceOf(live('postgresql_cluster', { ...CLUSTER, hosts: [{ zone_id: 'kz1-a' }] }))).toMatchObject({
    monthly: null,
  });
  expect(await priceOf(live('gateway', {}), disk)).toMatchObject({ monthly: null });
});

test("a resource without a zone is in its own folder's region", async () => {
  const [russian, kazakh] = [
    live('subnet', { zone_id: 'ru-central1-a' }),
    live('subnet', { zone_id: 'kz1-a' }, 'ao7shop'),
  ];
  expect(await priceOf(live('gateway', {}, 'ao7shop'))).toMatchObject({ monthly: null });
  expect(await priceOf(live('image', { storage_size: 2 ** 30 }, 'ao7shop'), russian)).toMatchObject({ monthly: null });
  expect(await priceOf(live('gateway', {}), kazakh)).toMatchObject({ monthly: 284.6 });
});
