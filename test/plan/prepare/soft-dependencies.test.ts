import { expect, test } from 'vitest';
import { firmDependencies, withSoftDependencies } from '../../../src/plan/prepare/soft-dependencies.ts';
import { memoryCatalogue } from '../../support/in-memory/catalogue.ts';

function item(
  address: string,
  softDependsOn: readonly string[],
  order: { dependsOn?: string[]; after?: string[] } = {},
) {
  const declaration = memoryCatalogue.declarationOf('box', address, {}) ?? expect.unreachable();
  return { declaration: { ...declaration, softDependsOn }, dependsOn: [], after: [], ...order };
}

const orderOf = (...items: ReturnType<typeof item>[]) => withSoftDependencies(items).map(({ dependsOn }) => dependsOn);

test('a soft dependency orders its step, but only one that the step lacked is not firm', () => {
  const items = withSoftDependencies([item('a', ['b', 'c'], { dependsOn: ['c'] }), item('b', []), item('c', [])]);
  expect(items[0]?.dependsOn).toEqual(['b', 'c']);
  expect(items.map(firmDependencies)).toEqual([['c'], [], []]);
});

test('one on a step outside the run is dropped', () => {
  expect(orderOf(item('a', ['elsewhere']))).toEqual([[]]);
});

test('one that would close a cycle is dropped', () => {
  expect(orderOf(item('a', ['b']), item('b', [], { dependsOn: ['a'] }))).toEqual([[], ['a']]);
  expect(orderOf(item('a', ['b']), item('b', [], { after: ['a'] }))).toEqual([[], []]);
  expect(orderOf(item('a', ['b']), item('b', ['a']))).toEqual([['b'], []]);
});
