// The baselines of earlier releases lack some inputs.
import { expect, test } from 'vitest';
import {
  baselineOf,
  changesSince,
  omissionsOf,
  undoOfChanges,
  unrecordedValues,
  withoutAccepting,
} from '../../../../src/core/changes/baseline.ts';
import type { Declaration } from '../../../../src/core/steps/action-spec.ts';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { migrateFact } from '../../../../src/eventlog/migrations/migrate.ts';
import { kindOf } from '../../../../src/providers/yandex/actions.ts';
import { yandexCatalogue } from '../../../../src/providers/yandex/catalogue.ts';
import { liveOf } from '../../../../src/providers/yandex/define-kind.ts';
import { compare, undeclaredOf } from '../../../../src/providers/yandex/read/compare.ts';
import { factOf } from '../../../eventlog/support/facts.ts';

const kind = 'postgresql_cluster';
const judge = { catalogue: yandexCatalogue, resourceType: kind };
const FIELDS = { serverless_access: false, datalens_access: false, websql_access: true, backup_window_start: '22:00' };
const RELEASED = storedBaseline(kind, { serverless_access: false });

/** As a release wrote it that did not watch the late fields, and as the log reads it. */
function storedBaseline(resource_type: string, baseline: JsonObject = {}) {
  const fact = factOf('a', { provider: 'yandex', resource_type, memory: { baseline } });
  return migrateFact(fact, '0.7.0').memory?.baseline ?? {};
}

const cluster = (fields: JsonObject = {}) => undeclaredOf({ kind, fields: { ...FIELDS, ...fields }, labels: {} })({});
const pathsOf = (found: readonly { path: string }[]) => found.map(({ path }) => path);

test('a released baseline raises no alarm for them, and names them as not checked', () => {
  expect(pathsOf(changesSince(RELEASED, cluster({ serverless_access: true }), judge))).toEqual(['serverless_access']);
  expect(pathsOf(omissionsOf(RELEASED, cluster()))).toEqual([
    'websql_access',
    'backup_window_start',
    'datalens_access',
  ]);
  expect(unrecordedValues(RELEASED, cluster(), judge).map(({ danger }) => danger !== null)).toEqual([
    true,
    false,
    false,
  ]);
});

test('an empty one is not checked either, because somebody may have cleared it, unless the step declares it', () => {
  const subnet = undeclaredOf({ kind: 'subnet', fields: { dhcp_options: {} }, labels: {} });
  expect(omissionsOf(storedBaseline('subnet'), subnet({}))).toEqual([
    { reason: 'unrecorded_fields', path: 'dhcp_options' },
  ]);
  expect(unrecordedValues(storedBaseline('subnet'), subnet({}), { ...judge, resourceType: 'subnet' })).toMatchObject([
    { danger: null },
  ]);
  const closed = { websql_access: false };
  expect(omissionsOf(storedBaseline(kind), undeclaredOf({ kind, fields: closed, labels: {} })(closed))).toEqual([]);
  expect(omissionsOf(baselineOf(subnet({})), subnet({}))).toEqual([]);
});

test('a value that a new fact does not accept stays unchecked, and the others are compared from then on', () => {
  const carried = withoutAccepting(['websql_access'], RELEASED, cluster());
  expect(pathsOf(omissionsOf(carried, cluster()))).toEqual(['websql_access']);
  expect(pathsOf(changesSince(carried, cluster({ datalens_access: true }), judge))).toEqual(['datalens_access']);
});

test('a new baseline has them all, and keeps a change open', () => {
  const [baseline, changed] = [baselineOf(cluster()), cluster({ backup_window_start: '' })];
  expect([changesSince(baseline, cluster(), judge), omissionsOf(baseline, cluster())]).toEqual([[], []]);
  const carried = withoutAccepting(['backup_window_start'], baseline, changed);
  expect(pathsOf(changesSince(carried, changed, judge))).toEqual(['backup_window_start']);
});

test('an unrecorded setting without an input is named only while it has a value', () => {
  const bucket = (lock: JsonObject | null) =>
    undeclaredOf({ kind: 'storage_bucket', fields: {}, labels: {}, watchedSettings: { object_lock: lock } })({});
  const locked = bucket({ status: 'ENABLED' });
  const stored = storedBaseline('storage_bucket');
  expect(omissionsOf(stored, bucket(null))).toEqual([]);
  expect([changesSince(stored, locked, judge), pathsOf(omissionsOf(stored, locked))]).toEqual([
    [],
    ['object_lock.status'],
  ]);
  expect(pathsOf(changesSince(baselineOf(bucket(null)), locked, judge))).toEqual(['object_lock.status']);
});

test.each<[JsonObject, string]>([
  [{ description: 'Shop' }, 'harmless'],
  [{ core_fraction: 50 }, 'unsure'],
  [{ preemptible: true }, 'drift'],
  [{ node_labels: { role: 'db' } }, 'drift'],
])("a node group's first %j is %s", (fields, verdict) => {
  const resourceType = 'kubernetes_node_group';
  const group = (live: JsonObject) => undeclaredOf({ kind: resourceType, fields: live, labels: {} })({});
  const baseline = baselineOf(group(Object.fromEntries(Object.keys(fields).map((key) => [key, '']))));
  expect(changesSince(baseline, group(fields), { ...judge, resourceType })).toMatchObject([{ verdict }]);
});

const ofGroup = { ...judge, resourceType: 'kubernetes_node_group' };
const nodeGroup = (fields: JsonObject) => undeclaredOf({ kind: ofGroup.resourceType, fields, labels: {} })({});

test('a 0 in place of a default is a change, and its undo brings the default back', () => {
  const usual = { max_expansion: 3, max_unavailable: 0 };
  const baseline = baselineOf(nodeGroup({ deploy_policy: usual }));
  const now = nodeGroup({ deploy_policy: { max_expansion: 0, max_unavailable: 1 } });
  const changes = changesSince(baseline, now, ofGroup);
  expect(changes).toMatchObject([{ path: 'deploy_policy.max_expansion', verdict: 'drift' }, { verdict: 'drift' }]);
  expect(undoOfChanges(baseline, now, changes, []).undone).toMatchObject([{ sets: { value: usual } }]);
});

test('an adoption whose fact has no baseline needs no update of the label infra-spec', () => {
  const labels = { 'infra-spec': 'a'.repeat(40) };
  const fields = { name: 'data', size_gib: 30 };
  const live = liveOf('disk', { id: 'fhm1', folder_id: 'b1gshop', name: 'data', labels }, { fields });
  const desired = { ...fields, labels: { 'infra-spec': 'b'.repeat(40) } };
  const declaration = { desired, fields: kindOf('disk').fieldRules, options: { dependencies: {} } };
  const target = { declaration: declaration as unknown as Declaration, desired, interrupted: null };
  const history = { memory: undefined, isOurs: true, prunes: false };
  expect(compare(live, { ...target, recorded: { ...fields, labels }, history }).change.diff).toEqual({});
});
