import { expect, it } from 'vitest';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';

const collectionsOf = (kind: string) => GENERIC_KINDS.named(kind)?.api.collections() ?? [];

it('names only kinds, lists, fields and options that the API tables have', () => {
  const wrong = GENERIC_KINDS.refinements.flatMap(({ kind, deletion: { refused } }) => {
    if (refused === undefined) return [];
    const { contents = [], users, listsUsers, option } = refused;
    const own = collectionsOf(kind).filter((one) => one.delete !== undefined && `${one.service}.${one.kind}` === kind);
    const lists = [
      ...(users?.kinds ?? []),
      ...contents.map((one) => (typeof one === 'string' ? `${kind}.${one}` : one.kind)),
    ];
    const hasField = (field: string) => own.some(({ api, type = '' }) => field in (api.types[type] ?? {}));
    return [
      ...(own.length === 0 ? [kind] : []),
      ...lists.filter((inner) => !collectionsOf(inner).some(({ list }) => list !== undefined)),
      ...(option === undefined || own.some((one) => one.delete?.options?.[option]) ? [] : [`${kind} ${option}`]),
      ...(listsUsers === undefined || hasField(listsUsers.field) ? [] : [`${kind} ${listsUsers.field}`]),
    ];
  });
  expect(wrong).toEqual([]);
});
