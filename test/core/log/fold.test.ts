import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type ProviderFact, UNSCOPED } from '../../../src/core/log/facts.ts';
import {
  altersFold,
  baselineAsCreated,
  foldFacts,
  formerPlaybooksOf,
  forStack,
  isMade,
  originOf,
  recordedProtection,
  saysGone,
  stackName,
  stacksOf,
  startFold,
  wasTakenOver,
} from '../../../src/core/log/fold.ts';
import { fact, facts } from '../support/facts.ts';

const gone = { verb: 'delete', outcome: 'deleted' } as const;

test.each<[string, Partial<ProviderFact>, boolean]>([
  ['a changed ensure', {}, true],
  ['a noop', { outcome: 'noop' }, true],
  ['an adoption', { verb: 'adopt', outcome: 'adopted' }, true],
  ['a planned ensure', { outcome: 'planned' }, false],
  ['a planned adoption', { verb: 'adopt', outcome: 'planned' }, false],
  ['an outcome that does not fit its verb', { verb: 'adopt', outcome: 'changed' }, false],
])('%s owns: %s', (_, fields, owns) => {
  expect(foldFacts([fact('a', fields)]).owned.has(fact('a').urn)).toBe(owns);
  expect(foldFacts([fact('a'), fact('a', fields)]).owned.size).toBe(1);
});

test('the last writer wins, with the last desired', () => {
  const model = foldFacts([
    fact('a', { desired: 1 }),
    fact('a', { desired: 2, stack: 'test', execution_id: '9223372036854775807' }),
  ]);
  expect(model.owned.get(fact('a').urn)).toMatchObject({
    lastDesired: 2,
    stack: 'test',
    lastExecutionId: '9223372036854775807',
  });
});

test.each(['deleted', 'absent'] as const)(
  '%s ends ownership and leaves a tombstone, which a new ensure removes',
  (outcome) => {
    const end = fact('a', { verb: 'delete', outcome });
    const after = foldFacts([fact('a'), end]);
    expect([after.owned.size, after.tombstones.get(fact('a').urn)]).toEqual([0, end]);
    const again = foldFacts([fact('a'), end, fact('a')]);
    expect([again.owned.size, again.tombstones.size]).toEqual([1, 0]);
    const unfitting = [
      fact('a', { outcome }),
      fact('a', { verb: 'delete' }),
      fact('b', { verb: 'delete', outcome: 'adopted' }),
    ];
    expect([...foldFacts([fact('a'), ...unfitting]).owned.keys()]).toEqual([end.urn]);
  },
);

test('a planned fact never changes what is owned', async () => {
  await fc.assert(
    fc.property(fc.array(facts()), fc.array(facts()), (before, after) => {
      const planned = before.map((item) => ({ ...item, outcome: 'planned' as const, protect: true }));
      expect(foldFacts([...before, ...planned, ...after])).toEqual(foldFacts([...before, ...after]));
    }),
  );
});

test("the fold depends only on the order of each resource's own facts", async () => {
  await fc.assert(
    fc.property(fc.array(facts().map(({ renamed_from: _, ...item }): ProviderFact => item)), (list) => {
      // Sorting is stable: each resource's facts keep their order.
      expect(foldFacts(list.toSorted((a, b) => a.urn.localeCompare(b.urn)))).toEqual(foldFacts(list));
    }),
  );
});

test('a fact that comes twice in a row counts once', async () => {
  await fc.assert(
    fc.property(facts(), (item) => {
      expect(foldFacts([item, item])).toEqual(foldFacts([item]));
    }),
  );
});

test('a fact that does not alter the fold leaves it as it was', async () => {
  await fc.assert(
    fc.property(fc.array(facts()), facts(), (list, next) => {
      const model = foldFacts(list);
      if (next.outcome === 'planned' || altersFold(model, next)) return;
      const after = foldFacts([...list, next]);
      expect(
        [...after.owned].map(([urn, { stack, resourceId, lastDesired }]) => [urn, stack, resourceId, lastDesired]),
      ).toEqual(
        [...model.owned].map(([urn, { stack, resourceId, lastDesired }]) => [urn, stack, resourceId, lastDesired]),
      );
    }),
  );
});

