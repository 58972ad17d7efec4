import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { baselineAsCreated, claimsOn, foldFacts, type OwnershipModel, wasCreated } from '../../../src/core/log/fold.ts';
import { combineLogs, combineModels } from '../../../src/eventlog/fold/combine-logs.ts';
import { startMarkedFold } from '../../../src/eventlog/fold/fold-log.ts';
import type { InspectableLog } from '../../../src/eventlog/history.ts';
import { startEhdbServer } from '../../support/ehdb/server.ts';
import { MemoryLog } from '../../support/in-memory/event-log.ts';
import { casesOf } from '../../support/soak.ts';
import { made, openServerLog } from '../support/ehdb.ts';
import { context, DIGEST, factOf, factRow, intentRow } from '../support/facts.ts';
import { facts, plain } from '../support/histories.ts';
import { openLog, temporaryFolder } from '../support/log.ts';

type Recorded = readonly [fact: ProviderFact, recordedAt: string | null];

function folded(rows: readonly Recorded[]) {
  const fold = startMarkedFold();
  for (const [fact, recordedAt] of rows) fold.add(fact, recordedAt);
  return fold;
}

/**
 * A claim can't inherit from a log that it has not seen. So of the other stacks' claims only the stacks are compared, and
 * the history before an adoption has tests of its own.
 */
function byClaimants(model: OwnershipModel) {
  const owned = [...model.owned].map(([urn, entry]) => {
    const { sharing: _sharing, protect: _protect, baselineBeforeAdoption: _baseline, createdAs: _, ...own } = entry;
    return [urn, { ...own, stacks: claimsOn(entry).map(({ stack }) => stack) }];
  });
  const ended = [...model.tombstones].map(
    ([urn, { createdAs: _, creationMark: _mark, ...fact }]) => [urn, fact] as const,
  );
  return { ...plain({ ...model, tombstones: new Map(ended) }), owned: Object.fromEntries(owned) };
}

test('logs without timestamps fold like their concatenation', async () => {
  await fc.assert(
    fc.property(fc.array(fc.array(facts, { maxLength: 6 }), { minLength: 1, maxLength: 3 }), (logs) => {
      const together = byClaimants(combineModels(logs.map((log) => folded(log.map((fact) => [fact, null])))).model);
      const inOne = byClaimants(foldFacts(logs.flat()));
      // Protection inherited through a rename across logs counts as its log's newest, so the order may differ.
      const inherits = logs.flat().some(({ renamed_from }) => renamed_from !== undefined);
      expect({ ...together, ...(inherits ? { newestLast: inOne.newestLast } : {}) }).toEqual(inOne);
    }),
    { numRuns: casesOf(3000) },
  );
});

test('a resource that one log has created and a later one has adopted still counts as created', () => {
  const facts = [
    factOf('a', { origin: 'created' }),
    factOf('a', { verb: 'adopt', outcome: 'adopted', origin: 'adopted' }),
  ];
  const { model } = combineModels(facts.map((fact) => folded([[fact, null]])));
  expect([...model.owned.values()].map(wasCreated)).toEqual([true]);
});

test.each([
  ['an update', { port: 80 }, {}],
  ['a new create', { port: 81 }, { origin: 'created' }],
  ['an adoption', null, { verb: 'adopt', outcome: 'adopted', origin: 'adopted' }],
] as const)('after %s in a later log, the baseline as created is %j', (_, expected, later) => {
  const withPort = (port: number, more: Partial<ProviderFact>) =>
    factOf('a', { memory: { baseline: { port } }, ...more });
  const older = [
    withPort(80, { origin: 'created' }),
    withPort(22, { verb: 'adopt', outcome: 'adopted', origin: 'adopted' }),
  ];
  const { model } = combineModels([older, [withPort(81, later)]].map((log) => folded(log.map((fact) => [fact, null]))));
  expect([...model.owned.values()].map(baselineAsCreated)).toEqual([expected]);
});

test('a rename from a resource with the default protection changes no protection, also across logs', () => {
  const older = [factOf('c', { protect: true }), factOf('b', { default_protection: true })];
  const newer = [factOf('c', { renamed_from: factOf('b').urn })];
  const { model } = combineModels([older, newer].map((log) => folded(log.map((fact) => [fact, null]))));
  expect(model.protection.get(factOf('c').urn)).toBe(true);
});

const EARLY = '2026-01-01T00:00:00Z';
const LATE = '2026-02-01T00:00:00+00:00';
const gone = factOf('a', { verb: 'delete', outcome: 'deleted' });
const owner = (stack: string) => factOf('a', { stack });

