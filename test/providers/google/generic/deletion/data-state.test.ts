import { expect, it } from 'vitest';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { googleCatalogue } from '../../../../../src/providers/google/catalogue.ts';
import { Field } from '../../../../../src/providers/google/generic/model/field.ts';

const collectionsOf = (kind: string) => GENERIC_KINDS.named(kind)?.api.collections() ?? [];
const KINDS = GENERIC_KINDS.refinements.flatMap(({ kind, deletion }) => (deletion.holdsData ? kind : []));
const GUARDS = GENERIC_KINDS.refinements.flatMap(({ kind, deletion: { guard } }) =>
  guard ? [[kind, guard] as const] : [],
);

it('names only kinds that Google can delete', () => {
  expect(KINDS.filter((kind) => !collectionsOf(kind).some((one) => one.delete))).toEqual([]);
});

it.each(GUARDS)('%s has the field %s', (kind, path) => {
  const api = GENERIC_KINDS.named(kind)?.api;
  const schemas = api?.versions.flatMap((version) => api.collections(version)).map((one) => new Field(one)) ?? [];
  const types = schemas.map((schema) => path.split('.').reduce((field, key) => field.at(key), schema).type);
  expect(types.join()).toMatch(/boolean|enum/);
});

it.each([
  ['DELETE_PROTECTION_ENABLED', 'deleteProtectionState'],
  ['DELETE_PROTECTION_DISABLED', null],
])("reads Firestore's %s", (deleteProtectionState, guard) => {
  expect(googleCatalogue.deletion.dataStateOf('firestore.databases', { deleteProtectionState }).deletionGuard).toBe(
    guard,
  );
});
