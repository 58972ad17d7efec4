import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { GENERIC_KINDS, RULE_BOOK } from '../../../../../src/providers/google/actions.ts';
import { Field } from '../../../../../src/providers/google/generic/model/field.ts';
import { profileOf } from '../../../../../src/providers/google/generic/model/profile.ts';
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
