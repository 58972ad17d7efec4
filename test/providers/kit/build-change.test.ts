import { expect, test } from 'vitest';
import type { ChangeContext, Declaration } from '../../../src/core/steps/action-spec.ts';
import { changeOfFields, diffToWrite } from '../../../src/providers/kit/build-change.ts';

const fields = { name: 'mutable', parent: 'movable', kind: 'fixed', size: 'growOnly', zone: 'fixed' };
const declaration = { fields, changedByHand: ['zone'] } as unknown as Declaration;

function changeTo(value: number, names: readonly string[]) {
  const all = (same: number) => Object.fromEntries(names.map((name) => [name, same]));
  return changeOfFields({ declaration, desired: all(value) }, all(2));
}

test.each([
  [[], 'none', []],
  [['name'], 'update', []],
  [['name', 'parent'], 'move', []],
  [['kind'], 'update', ['kind']],
  [['kind', 'parent', 'unheard_of'], 'move', ['kind', 'unheard_of']],
] as const)("a diff of %j asks for %s, %j can't be changed in place", (names, kind, fixed) => {
  const change = changeTo(1, names);
  expect(change).toMatchObject({ kind, fixed });
  expect(change.refusals.length > 0).toBe(fixed.length > 0);
});

test('a growing field may only rise', () => {
  expect(changeTo(3, ['size'])).toMatchObject({ fixed: [], before: { size: 2 }, after: { size: 3 } });
  expect(changeTo(1, ['size']).fixed).toEqual(['size']);
});

test('a field that can be changed by hand is refused, and calls for no replacement', () => {
  expect(changeTo(1, ['zone'])).toMatchObject({ fixed: [], refusals: [{ code: 'UNSUPPORTED' }] });
});

test("a write takes its read's diff, without a late value that turns out to be the live one", () => {
  const writeOf = (parentAtRead: string, parent: string) => {
    const change = changeOfFields(
      { declaration, desired: { name: 'new', parent: parentAtRead } },
      { name: 'old', parent: 'a' },
    );
    const context = { declaration, desired: { name: 'new', parent }, observation: { change } };
    return { read: change.diff, written: diffToWrite(context as unknown as ChangeContext) };
  };
  const known = writeOf('b', 'b');
  expect(known.written).toBe(known.read);
  expect(Object.keys(writeOf('(known after apply)', 'a').written)).toEqual(['name']);
  expect(writeOf('(known after apply)', 'b').written).toEqual(known.read);
});
