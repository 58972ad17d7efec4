import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { applied, merging } from '../support/merging.ts';
import { withOnly } from './support/verdicts.ts';

it.each([
  ['redis.instances', 'redisVersion', 'REDIS_6_X', 'REDIS_7_0', ':upgrade'],
  ['cloudscheduler.jobs', 'state', 'ENABLED', 'PAUSED', ':pause'],
  ['cloudscheduler.jobs', 'state', 'PAUSED', 'ENABLED', ':resume'],
])('%s changes %s from %s to %s by %s', async (kind, key, live, declared, suffix) => {
  const { sent } = await merging(kind, { [key]: declared }, { [key]: live });
  expect(sent.map(({ path }) => path.slice(-suffix.length))).toEqual([suffix]);
});

it.each([
  ['redis.instances', 'reservedIpRange', 'services', '10.0.0.0/29'],
  ['cloudfunctions.functions', 'buildConfig.source.storageSource.object', 'hook-1.zip', 'hook/source.zip'],
])("%s compares %s with the last applied value, not with Google's", async (kind, path, sent, answered) => {
  const edit = (value: string) =>
    merging(kind, withOnly(path, value), withOnly(path, answered), applied(withOnly(path, sent)));
  expect((await edit(sent)).changes).toEqual({});
  expect((await edit('other')).changes).toEqual({ [path]: [sent, 'other'] });
});

it.each<[string, JsonObject]>([
  ['sqladmin.instances', { state: 'SUSPENDED' }],
  ['cloudscheduler.jobs', { state: 'DISABLED' }],
  ['eventarc.triggers', { conditions: { 'transport.pubsub.topic': { code: 'NOT_FOUND' } } }],
  ['monitoring.alertPolicies', { validity: { code: 3, message: 'No such metric' } }],
])('%s warns of %j', async (kind, live) => {
  expect((await merging(kind, {}, live)).codes).toEqual(['FAILED_STATE']);
});

it.each<[string, JsonObject, JsonObject]>([
  ['sqladmin.instances', { settings: { tier: 'db-f1-micro', edition: 'ENTERPRISE' } }, {}],
  ['sqladmin.instances', { settings: { ipConfiguration: { ipv4Enabled: false } } }, {}],
  ['file.instances', { fileShares: [{ name: 'a', capacityGb: '1024' }] }, { fileShares: [{ name: 'a' }] }],
  ['bigtableadmin.instances.tables', { columnFamilies: { a: { gcRule: { maxNumVersions: 1 } } } }, {}],
])('%s keeps %j from --prune', async (kind, live, declared) => {
  const { leaves, dropped } = await merging(kind, declared, live, applied(live, { prunes: true }));
  expect(leaves).toEqual([]);
  expect(dropped).not.toEqual([]);
});
