import { expect, test } from 'vitest';
import { foldFacts } from '../../src/core/log/fold.ts';
import { Ownership } from '../../src/ownership/identity/resource-index.ts';
import { detectAliases, detectOrphans, detectOrphansScoped } from '../../src/ownership/orphans.ts';
import { googleCatalogue } from '../../src/providers/google/catalogue.ts';
import { fact } from '../core/support/facts.ts';

/** Here `1` is another spelling of `one`. */
const canonicalUrn = (urn: string) => urn.replace(/:1(?=\/|$)/, ':one');
const catalogue = {
  ...googleCatalogue,
  aliases: googleCatalogue.aliases && { ...googleCatalogue.aliases, canonicalUrn },
};
const ownershipOf = (facts: Parameters<typeof foldFacts>[0]) =>
  new Ownership(new Map([['google', catalogue]]), foldFacts(facts));
const gone = { verb: 'delete', outcome: 'deleted' } as const;
const urnsOf = (items: readonly { readonly urn: string }[]): readonly string[] => items.map((item) => item.urn);
const declared = (...names: string[]) => ({ urns: new Set(names.map((name) => fact(name).urn)) });

test('an owned, undeclared resource is an orphan; a deleted or only planned one is not', () => {
  const ownership = ownershipOf([
    fact('z'),
    fact('a'),
    fact('kept'),
    fact('gone'),
    fact('gone', gone),
    fact('plan', { outcome: 'planned' }),
  ]);
  expect(urnsOf(detectOrphans(ownership, declared('kept')))).toEqual([fact('a').urn, fact('z').urn]);
});

test("another stack's resources are never orphans of this one", () => {
  const ownership = ownershipOf([fact('a'), fact('b', { stack: 'test' })]);
  expect(urnsOf(detectOrphans(ownership, declared()))).toHaveLength(2);
  expect(urnsOf(detectOrphansScoped(ownership, 'prod', declared()))).toEqual([fact('a').urn]);
  expect(detectOrphansScoped(ownership, 'none', declared())).toEqual([]);
});

test('a resource declared by its id is not an orphan', () => {
  const ownership = ownershipOf([fact('a', { resource_id: 'projects/1' })]);
  const byId = (id: string) => ({
    urns: urnsOf(ownership.withId({ ...fact('a'), resourceType: fact('a').resource_type }, id)),
  });
  expect(detectOrphans(ownership, byId('projects/1'))).toEqual([]);
  expect(detectOrphans(ownership, byId('projects/2'))).toHaveLength(1);
});

test('two URNs of one resource are aliases; none is an orphan while the other is declared', () => {
  const ownership = ownershipOf([
    fact('new', { resource_id: 'projects/1' }),
    fact('old', { resource_id: 'projects/1' }),
    fact('none'),
    fact('neither'),
  ]);
  expect(detectAliases(ownership).map(urnsOf)).toEqual([[fact('new').urn, fact('old').urn]]);
  expect(urnsOf(detectOrphansScoped(ownership, 'prod', declared('new', 'none', 'neither')))).toEqual([]);
  expect(urnsOf(detectOrphans(ownership, declared('none', 'neither')))).toEqual([fact('new').urn, fact('old').urn]);
});

test('the same id of another type is another resource', () => {
  const ownership = ownershipOf([
    fact('a', { resource_id: '1' }),
    fact('b', { resource_id: '1', resource_type: 'folder' }),
  ]);
  expect(detectAliases(ownership)).toEqual([]);
  expect(urnsOf(detectOrphans(ownership, declared('a')))).toEqual([fact('b').urn]);
});

test('two ways to write one URN are aliases, with and without an id', () => {
  const ownership = ownershipOf([
    fact('1/a'),
    fact('one/a'),
    fact('1', { resource_id: 'projects/1' }),
    fact('one'),
    fact('2/a'),
  ]);
  expect(detectAliases(ownership).map(urnsOf)).toEqual([
    [fact('1').urn, fact('one').urn],
    [fact('1/a').urn, fact('one/a').urn],
  ]);
  expect(urnsOf(detectOrphansScoped(ownership, 'prod', declared('one', 'one/a')))).toEqual([fact('2/a').urn]);
});
