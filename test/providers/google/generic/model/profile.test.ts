import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { GENERIC_KINDS, RULE_BOOK } from '../../../../../src/providers/google/actions.ts';
import { type FieldTable, ZERO } from '../../../../../src/providers/google/definition/field-facts.ts';
import { asksForDefault } from '../../../../../src/providers/google/generic/model/defaults.ts';
import { Field } from '../../../../../src/providers/google/generic/model/field.ts';
import { profileOf, resetOf } from '../../../../../src/providers/google/generic/model/profile.ts';
import { fieldOf } from '../../services/support/defaults.ts';

const TABLES = [
  ...RULE_BOOK.refinements.map(({ kind, fields = {} }) => ({ name: kind, fields, kinds: () => [kind] })),
  ...RULE_BOOK.services.map(({ name, fields = {} }) => ({ name, fields, kinds: () => GENERIC_KINDS.kindsOf(name) })),
].filter(({ fields }) => Object.keys(fields).length > 0);

function hasPath(outer: Field, [key, ...rest]: readonly string[], seen = new Set<string>()): boolean {
  if (key === undefined) return true;
  const holder = outer.type === 'list' ? outer.item : outer;
  if (key !== '**') return (holder.type === 'map' || holder.keys.includes(key)) && hasPath(holder.at(key), rest);
  if (holder.type !== 'object' || seen.has(holder.typeName)) return false;
  seen.add(holder.typeName);
  return hasPath(holder, rest) || holder.keys.some((one) => hasPath(holder.at(one), [key, ...rest], seen));
}

test('each path of a table of fields is in the API table', () => {
  const missing = TABLES.flatMap(({ name, fields, kinds }) => {
    const apis = kinds().flatMap((kind) => GENERIC_KINDS.named(kind)?.api ?? []);
    const roots = apis.flatMap((api) => api.versions.flatMap((version) => api.collections(version))).map(Field.of);
    const paths = Object.entries(fields).flatMap(([key, { newer }]) => key.split(' ').concat(newer?.path ?? []));
    return paths.filter((path) => !roots.some((root) => hasPath(root, path.split('.')))).map((path) => [name, path]);
  });
  expect(missing).toEqual([]);
});

test('no table gives one fact of a path twice', () => {
  const facts = TABLES.flatMap(({ name, fields }) =>
    Object.entries(fields).flatMap(([paths, row]) =>
      paths.split(' ').flatMap((path) => Object.keys(row).map((fact) => `${name} ${path} ${fact}`)),
    ),
  );
  expect(facts.filter((fact, at) => facts.indexOf(fact) !== at)).toEqual([]);
});

/** The fields that a table's path names, down to where a type comes again. */
function fieldsAt(outer: Field, path: string, around: readonly string[] = []): Field[] {
  const holder = outer.innermost;
  if (holder.type !== 'object' || around.includes(holder.typeName)) return [];
  return holder.writableKeys.flatMap((key) => {
    const field = holder.at(key);
    if (field.path === path || (path.startsWith('**.') && `.${field.path}`.endsWith(path.slice(2)))) return field;
    const mayHold = path.startsWith('**.') || path.startsWith(`${field.path}.`);
    return mayHold ? fieldsAt(field, path, [...around, holder.typeName]) : [];
  });
}

/** The same field, if no table had a default for this path. */
function withoutWrittenDefault({ collection, path: own }: Field, path: string): Field {
  const without = (table: FieldTable = {}): FieldTable =>
    Object.fromEntries(
      Object.entries(table).map(([paths, facts]) => {
        const { absent, created, ...others } = facts;
        return [paths, paths.split(' ').includes(path) ? others : facts];
      }),
    );
  const { fields, service } = collection.rules;
  const rules = {
    ...collection.rules,
    fields: without(fields),
    service: { ...service, fields: without(service.fields) },
  };
  return own.split('.').reduce((holder, key) => holder.innermost.at(key), new Field({ ...collection, rules }));
}

test('no table has a default that the generated table gives too', () => {
  const meaningOf = (field: Field) => {
    const { absent, created, needsHolder } = profileOf(field);
    const values = [absent, created].map((one) => one && (one.isComputed ? 'computed' : String(one.value ?? 'none')));
    const zeros = values.map((value) => value?.replace(/^(false|0|null)$/, 'none'));
    return JSON.stringify([zeros, needsHolder]);
  };
  const needless = TABLES.flatMap(({ name, fields, kinds }) => {
    const apis = kinds().flatMap((kind) => GENERIC_KINDS.named(kind)?.api ?? []);
    const roots = apis.flatMap((api) => api.collections()).map(Field.of);
    const paths = Object.entries(fields).flatMap(([key, { absent, created = absent }]) =>
      ['string', 'number', 'boolean'].includes(typeof created) || created === ZERO ? key.split(' ') : [],
    );
    return paths.flatMap((path) => {
      const named = roots.flatMap((root) => fieldsAt(root, path));
      const isSame = (field: Field) => meaningOf(field) === meaningOf(withoutWrittenDefault(field, path));
      return named.length > 0 && named.every(isSame) ? `${name} ${path}` : [];
    });
  });
  expect(needless).toEqual([]);
});

