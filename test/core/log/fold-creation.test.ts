import { expect, test } from 'vitest';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { foldFacts, wasCreated } from '../../../src/core/log/fold.ts';
import { factOf } from '../../eventlog/support/facts.ts';

const fact = (keys: Partial<ProviderFact>) => factOf('a', { creation_mark: 'uid=1', ...keys });
const created = fact({ origin: 'created' });
const adopted = (keys: Partial<ProviderFact> = {}) =>
  fact({ verb: 'adopt', outcome: 'adopted', origin: 'adopted', ...keys });
const ended = (keys: Partial<ProviderFact> = {}) => factOf('a', { verb: 'delete', outcome: 'absent', ...keys });
const foundByDev = fact({ stack: 'dev', origin: 'found', outcome: 'noop', shared: true });

test.each([
  ['a create', [created], true],
  ['an adoption of it, and later applies', [created, adopted(), adopted(), fact({ origin: 'adopted' })], true],
  ['a handover', [created, ended({ forgotten: true }), adopted({ stack: 'dev' })], true],
  ["another stack's claim", [created, foundByDev], true],
  ['the end of its share', [created, foundByDev, ended({ forgotten: true, shared: true, origin: 'created' })], true],
  ['an adoption alone', [adopted()], false],
  ['an adoption of a namesake', [created, adopted({ creation_mark: 'uid=2' })], false],
  [
    'a second adoption, of a namesake',
    [created, adopted(), adopted({ creation_mark: 'uid=2' }), adopted({ creation_mark: 'uid=2' })],
    false,
  ],
  ['a delete and an adoption', [created, ended(), adopted()], false],
])('after %s, the log shows whether a stack created the resource', (_, facts, expected) => {
  expect([...foldFacts(facts).owned.values()].map(wasCreated)).toEqual([expected]);
});