/** The stack that owns `a`, given logs that each have one fact about it. */
function stackOfA(...words: readonly Recorded[]): string | undefined {
  return combineModels(words.map((word) => folded([word]))).model.owned.get(factOf('a').urn)?.stack;
}

test.each<[string, readonly Recorded[], string | undefined]>([
  [
    'the newer of two with a time',
    [
      [owner('new'), LATE],
      [owner('old'), EARLY],
    ],
    'new',
  ],
  [
    'the newer, when it is also listed later',
    [
      [owner('old'), EARLY],
      [owner('new'), LATE],
    ],
    'new',
  ],
  [
    'the later in the list, of two of one time',
    [
      [owner('x'), EARLY],
      [owner('y'), '2026-01-01T01:00:00+01:00'],
    ],
    'y',
  ],
  [
    'the later in the list, where the first has no time',
    [
      [owner('x'), null],
      [owner('y'), EARLY],
    ],
    'y',
  ],
  [
    'the later in the list, where the last has no time',
    [
      [owner('x'), LATE],
      [owner('y'), null],
    ],
    'y',
  ],
  [
    'the later in the list, when a time is invalid',
    [
      [owner('x'), LATE],
      [owner('y'), 'yesterday'],
    ],
    'y',
  ],
  [
    'the last, where the one between has no time',
    [
      [owner('x'), LATE],
      [owner('y'), null],
      [owner('z'), EARLY],
    ],
    'z',
  ],
  [
    'a newer deletion',
    [
      [gone, LATE],
      [owner('x'), EARLY],
    ],
    undefined,
  ],
  [
    'a newer creation',
    [
      [owner('x'), LATE],
      [gone, EARLY],
    ],
    'x',
  ],
])('%s wins', (_, words, stack) => {
  expect(stackOfA(...words)).toBe(stack);
});

test('protect values are ordered by timestamp if all have one', () => {
  const word = (project: string, at: string | null) => folded([[factOf(project, { protect: true }), at]]);
  const order = (...logs: readonly ReturnType<typeof folded>[]) => [...combineModels(logs).model.protection.keys()];
  const [a, b] = [factOf('a').urn, factOf('b').urn];
  expect(order(word('a', LATE), word('b', EARLY))).toEqual([b, a]);
  expect(order(word('a', LATE), word('b', null))).toEqual([a, b]);
  expect(order(word('a', null), word('b', null), word('a', null))).toEqual([b, a]);
});

test('the newest protect value wins, whoever owns the resource', () => {
  const word = (protect: boolean, at: string | null) => folded([[factOf('a', { protect }), at]]);
  const protectionOf = (...logs: readonly ReturnType<typeof folded>[]) =>
    combineModels(logs).model.protection.get(factOf('a').urn);
  expect(protectionOf(word(true, LATE), word(false, EARLY))).toBe(true);
  expect(protectionOf(word(true, null), word(false, EARLY))).toBe(false);
  expect(protectionOf(word(true, EARLY), folded([[gone, LATE]]))).toBe(true);
});

test("a resource renamed in one log inherits its old name's protection from another", () => {
  const before = folded([[factOf('old', { protect: true }), null]]);
  const after = folded([
    [factOf('old', { verb: 'delete', outcome: 'absent', renamed_to: factOf('a').urn }), LATE],
    [factOf('a', { renamed_from: factOf('old').urn }), LATE],
  ]);
  const { owned, protection } = combineModels([before, after]).model;
  expect([...owned.keys()]).toEqual([factOf('a').urn]);
  expect(protection.get(factOf('a').urn)).toBe(true);
});

async function fileLog(name: string, at: Date): Promise<InspectableLog> {
  return openLog(join(await temporaryFolder(), name), { now: () => at });
}

test('open intents, facts under a digest, head, chain and rows come only from the writable log', async () => {
  const [writable, other] = [await fileLog('own', new Date(EARLY)), await fileLog('other', new Date(LATE))];
  await other.append(context(), [factRow('theirs', { digest: DIGEST }), intentRow('open')]);
  const [, mine] = await writable.append(context(), [intentRow('mine'), factRow('ours', { digest: DIGEST })]);
  const both = combineLogs(writable, [other]);
  const state = await both.read('cloud');
  expect([...state.model.owned.keys()]).toEqual([factOf('theirs').urn, factOf('ours').urn]);
  expect(state.openIntents.map(({ intent }) => intent.address)).toEqual(['ensure_mine']);
  expect((await state.factsOf(DIGEST)).map(({ urn }) => urn)).toEqual([factOf('ours').urn]);
  expect([state.head, await both.head()]).toEqual([`2:${mine?.hash}`, `2:${mine?.hash}`]);
  expect([both.url, both.writable]).toEqual([writable.url, true]);
  await both.verify();
  const locks = await both.lock(['prod'], 0);
  await both.append(context(), [factRow('more')]);
  await locks.release();
  expect((await writable.read('cloud')).model.owned.size).toBe(2);
  expect((await other.read('cloud')).model.owned.size).toBe(1);
});