const ENTERPRISE = { settings: { edition: 'ENTERPRISE' } };

test.each<[string, string, JsonObject, Json | undefined, Json | undefined]>([
  ['run.services', 'ingress', {}, 'INGRESS_TRAFFIC_ALL', 'INGRESS_TRAFFIC_ALL'],
  [
    'redis.clusters',
    'transitEncryptionMode',
    {},
    'TRANSIT_ENCRYPTION_MODE_DISABLED',
    'TRANSIT_ENCRYPTION_MODE_DISABLED',
  ],
  ['pubsub.subscriptions', 'expirationPolicy', {}, null, { ttl: '2678400s' }],
  ['sqladmin.instances', 'settings.edition', {}, 'ENTERPRISE', undefined],
  ['sqladmin.instances', 'settings.dataCacheConfig.dataCacheEnabled', ENTERPRISE, undefined, false],
  ['sqladmin.instances', 'settings.dataCacheConfig.dataCacheEnabled', {}, undefined, undefined],
])('%s: %s in %j is %j when absent, and %j after a create', (kind, path, resource, absent, created) => {
  const profile = profileOf(fieldOf(kind, path));
  const around = { holder: {}, resource };
  expect([profile.absent?.valueIn(around), profile.created?.valueIn(around)]).toEqual([absent, created]);
});

test("a field has the facts of its kind's row and of its service's", () => {
  const profile = profileOf(fieldOf('redis.clusters', 'maintenanceVersion'));
  expect(profile).toMatchObject({ outputOnly: true, moved: { by: 'maintenance' } });
});

test.each<[string, string, Json | undefined, Json | undefined, Json | undefined]>([
  ['pubsub.subscriptions', 'ackDeadlineSeconds', 10, 10, undefined],
  ['alloydb.clusters', 'automatedBackupPolicy.enabled', false, false, undefined],
  ['storage.buckets', 'softDeletePolicy.retentionDurationSeconds', undefined, '604800', '604800'],
  ['container.clusters.nodePools', 'management.autoRepair', undefined, undefined, true],
  ['pubsub.subscriptions', 'expirationPolicy.ttl', undefined, undefined, '2678400s'],
  ['run.services', 'template.containers.resources.cpuIdle', undefined, undefined, true],
  ['compute.backendServices', 'circuitBreakers.maxRequests', undefined, undefined, undefined],
])('%s: %s is %j when absent, %j in a sent object, and %j without that', (kind, path, ...values) => {
  const { absent, created, withoutHolder } = profileOf(fieldOf(kind, path));
  expect([absent?.value, created?.value, withoutHolder?.value]).toEqual(values);
});

const CDN = { enableCDN: true };
const PASSTHROUGH = { name: 'projects/p/regions/r/backendServices/b', loadBalancingScheme: 'INTERNAL' };
const REGIONAL = { name: 'projects/p/regions/r/instanceGroupManagers/g' };

