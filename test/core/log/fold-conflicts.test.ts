import { expect, test } from 'vitest';
import { conflictsAfter } from '../support/conflicts.ts';
import { fact } from '../support/facts.ts';

const gone = { verb: 'delete', outcome: 'deleted' } as const;
const urnsOf = (items: readonly { readonly urn: string }[]): readonly string[] => items.map((item) => item.urn);

const forgotten = { verb: 'delete', outcome: 'absent', forgotten: true } as const;

test.each<[string, Parameters<typeof conflictsAfter>[0], readonly string[]]>([
  ['two stacks that ensure one resource', [fact('a'), fact('a', { stack: 'test' })], ['prod', 'test']],
  ['two stacks, in turn', [fact('a'), fact('a', { stack: 'test' }), fact('a')], ['prod', 'test']],
  ['one stack', [fact('a'), fact('a')], []],
  ['a planned second', [fact('a'), fact('a', { stack: 'test', outcome: 'planned' })], []],
  ['a transfer', [fact('a'), fact('a', gone), fact('a', { stack: 'test', verb: 'adopt', outcome: 'adopted' })], []],
  [
    'a take-over',
    [fact('a'), fact('a', forgotten), fact('a', { stack: 'test', verb: 'adopt', outcome: 'adopted' })],
    [],
  ],
  [
    'a third that forgets',
    [fact('a'), fact('a', { ...forgotten, stack: 'other' }), fact('a', { stack: 'test' })],
    ['prod', 'test'],
  ],
  [
    'a conflict that was resolved later is still reported',
    [fact('a'), fact('a', { stack: 'test' }), fact('a', gone)],
    ['prod', 'test'],
  ],
])('%s', (_, facts, stacks) => {
  expect(conflictsAfter(facts)).toEqual(stacks.length === 0 ? [] : [{ urn: fact('a').urn, stacks }]);
});

test('conflicts are sorted by URN', () => {
  const both = (name: string) => [fact(name), fact(name, { stack: 'test' })];
  expect(urnsOf(conflictsAfter([...both('b'), ...both('a')]))).toEqual([fact('a').urn, fact('b').urn]);
});