test('a server’s log and a file’s fold together; the file has the last word', async () => {
  const { origin } = await startEhdbServer({ rows: [made(1, 'a'), made(2, 'b')] });
  const writable = await fileLog('own', new Date(EARLY));
  await writable.append(context(), [factRow('a', { verb: 'delete', outcome: 'deleted' })]);
  const both = combineLogs(writable, [openServerLog(origin).log]);
  expect([...(await both.read('cloud')).model.owned.keys()]).toEqual([factOf('b').urn]);
});

test("one log's error fails the combined read", async () => {
  const { origin, faults } = await startEhdbServer();
  faults.push((_, response) => response.end('{"outcome":"disabled","records":[]}'));
  const both = combineLogs(await fileLog('own', new Date(EARLY)), [openServerLog(origin).log]);
  await expect(both.read('cloud')).rejects.toThrow('LOG_INVALID');
});

test('a writable log without timestamps wins', async () => {
  const writable = new MemoryLog();
  writable.remember(factOf('a', { stack: 'ours' }));
  const other = await fileLog('other', new Date(LATE));
  await other.append(context(), [factRow('a', { stack: 'theirs', resource_id: 'projects/1' })]);
  const { model } = combineModels([await other.read('cloud'), await writable.read('cloud')]);
  expect(model.owned.get(factOf('a').urn)).toMatchObject({ stack: 'ours', resourceId: 'projects/1' });
});

test('combines logs at a given time, and lists their history with the writable log last', async () => {
  const [writable, other] = [await fileLog('own', new Date(EARLY)), await fileLog('other', new Date(LATE))];
  await other.append(context(), [factRow('late')]);
  await writable.append(context(), [factRow('early')]);
  const both = combineLogs(writable, [other]);
  const state = await both.readAt('cloud', new Date('2026-01-15T00:00:00Z'));
  expect([...state.model.owned.keys()]).toEqual([factOf('early').urn]);
  const urns: string[] = [];
  await both.history(({ entry: { item } }) => {
    if (item.kind === 'fact') urns.push(item.fact.urn);
  });
  expect(urns).toEqual([factOf('late').urn, factOf('early').urn]);
});

test('reports the skipped rows of every log; a single log is not combined', async () => {
  const path = join(await temporaryFolder(), 'other');
  await writeFile(path, 'hello\n{}\n{}\n');
  const other = openLog(path, { skipInvalid: true });
  const writable = await fileLog('own', new Date(EARLY));
  expect((await combineLogs(writable, [other]).read('cloud')).diagnostics).toHaveLength(1);
  expect(combineLogs(writable, [])).toBe(writable);
});

test('ownership dates from when the winning stack first owned the resource', () => {
  const sinceOf = (...words: readonly Recorded[]) =>
    combineModels(words.map((word) => folded([word]))).marks.get(factOf('a').urn)?.ownedSince;
  expect(sinceOf([owner('x'), EARLY], [owner('x'), LATE])).toBe(Date.parse(EARLY));
  expect(sinceOf([owner('x'), EARLY], [owner('y'), LATE])).toBe(Date.parse(LATE));
  expect(sinceOf([owner('x'), EARLY], [gone, LATE])).toBeNull();
  expect(sinceOf([owner('x'), EARLY], [factOf('a', { ...gone, forgotten: true, stack: 'y' }), LATE])).toBe(
    Date.parse(EARLY),
  );
});

test("a create in a newer log ends the claim of an older log's maker to have made the resource", () => {
  const first = factOf('a', { stack: 'dev', origin: 'created', ephemeral: true, creation_mark: 'uid=1' });
  const again = factOf('a', { stack: 'prod', origin: 'created', shared: true, remade: true, creation_mark: 'uid=2' });
  const { model } = combineModels([folded([[first, EARLY]]), folded([[again, LATE]])]);
  expect(claimsOn(model.owned.get(first.urn))).toMatchObject([
    { stack: 'dev', origin: 'found', isEphemeral: undefined, creationMark: 'uid=2' },
    { stack: 'prod', origin: 'created', creationMark: 'uid=2' },
  ]);
});

test("a create with the default protection ends an older log's protect", () => {
  const older = folded([[factOf('a', { protect: false }), EARLY]]);
  const newer = folded([[factOf('a', { default_protection: true }), LATE]]);
  expect([...combineModels([newer, older]).model.protection.values()]).toEqual([undefined]);
});
