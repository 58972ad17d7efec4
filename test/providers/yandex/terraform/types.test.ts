import { expect, test } from 'vitest';
import { ALL_KINDS, kindOf } from '../../../../src/providers/yandex/actions.ts';
import { ARGUMENTS, KINDS, TYPES } from '../../../../src/providers/yandex/terraform/types.ts';

test('each kind has a file of its name in terraform/kinds, and nothing else has', () => {
  expect(KINDS.map(({ kind }) => kind).sort()).toEqual(ALL_KINDS.map(({ kind }) => kind).sort());
});

test("each kind's type is one of Terraform's provider", () => {
  expect(KINDS.map(({ type }) => type).filter((type) => !ARGUMENTS.has(type))).toEqual([]);
});

test('no type belongs to two kinds', () => {
  const taken = KINDS.flatMap(({ kind, type, otherTypes = {} }) =>
    [type, ...Object.keys(otherTypes)].filter((one) => TYPES.get(one)?.kind !== kind),
  );
  expect(taken).toEqual([]);
});

test("each imported type of a child names one of the child's parents, and no other type names a parent", () => {
  const wrong = [...TYPES.values()].filter(({ kind, parent, isLeftOut }) => {
    const { child } = kindOf(kind);
    if (child === undefined || isLeftOut) return parent !== undefined;
    return parent === undefined || ![...child.parents, child.cloudField].includes(parent[0]);
  });
  expect(wrong.map(({ type }) => type)).toEqual([]);
});

test("each target of a grant has its types in terraform/kinds/grant.ts, unless Terraform's provider has none", () => {
  const fields = [...TYPES.values()].flatMap(({ kind, parent }) => (kind === 'grant' ? parent?.[0] : []));
  expect(kindOf('grant').child?.parents.filter((field) => !fields.includes(field))).toEqual(['log_group_id']);
});