test('ids, origin and credential stay when a later fact does not name them, and end with the resource', () => {
  const full = fact('a', { resource_id: 'projects/1', origin: 'created', credential: 'admin' });
  const kept = foldFacts([full, fact('a')]).owned.get(full.urn);
  expect(kept).toMatchObject({ resourceId: 'projects/1', origin: 'created', credential: 'admin' });
  expect(kept?.hasOwnRelease).toBeUndefined();
  const anew = foldFacts([full, fact('a', gone), fact('a')]).owned.get(full.urn);
  expect(anew).toMatchObject({ resourceId: null, origin: null, credential: null });
});

test('a resource first recorded as unchanged, without an origin, counts as found', () => {
  const origins = (...facts: readonly ProviderFact[]) => {
    const owned = foldFacts(facts).owned.get(fact('a').urn);
    return owned === undefined ? 'gone' : originOf(owned);
  };
  const seen = fact('a', { outcome: 'noop' });
  expect(origins(seen)).toBe('found');
  expect(origins(seen, seen)).toBe('found');
  expect(origins(fact('a'), seen)).toBe(null);
  expect(origins(fact('a', { verb: 'adopt', outcome: 'adopted' }), seen)).toBe(null);
  expect(origins(seen, fact('a'))).toBe('found');
  expect(origins(seen, fact('a', { verb: 'adopt', outcome: 'adopted' }))).toBe(null);
  expect(origins(fact('a'), fact('a', gone), seen)).toBe('found');
  expect(origins(fact('a', { origin: 'created' }), seen)).toBe('created');
  expect(wasTakenOver({ origin: 'adopted', began: 'said' })).toBe(true);
  const { owned } = foldFacts([{ ...seen, memory: { baseline: { port: 22 } } }]);
  expect([...owned.values()].map(baselineAsCreated)).toEqual([null]);
});

test('the newest protect value wins, also after deletion', () => {
  const urn = fact('a').urn;
  expect(foldFacts([fact('a', { protect: true }), fact('a'), fact('a', gone)]).protection.get(urn)).toBe(true);
  expect(foldFacts([fact('a', { protect: true }), fact('a', { protect: false })]).protection.get(urn)).toBe(false);
});

test('a resource under its new URN is not gone, and is as protected as under the old one', () => {
  const renamed = [
    fact('a', { verb: 'delete', outcome: 'absent', renamed_to: fact('b').urn }),
    fact('b', { renamed_from: fact('a').urn }),
  ];
  expect(foldFacts([fact('a', { protect: true }), ...renamed]).protection.get(fact('b').urn)).toBe(true);
  expect(foldFacts(renamed).protection.has(fact('b').urn)).toBe(false);
  expect(renamed.filter(saysGone)).toEqual([]);
  const shared = renamed.map((item) => (item.verb === 'ensure' ? { ...item, shared: true } : item));
  expect(foldFacts([fact('a', { protect: true }), ...shared]).protection.get(fact('b').urn)).toBe(true);
});

test('a take-over moves a resource from one stack to the other; forgetting what another stack owns ends nothing', () => {
  const forgotten = { verb: 'delete', outcome: 'absent', forgotten: true } as const;
  const moved = foldFacts([
    fact('a'),
    fact('a', forgotten),
    fact('a', { verb: 'adopt', outcome: 'adopted', stack: 'test' }),
  ]);
  expect(moved.owned.get(fact('a').urn)?.stack).toBe('test');
  const kept = foldFacts([fact('a'), fact('a', { ...forgotten, stack: 'test' })]);
  expect(kept.owned.get(fact('a').urn)?.stack).toBe('prod');
  expect(altersFold(kept, fact('a', { ...forgotten, stack: 'test' }))).toBe(false);
  expect(altersFold(kept, fact('a', { ...forgotten, shared: true }))).toBe(true);
  expect(altersFold(foldFacts([fact('a', { offered_to: 'test' })]), fact('a'))).toBe(true);
});

