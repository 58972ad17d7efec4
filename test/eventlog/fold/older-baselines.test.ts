import { expect, test } from 'vitest';
import { type Baseline, type ProviderFact, UNRECORDED } from '../../../src/core/log/facts.ts';
import { withUnrecordedFields } from '../../../src/eventlog/fold/older-baselines.ts';
import { factOf } from '../support/facts.ts';

function unrecorded(fields: Partial<ProviderFact>, version: string, earlier?: Baseline) {
  const fact = factOf('a', { provider: 'yandex', memory: { baseline: {} }, ...fields });
  return withUnrecordedFields(fact, version, earlier).memory?.baseline?.[UNRECORDED];
}

test.each([
  ['0.3.0', 'network_balancer', ['health_checks']],
  ['0.5.0', 'serverless_api_gateway', ['domains']],
  ['0.5.0', 'network_balancer', undefined],
  ['0.6.0', 'serverless_api_gateway', undefined],
])('a baseline that %s wrote of a %s never recorded %j', (version, resource_type, fields) => {
  expect(unrecorded({ resource_type }, version)).toEqual(fields);
});

test.each([
  ['0.3.0', ['state', '{}']],
  ['0.5.0', ['state', '{}']],
  ['0.6.0', ['{}']],
  ['0.9.0', ['{}']],
  ['0.10.0', undefined],
])("a baseline that %s wrote of Google's queue never recorded %j", (version, fields) => {
  expect(unrecorded({ provider: 'google', resource_type: 'cloudtasks.queues' }, version)).toEqual(fields);
});

test('other kinds, and facts without a baseline, get no such note', () => {
  expect(unrecorded({ resource_type: 'storage_bucket', provider: 'google' }, '0.3.0')).toBeUndefined();
  expect(unrecorded({ resource_type: 'storage_bucket', memory: {} }, '0.3.0')).toBeUndefined();
});

test("a field stays unrecorded if a later release took its value for somebody's change", () => {
  const open_changes = [
    { path: 'mounts[data].mode', mark: 'rw' },
    { path: 'log_options', mark: null },
  ].map((change) => ({ ...change, after: 0, until: 1 }));
  const earlier = { [UNRECORDED]: ['mounts', 'log_options', 'tmpfs_size'] };
  expect(unrecorded({ memory: { baseline: {}, open_changes } }, '0.7.0', earlier)).toEqual(['mounts']);
});
