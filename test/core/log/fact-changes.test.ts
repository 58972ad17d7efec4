import { expect, test } from 'vitest';
import { FactChanges } from '../../../src/core/log/fact-changes.ts';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { fact } from '../support/facts.ts';

/** The fields that the newest fact has changed. Null if no fact comes before it. */
function newestChange(...newestFirst: ProviderFact[]) {
  const changes = new FactChanges();
  const found = newestFirst.map((one) => changes.addOlder(one));
  return found.find((change) => change?.successor === newestFirst[0])?.fields() ?? null;
}

const OLD = fact('a', { desired: { size: 1, tier: 'gold', same: true }, execution_id: 1 });
const NEW = fact('a', { desired: { size: 2, team: 'web', same: true }, execution_id: 3 });
const CHANGED = [
  { path: 'size', before: 1, after: 2 },
  { path: 'team', after: 'web' },
  { path: 'tier', before: 'gold' },
];

test('a fact has the fields that it changed, added and dropped', () => {
  expect(newestChange(NEW, OLD)).toEqual(CHANGED);
});

test("a renamed resource is compared with its former self, and none with another stack's fact", () => {
  expect(newestChange({ ...NEW, urn: fact('b').urn, renamed_from: OLD.urn }, OLD)).toEqual(CHANGED);
  expect(newestChange(NEW, { ...OLD, stack: 'dev' })).toBeNull();
});

test('a replacement is compared with the resource that it replaces, and a later create with nothing', () => {
  const deletedBy = (execution_id: number) => fact('a', { verb: 'delete', outcome: 'deleted', execution_id });
  expect(newestChange(NEW, deletedBy(3), OLD)).toEqual(CHANGED);
  expect(newestChange(NEW, deletedBy(2), OLD)).toBeNull();
});