test.each<[string, Partial<ProviderFact>, boolean]>([
  ['the same again', {}, false],
  ['another desired', { desired: { x: 1 } }, true],
  ['another stack', { stack: 'test' }, true],
  ['a resource id that is known', { resource_id: 'projects/1' }, false],
  ['another resource id', { resource_id: 'projects/2' }, true],
  ['protection', { protect: true }, true],
  ['its deletion', gone, true],
])('%s alters the fold: %s', (_, fields, alters) => {
  expect(altersFold(foldFacts([fact('a', { resource_id: 'projects/1' })]), fact('a', fields))).toBe(alters);
});

test('deleting an unowned resource alters nothing', () => {
  expect(altersFold(foldFacts([]), fact('a', gone))).toBe(false);
});

test('narrows the model to one stack, and lists the stacks', () => {
  const model = foldFacts([
    fact('a'),
    fact('b', { stack: UNSCOPED }),
    fact('c', { stack: 'test' }),
    fact('d'),
    fact('d', gone),
  ]);
  expect(stacksOf(model)).toEqual([UNSCOPED, 'prod', 'test']);
  expect([...forStack(model, 'prod').owned.keys()]).toEqual([fact('a').urn]);
  expect([...forStack(model, 'prod').tombstones.keys()]).toEqual([fact('d').urn]);
  expect(forStack(model, 'test').tombstones.size).toBe(0);
});

test('an unfinished fold shows its state so far', () => {
  const fold = startFold();
  fold.add(fact('a'));
  expect(fold.model.owned.size).toBe(1);
  expect(fold.model.owned.has('urn of nothing')).toBe(false);
  expect([stackName(null), stackName('prod')]).toEqual([UNSCOPED, 'prod']);
});

test('a shared resource keeps who made it, who has left it, and its protection until every stack lifts that', () => {
  const { urn } = fact('a');
  const { add, model } = startFold();
  const after = (stack: string, fields: Partial<ProviderFact> = {}) => {
    add(fact('a', { stack, shared: true, origin: 'found', ...fields }));
    const [entry] = forStack(model, 'prod').owned.values();
    return { ...entry, ...entry?.sharing, isMade: entry && isMade(entry), protect: model.protection.get(urn) };
  };
  const leaves = { verb: 'delete', outcome: 'absent', forgotten: true } as const;
  add(fact('a', { origin: 'created', resource_id: 'projects/1' }));
  expect(after('dev')).toMatchObject({ protect: undefined, resourceId: 'projects/1', isMade: true });
  const lifted = after('prod', { protect: false, ephemeral: true });
  expect(lifted).toMatchObject({ protect: undefined, origin: 'created', isEphemeral: undefined });
  expect(recordedProtection(model, urn)).toBe(false);
  expect(after('dev', { protect: false }).protect).toBe(false);
  expect(after('dev').protect).toBe(false);
  expect(after('test').protect).toBeUndefined();
  after('test', leaves);
  expect(after('dev').former).toEqual(['test']);
  after('dev', leaves);
  after('test', { origin: 'created', remade: true });
  expect(after('test', leaves)).toMatchObject({ isMade: false, former: ['dev', 'test'] });
});

test('a claim remembers every other playbook that has recorded it, and so may still declare its resource', () => {
  const from = (playbook: string) => fact('a', { playbook });
  const model = foldFacts([fact('a'), ...['web', 'org', 'app', 'web', 'web'].map(from)]);
  expect(model.owned.get(fact('a').urn)).toMatchObject({ playbook: 'web', formerPlaybooks: ['app', 'org'] });
  expect(altersFold(model, from('org'))).toBe(true);
  const inLaterLog = { playbook: 'web', formerPlaybooks: ['db'] };
  expect(formerPlaybooksOf(inLaterLog, model.owned.get(fact('a').urn))).toEqual(['app', 'db', 'org']);
});