test.each<[string, string, JsonObject, JsonObject, Json | undefined]>([
  ['compute.instances', 'scheduling.automaticRestart', {}, {}, true],
  ['compute.instances', 'scheduling.automaticRestart', { provisioningModel: 'SPOT' }, {}, false],
  ['compute.instances', 'scheduling.preemptible', { provisioningModel: 'SPOT' }, {}, true],
  ['compute.instances', 'scheduling.onHostMaintenance', { preemptible: true }, {}, 'TERMINATE'],
  [
    'compute.instances',
    'scheduling.onHostMaintenance',
    {},
    { machineType: 'zones/z/machineTypes/e2-small' },
    'MIGRATE',
  ],
  [
    'compute.instances',
    'scheduling.onHostMaintenance',
    {},
    { machineType: 'zones/z/machineTypes/g2-standard-4' },
    undefined,
  ],
  ['compute.backendServices', 'cdnPolicy.maxTtl', {}, CDN, 86400],
  ['compute.backendServices', 'cdnPolicy.maxTtl', { cacheMode: 'FORCE_CACHE_ALL' }, CDN, null],
  ['compute.backendServices', 'cdnPolicy.maxTtl', {}, {}, null],
  ['compute.backendServices', 'cdnPolicy.maxTtl', { clientTtl: 60 }, {}, undefined],
  ['compute.backendServices', 'backends.capacityScaler', {}, PASSTHROUGH, null],
  ['compute.backendServices', 'portName', {}, PASSTHROUGH, null],
  ['compute.backendServices', 'portName', {}, { ...PASSTHROUGH, loadBalancingScheme: 'EXTERNAL' }, 'http'],
  ['compute.backendServices', 'logConfig.sampleRate', { enable: false }, {}, null],
  ['compute.healthChecks', 'httpsHealthCheck.port', {}, {}, 443],
  ['compute.healthChecks', 'httpHealthCheck.port', { portSpecification: 'USE_SERVING_PORT' }, {}, null],
  [
    'compute.instanceGroupManagers',
    'updatePolicy.maxSurge.fixed',
    {},
    { ...REGIONAL, distributionPolicy: { zones: [{}, {}] } },
    2,
  ],
  ['compute.instanceGroupManagers', 'updatePolicy.maxSurge.fixed', {}, REGIONAL, undefined],
  ['compute.instanceGroupManagers', 'updatePolicy.maxUnavailable.fixed', { percent: 10 }, {}, null],
  ['redis.instances', 'replicaCount', { tier: 'STANDARD_HA', readReplicasMode: 'READ_REPLICAS_ENABLED' }, {}, 2],
  ['redis.instances', 'replicaCount', { tier: 'BASIC' }, {}, null],
  ['monitoring.uptimeCheckConfigs', 'httpCheck.port', { useSsl: true }, {}, 443],
])('%s: a create gives %s beside %j, in %j, the value %j', (kind, path, holder, resource, value) => {
  expect(profileOf(fieldOf(kind, path)).created?.valueIn({ holder, resource })).toEqual(value);
});

test.each([
  ['logging.buckets', 'retentionDays', { value: 30, block: 'retentionDays' }],
  ['pubsub.subscriptions', 'expirationPolicy.ttl', { value: '2678400s', block: 'expirationPolicy' }],
  ['gkebackup.backupPlans', 'retentionPolicy.backupRetainDays', undefined],
])('%s: a cleared %s is judged as %j', (kind, path, reset) => {
  expect(resetOf(fieldOf(kind, path))).toEqual(reset);
});

/** The writable fields at any depth, down to where a type comes again. */
function fieldsIn(outer: Field, around: readonly string[] = []): Field[] {
  const holder = outer.innermost;
  if (holder.type !== 'object' || around.includes(holder.typeName)) return [];
  return holder.writableKeys.flatMap((key) => [
    holder.at(key),
    ...fieldsIn(holder.at(key), [...around, holder.typeName]),
  ]);
}

test("no default that a clear may send is beyond its field's limits", () => {
  const apis = RULE_BOOK.refinements.flatMap(({ kind }) => GENERIC_KINDS.named(kind)?.api ?? []);
  const roots = apis.flatMap((api) => api.versions.flatMap((version) => api.collections(version))).map(Field.of);
  const sent = roots
    .flatMap((root) => fieldsIn(root))
    .flatMap((field) => {
      const { created, inherited, neverSent } = profileOf(field);
      const value = created?.value;
      return !value || typeof value === 'object' || inherited || neverSent ? [] : { field, text: String(value) };
    });
  const beyond = sent.filter(({ field, text }) => {
    const { min = -Infinity, max = Infinity, values = [text] } = profileOf(field).limits;
    const number = Number.parseFloat(text);
    return (
      (number !== 0 && (number < min || number > max)) ||
      !values.some((one) => one.toLowerCase() === text.toLowerCase())
    );
  });
  expect(sent.length).toBeGreaterThan(100);
  expect(beyond.map(({ field, text }) => `${field.collection.kind} ${field.path} ${text}`)).toEqual([]);
});

test.each([
  ['aiplatform.featurestores.entityTypes', 'offlineStorageTtlDays'],
  ['bigquery.datasets.routines', 'externalRuntimeOptions.containerRequestConcurrency'],
  [
    'bigtableadmin.instances.clusters',
    'clusterConfig.clusterAutoscalingConfig.autoscalingTargets.storageUtilizationGibPerNode',
  ],
  ['cloudscheduler.jobs', 'attemptDeadline'],
  ['dataplex.dataScans', 'dataQualitySpec.rules.threshold'],
  ['dataproc.clusters', 'config.securityConfig.kerberosConfig.tgtLifetimeHours'],
  ['datastream.streams', 'sourceConfig.mysqlSourceConfig.maxConcurrentCdcTasks'],
  ['monitoring.dashboards', 'gridLayout.columns'],
  ['run.services', 'template.maxInstanceRequestConcurrency'],
  ['websecurityscanner.scanConfigs', 'maxQps'],
])('in %s, only a zero asks for the default of %s', (kind, path) => {
  expect([0, 1].map((value) => asksForDefault(value, fieldOf(kind, path)))).toEqual([true, false]);
});
