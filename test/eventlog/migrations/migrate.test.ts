import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Baseline, type ProviderFact, UNRECORDED } from '../../../src/core/log/facts.ts';
import { foldFacts } from '../../../src/core/log/fold.ts';
import { migrateFact } from '../../../src/eventlog/migrations/migrate.ts';
import { context, factOf, factRow, intentRow } from '../support/facts.ts';
import { openLog, temporaryFolder } from '../support/log.ts';

function unrecorded(fields: Partial<ProviderFact>, version: string, earlier: Baseline = {}) {
  const fact = factOf('a', { provider: 'yandex', memory: { baseline: {} }, ...fields });
  const before = foldFacts([{ ...fact, memory: { baseline: earlier } }]).owned.get(fact.urn);
  return migrateFact(fact, version, before).memory?.baseline?.[UNRECORDED];
}

test.each([
  ['0.3.0', 'network_balancer', ['allow_zonal_shift', 'health_checks']],
  ['0.5.0', 'serverless_api_gateway', ['domains']],
  ['0.5.0', 'network_balancer', ['allow_zonal_shift']],
  ['0.19.0', 'network_balancer', undefined],
  ['0.0.0-source', 'network_balancer', undefined],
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

const baselineOf = (fields: Partial<ProviderFact>, baseline: Baseline, release?: string) =>
  migrateFact(factOf('a', { ...fields, memory: { baseline } }), release).memory?.baseline;
const DISK = { provider: 'yandex', resource_type: 'disk' };

test.each(['0.9.0', '0.18.0', undefined])('the list of recorded fields of %s becomes that of the others', (release) => {
  const recorded = ['snapshot_id', 'block_size_kib'];
  expect(baselineOf(DISK, { size: 1, '@recorded': recorded }, release)).toEqual({
    size: 1,
    [UNRECORDED]: ['placement_policy'],
  });
  expect(baselineOf(DISK, { size: 1, '@recorded': [...recorded, 'placement_policy'] }, release)).toEqual({ size: 1 });
});

const MARKS = { 'pushConfig.noWrapper': '{}', '@keys.ssh': ['#0123abcd'] };

test('packed marks are unpacked, also beside recorded fields', () => {
  expect(baselineOf({}, { size: 1, '@recorded': [MARKS] }, '0.18.0')).toEqual({ size: 1, ...MARKS });
  expect(baselineOf(DISK, { '@recorded': ['snapshot_id', 'block_size_kib', MARKS] }, '0.10.0')).toEqual({
    ...MARKS,
    [UNRECORDED]: ['placement_policy'],
  });
});

test.each(['0.3.0', '0.18.0'])('a fact of %s loses a learned pair that cuts a string in two', (release) => {
  const [cut, quoted] = ['"a" "b"', '"a b"'].map((answered) => ({ path: 'rrdatas', sent: 'a b', answered }));
  const fact = factOf('a', { memory: { spellings: [cut, quoted].filter((one) => one !== undefined) } });
  expect(migrateFact(fact, release).memory?.spellings).toEqual([quoted]);
});

test('a fact that needs no migration is not copied', () => {
  const fact = factOf('a', { memory: { baseline: { size: 1 } } });
  for (const release of ['0.18.0', '0.19.0']) expect(migrateFact(fact, release)).toBe(fact);
});

test("a file's facts and intents are migrated in the fold, and shown and kept as they were written", async () => {
  const path = join(await temporaryFolder(), 'log');
  const log = openLog(path);
  const stored = { memory: { baseline: { '@recorded': [MARKS] } } };
  await log.append(context({ infra: '0.18.0' }), [
    factRow('scanned', { ...stored, origin: 'created' }),
    factRow('parsed', stored),
    intentRow('open', { provider_fact: factOf('open', stored) }),
  ]);
  const bytes = readFileSync(path, 'utf8');
  const { model, openIntents } = await log.read('cloud');
  const read = [...model.owned.values(), ...openIntents.map(({ intent }) => intent.provider_fact)];
  expect(read.map(({ memory }) => memory?.baseline)).toEqual([MARKS, MARKS, MARKS]);
  const shown = (await log.newest(3))?.map(({ json }) => json);
  expect(shown).toEqual(
    bytes
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line)),
  );
  expect(readFileSync(path, 'utf8')).toBe(bytes);
});
