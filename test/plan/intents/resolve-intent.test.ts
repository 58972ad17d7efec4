import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { hasChanges } from '../../../src/core/documents/plan.ts';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import type { PresentObservation } from '../../../src/core/steps/action-spec.ts';
import type { OperationState } from '../../../src/providers/read-records.ts';
import { at, boxFact, codesOf, digestOf, House, outcomesOf, refusalOf } from '../../support/in-memory/house.ts';
import { box, boxUrn, dropBox, playbookOf, ref, shelf } from '../../support/in-memory/playbooks.ts';
import { MemoryProvider } from '../../support/in-memory/provider.ts';

const ONE = playbookOf([box('a', { title: 'T' })]);

/** An apply whose one write lost its answer, or is still running. */
async function interrupted(house: House, mishap: Parameters<House['cloud']['mishap']>[1], playbook = ONE) {
  const confirm = digestOf(await house.plan(playbook));
  house.cloud.mishap(boxUrn('a'), mishap);
  await house.applied(playbook, { confirm });
  return confirm;
}

test("a write that took effect gets its outcome and fact under the intent's digest, and is not resent", async () => {
  const house = new House();
  const confirm = await interrupted(house, { kind: 'lose', applied: true });
  const planned = await house.plan(ONE);
  expect(at(planned.plan, 'a')).toMatchObject({ change: 'none', record: null });
  expect(house.log.facts).toEqual([]);
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'noop' });
  expect(house.cloud.written).toHaveLength(1);
  expect(house.log.facts).toMatchObject([
    {
      verb: 'ensure',
      outcome: 'changed',
      origin: 'created',
      digest: confirm,
      resource_id: house.cloud.boxes.get('a')?.id,
    },
  ]);
  expect((await house.log.read('cloud')).openIntents).toEqual([]);
});

test('a fact that was cut off after its outcome is recorded from a read', async () => {
  const house = new House();
  await house.applied(ONE, { confirm: digestOf(await house.plan(ONE)) });
  expect(house.log.rows.map(({ type }) => type)).toEqual(['provider.intent', 'provider.outcome', 'provider.fact']);
  const fact = house.log.facts[0];
  house.log.rows.pop();
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'noop' });
  expect(house.cloud.written).toHaveLength(1);
  expect(house.log.facts).toEqual([fact]);
  expect((await house.log.read('cloud')).openIntents).toEqual([]);
});

test('a write that had no effect is closed as not applied and resent as a repeat', async () => {
  const house = new House();
  const confirm = await interrupted(house, { kind: 'lose', applied: false });
  expect(outcomesOf(await house.applied(ONE, { confirm }))).toEqual({ a: 'changed' });
  expect(house.log.outcomes.map((row) => [row.intent_sequence, row.status, row.code])).toEqual([
    [1, 'uncertain', 'OUTCOME_UNKNOWN'],
    [1, 'failed', 'NOT_APPLIED'],
    [3, 'done', null],
  ]);
  expect(new Set(house.cloud.nonces).size).toBe(2);
});

const REFUSED = { kind: 'fail', why: diagnostic('REQUEST_REFUSED', 'Another request is in progress.') } as const;

test('a create that lands after its repeat was refused is not forgotten', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: false });
  house.cloud.mishap(boxUrn('a'), REFUSED);
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'failed' });
  house.cloud.addBox('a', { title: 'T' });
  await house.applied(ONE);
  expect(house.log.facts).toMatchObject([{ origin: 'created' }]);
});

test('a create that lands after one repeat was lost, and the next was stale, is not forgotten', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: false });
  await interrupted(house, { kind: 'lose', applied: false });
  await interrupted(house, { kind: 'stale' });
  house.cloud.addBox('a', { title: 'T' });
  await house.applied(ONE);
  expect(house.log.facts).toMatchObject([{ origin: 'created' }]);
});

test('a second refused repeat closes the intent', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: false });
  await interrupted(house, REFUSED);
  await interrupted(house, REFUSED);
  expect((await house.log.read('cloud')).openIntents).toEqual([]);
});

test('"already exists" never closes the intent of a create that no read shows', async () => {
  const house = new House();
  const exists = { kind: 'fail', why: diagnostic('ALREADY_EXISTS', 'It exists.') } as const;
  await interrupted(house, { kind: 'lose', applied: false });
  await interrupted(house, exists);
  await interrupted(house, exists);
  expect((await house.log.read('cloud')).openIntents).toHaveLength(1);
});

test('the operation named by an uncertain write is not resumed', async () => {
  const house = new House();
  const confirm = await interrupted(house, { kind: 'lose', applied: false, operation: 'operations/1' });
  expect(outcomesOf(await house.applied(ONE, { confirm }))).toEqual({ a: 'changed' });
  expect(house.cloud.creations).toEqual([boxUrn('a')]);
  expect(house.log.outcomes.map((row) => [row.intent_sequence, row.status])).toEqual([
    [1, 'uncertain'],
    [1, 'failed'],
    [3, 'done'],
  ]);
});

test('the write of an invisible resource is resent as a repeat, and the resource then counts as ours', async () => {
  const house = new House();
  const confirm = await interrupted(house, { kind: 'lose', applied: true });
  house.cloud.hidden.add('a');
  const planned = await house.plan(ONE);
  expect(planned.plan.digest).not.toBe(confirm);
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'changed' });
  expect(house.cloud.creations).toEqual([boxUrn('a')]);
});

test('an unreadable resource and its dependants are blocked; other steps run', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: true });
  house.cloud.unreadable.set('a', diagnostic('UNAVAILABLE', '503'));
  const more = playbookOf([box('a', { title: 'T' }), box('b', {}, { dependsOn: ['a'] }), box('c')]);
  const report = await house.applied(more);
  expect(outcomesOf(report)).toEqual({ a: 'blocked', b: 'blocked', c: 'changed' });
  expect(codesOf(at(report, 'a').diagnostics)).toEqual(['OUTCOME_UNKNOWN']);
  expect((await house.log.read('cloud')).openIntents).toHaveLength(1);
});

test('a delete that took effect gets a tombstone; an unverifiable one stays open', async () => {
  const house = new House();
  house.cloud.addBox('a');
  house.log.remember(boxFact('a'));
  const drop = playbookOf([dropBox('a')]);
  await interrupted(house, { kind: 'lose', applied: true }, drop);
  house.cloud.hidden.add('a');
  expect(at((await house.plan(drop)).plan, 'drop_a').change).toBe('blocked');
  house.cloud.hidden.clear();
  expect(outcomesOf(await house.applied(drop))).toEqual({ drop_a: 'absent' });
  expect(house.log.facts.at(-1)).toMatchObject({ verb: 'delete', outcome: 'deleted' });
  expect(house.cloud.written).toHaveLength(1);
});

test('a delete that did not happen is sent again', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const drop = playbookOf([dropBox('a')]);
  const confirm = await interrupted(house, { kind: 'lose', applied: false }, drop);
  expect(outcomesOf(await house.applied(drop, { confirm }))).toEqual({ drop_a: 'deleted' });
});

test('an update is recorded with its own values and sources, and only if a read shows that it took effect', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'old' });
  await interrupted(house, { kind: 'lose', applied: true });
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'noop' });
  expect(house.log.facts).toMatchObject([{ outcome: 'changed', origin: 'found', desired: { title: 'T' } }]);

  house.log.remember(boxFact('a', { results_of: [boxUrn('former')] }));
  const next = playbookOf([box('a', { title: 'U' })]);
  await interrupted(house, { kind: 'lose', applied: true }, next);
  expect((await settledFacts(house, next)).map(({ results_of }) => results_of)).toEqual([undefined]);

  await interrupted(house, { kind: 'pending', ...ACCEPTED });
  reveal(house, {}, 'succeeded');
  expect(await settledFacts(house)).toEqual([]);
});

test('a running operation is resumed under its own nonce and intent', async () => {
  const house = new House();
  const confirm = await interrupted(house, { kind: 'pending', operation: 'operations/1' });
  const still = await house.applied(ONE, { confirm });
  expect(outcomesOf(still)).toEqual({ a: 'pending' });
  expect(house.log.intents).toHaveLength(1);
  expect(new Set(house.cloud.nonces).size).toBe(1);
  const gate = house.cloud.hold(boxUrn('a'));
  const running = house.applied(ONE, { confirm });
  await gate.reached;
  house.cloud.finishOperation('operations/1');
  gate.open();
  expect(outcomesOf(await running)).toEqual({ a: 'changed' });
  expect(house.log.intents).toHaveLength(1);
  expect(house.log.outcomes.at(-1)).toMatchObject({ intent_sequence: 1, status: 'done' });
  expect(house.log.facts).toMatchObject([{ outcome: 'changed', origin: 'created' }]);
  expect(house.cloud.creations).toEqual([boxUrn('a')]);
});

test('the operation of an update is not resumed as the create of a resource that is gone', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'old' });
  await interrupted(house, { kind: 'pending', operation: 'operations/1' });
  house.cloud.finishOperation('operations/1');
  house.cloud.boxes.delete('a');
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'changed' });
  expect(house.log.intents.map(({ operation }) => operation)).toEqual(['update', 'create']);
  expect((await house.log.read('cloud')).openIntents).toEqual([]);
});

test('an operation that ended in the meantime is settled by reading, nothing is sent', async () => {
  const house = new House();
  const confirm = await interrupted(house, { kind: 'pending', operation: 'operations/1' });
  house.cloud.finishOperation('operations/1');
  expect(outcomesOf(await house.applied(ONE, { confirm }))).toEqual({ a: 'noop' });
  expect(house.cloud.writes).toHaveLength(1);
  expect(house.log.facts).toMatchObject([{ digest: confirm }]);
});

test('a lost create that shows during the refresh is closed and recorded by that run, which warns of its state', async () => {
  const house = new House();
  const playbook = playbookOf([box('first'), box('a', { title: 'T' }, { dependsOn: ['first'] })]);
  const confirm = digestOf(await house.plan(playbook));
  house.cloud.mishap(boxUrn('a'), { kind: 'lose', applied: true });
  await house.applied(playbook, { confirm });
  house.cloud.hidden.add('a');
  house.cloud.boxes.delete('first');
  reveal(house, { readiness: { kind: 'halted', reason: 'It is stopped.' } });
  const gate = house.cloud.hold(boxUrn('first'));
  const running = house.applied(playbook);
  await gate.reached;
  house.cloud.hidden.delete('a');
  gate.open();
  const { outcome, diagnostics } = at(await running, 'a');
  expect(outcome).toBe('noop');
  expect(codesOf(diagnostics)).toEqual(expect.arrayContaining(['NO_WRITE_NEEDED', 'OUT_OF_SERVICE']));
  expect((await house.log.read('cloud')).openIntents).toEqual([]);
  expect((await house.log.read('cloud')).model.owned.has(boxUrn('a'))).toBe(true);
  expect(hasChanges((await house.plan(playbook)).plan)).toBe(false);
});

test('a renaming write that was cut short is recorded under both names', async () => {
  const house = new House();
  const old = 'mem:store:shelf:organizations/1/old';
  const fresh = 'mem:store:shelf:organizations/1/new';
  const live = house.cloud.addShelf('organizations/1', 'new');
  house.log.remember({
    ...boxFact('x'),
    urn: old,
    resource_type: 'shelf',
    resource_id: live.id,
    desired: { parent: 'organizations/1', title: 'old' },
  });
  const playbook = playbookOf([shelf('new', { note: 'n' })]);
  const confirm = digestOf(await house.plan(playbook));
  house.cloud.mishap(fresh, { kind: 'lose', applied: true });
  await house.applied(playbook, { confirm });
  await house.applied(playbook, { confirm });
  const { model } = await house.log.read('cloud');
  expect([...model.owned.keys()]).toEqual([fresh]);
  expect(model.owned.get(fresh)?.origin).toBe('created');
});

test('a rename whose operation ends during the refresh is awaited, is not sent again, and frees the old name', async () => {
  const house = new House();
  const [old, fresh] = ['mem:store:shelf:organizations/1/old', 'mem:store:shelf:organizations/1/new'];
  const { id } = house.cloud.addShelf('organizations/1', 'new');
  const desired = { parent: 'organizations/1', title: 'old' };
  house.log.remember({ ...boxFact('x'), urn: old, resource_type: 'shelf', resource_id: id, desired });
  const playbook = playbookOf([box('first'), shelf('new', { note: 'n' }, { dependsOn: ['first'] })]);
  house.cloud.mishap(fresh, { kind: 'pending', operation: 'operations/1' });
  await house.applied(playbook);
  const intents = () => house.log.intents.filter(({ urn }) => urn === fresh);
  house.cloud.boxes.delete('first');
  const gate = house.cloud.hold(boxUrn('first'));
  const running = house.applied(playbook);
  await gate.reached;
  house.cloud.finishOperation('operations/1');
  house.clock.advance(6000);
  gate.open();
  expect(at(await running, 'new').outcome).toBe('changed');
  expect([...(await house.log.read('cloud')).model.owned.keys()].sort()).toEqual([boxUrn('first'), fresh]);
  expect([intents().length, (await house.log.read('cloud')).openIntents]).toEqual([1, []]);
});

test('a plan shows settlements and writes none', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: true });
  const rows = house.log.rows.length;
  await house.plan(ONE);
  expect(house.log.rows).toHaveLength(rows);
});

test('settlements are recorded even where the digest is then refused', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: true });
  refusalOf(await house.apply(ONE, { confirm: 'a'.repeat(64) }));
  expect(house.log.facts).toHaveLength(1);
  expect(house.cloud.written).toHaveLength(1);
});

test("a settled step's result is available to its dependants", async () => {
  const house = new House();
  const playbook = playbookOf([box('a'), box('b', { parent: ref('a', 'resource.id') })]);
  const confirm = await interrupted(house, { kind: 'lose', applied: true }, playbook);
  expect(outcomesOf(await house.applied(playbook, { confirm }))).toEqual({ a: 'noop', b: 'changed' });
  expect(house.cloud.boxes.get('b')?.parent).toBe(house.cloud.boxes.get('a')?.id);
});

test('an intent of another target is not settled here', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: true });
  await house.applied(ONE, { options: { emulator: true } });
  expect(house.log.outcomes.map((row) => row.status)).toEqual(['uncertain']);
});

test('a running operation for an earlier declaration blocks its resource until it ends', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'old' });
  const earlier = playbookOf([box('a', { title: 'T', labels: { tier: 'gold' } })]);
  await interrupted(house, { kind: 'pending', operation: 'operations/1' }, earlier);
  const other = playbookOf([box('a', { title: 'U' }), box('b', {}, { dependsOn: ['a'] }), box('c')]);
  const report = await house.applied(other);
  expect(outcomesOf(report)).toEqual({ a: 'blocked', b: 'blocked', c: 'changed' });
  expect(at(report, 'a').diagnostics[0]?.detail).toContain('operations/1');
  house.cloud.finishOperation('operations/1');
  const removal = { labels: { actual: { tier: 'gold' } } };
  expect(at(await house.applied(other), 'a')).toMatchObject({ outcome: 'changed', diff: removal });
  expect(house.cloud.boxes.get('a')?.title).toBe('U');
  expect(house.log.facts.filter((fact) => fact.step === 'a').map((fact) => fact.desired)).toMatchObject([
    { title: 'T' },
    { title: 'U' },
  ]);
});

test("after a settled delete, someone else's resource of the same name is not ours", async () => {
  const house = new House();
  house.cloud.addBox('a');
  await interrupted(house, { kind: 'lose', applied: true }, playbookOf([dropBox('a')]));
  const gate = house.cloud.hold(boxUrn('a'));
  const running = house.applied(ONE);
  await gate.reached;
  house.cloud.addBox('a', { title: 'theirs' });
  gate.open();
  expect(at(await running, 'a')).toMatchObject({
    outcome: 'failed',
    diagnostics: [{ code: 'OPEN_INTENT' }, { code: 'ALREADY_EXISTS' }],
  });
});

test('a plan shows interrupted requests of declared and undeclared resources', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: true });
  const { plan } = await house.plan(ONE);
  expect(plan.steps.flatMap(({ diagnostics }) => diagnostics)).toMatchObject([
    { code: 'OPEN_INTENT', detail: expect.stringContaining('was done') },
  ]);
  const other = await house.plan(playbookOf([box('b')]));
  expect(other.plan.diagnostics).toMatchObject([{ code: 'OPEN_INTENT', urn: boxUrn('a') }]);
});

test('a held step is settled, but an unselected one is not', async () => {
  const house = new House();
  await interrupted(house, { kind: 'lose', applied: true });
  await house.applied(playbookOf([box('a', { title: 'T' }), box('c')]), { options: { excludes: ['a'] } });
  expect((await house.log.read('cloud')).openIntents).toHaveLength(1);
  await house.applied(playbookOf([box('a', { title: 'U' }, { dryRun: true })]));
  expect((await house.log.read('cloud')).openIntents).toEqual([]);
  expect(house.log.facts).toMatchObject([{ urn: boxUrn('c') }, { urn: boxUrn('a'), desired: { title: 'T' } }]);
});

type Details = Partial<PresentObservation>;

/** From now on, each read of a box also shows `details`, and the cloud says that each operation is in `state`. */
function reveal({ cloud, pool }: House, details: Details, state?: OperationState): void {
  const provider = new MemoryProvider(cloud);
  const openPlain = provider.openSession.bind(provider);
  provider.openSession = () => {
    const session = openPlain();
    const observe = session.observe.bind(session);
    session.observe = async (target) => {
      const seen = await observe(target);
      return seen.kind === 'present' ? { ...seen, ...details } : seen;
    };
    return session;
  };
  if (state !== undefined) Object.assign(provider, { recovery: { stateOf: async () => state } });
  pool.open = async () => ({ kind: 'open', provider });
}

/** The facts of an apply that only settles the open intents, since its digest is refused. */
async function settledFacts(house: House, playbook = ONE): Promise<readonly ProviderFact[]> {
  const known = house.log.facts.length;
  refusalOf(await house.apply(playbook, { confirm: 'a'.repeat(64) }));
  return house.log.facts.slice(known);
}

const [OLD, NEW] = [{ creationMark: 'uid=1' }, { creationMark: 'uid=2' }];
const OURS = { resource_id: 'folders/1', creation_mark: OLD.creationMark };
const ACCEPTED = { operation: 'operations/1' };

test.each<[string, Partial<ProviderFact>[], { operation?: string }, Details, string[]]>([
  ['as found, if its operation did not make it', [], ACCEPTED, { isOfOperation: false }, ['found']],
  ['as created, if it has replaced the one in the log', [OURS], ACCEPTED, NEW, ['created']],
  ['not at all, if it has the UID in the log', [OURS], {}, OLD, []],
  ['not at all, if it has the id in the log', [{ resource_id: 'folders/1' }], {}, { byName: true }, []],
  ["not at all, if it is another stack's", [{ stack: 'prod' }], {}, {}, []],
  ['not at all, if another stack shares it', [{ stack: 'prod' }, { shared: true }], {}, {}, []],
  ['not at all, if it is deleted', [], {}, { softDeleted: { purgeTime: '2026-02-01T00:00:00Z' } }, []],
])(
  'a resource that is not as an interrupted create left it is recorded %s',
  async (_, earlier, answer, details, origins) => {
    const house = new House();
    house.log.remember(...earlier.map((fields) => boxFact('a', fields)));
    await interrupted(house, { kind: 'lose', applied: false, ...answer });
    house.cloud.addBox('a', { id: 'folders/1', title: details.softDeleted ? 'T' : 'other' });
    reveal(house, details);
    expect((await settledFacts(house)).map(({ origin }) => origin)).toEqual(origins);
  },
);

test("a key's create without effect leaves the claim that lists the step's older keys", async () => {
  const house = new House();
  const memory = { keys: { is_stored: true, older: ['keys/1'] } };
  house.log.remember(boxFact('a', { memory }));
  await interrupted(house, { kind: 'lose', applied: false });
  // The in-memory cloud has no keys. Only the intent tells that its request was to make one.
  for (const { provider_fact } of house.log.intents)
    Object.assign(provider_fact, { memory: { keys: { is_stored: false, older: [] } } });
  house.cloud.addBox('a', { title: 'other' });
  await settledFacts(house);
  const { model, openIntents } = await house.log.read('cloud');
  expect(openIntents).toEqual([]);
  expect(model.owned.get(boxUrn('a'))).toMatchObject({ origin: 'created', memory });
});

const DROP = playbookOf([dropBox('a')]);

/** A house whose stack has made the box, and whose write to it was interrupted. */
async function ownedAndInterrupted(mishap: Parameters<typeof interrupted>[1], playbook = ONE): Promise<House> {
  const house = new House();
  house.cloud.addBox('a', { id: OURS.resource_id });
  house.log.remember(boxFact('a', OURS));
  await interrupted(house, mishap, playbook);
  return house;
}

test.each<[string, Details]>([
  ['another id', { byName: true, id: 'folders/2' }],
  ['another UID', { byName: true, ...NEW }],
  ['an id that is only its name', {}],
])('a delete that has succeeded is not sent again for a new resource with %s', async (_, details) => {
  const house = await ownedAndInterrupted({ kind: 'pending', ...ACCEPTED }, DROP);
  house.cloud.finishOperation(ACCEPTED.operation);
  house.cloud.addBox('a', { id: OURS.resource_id });
  reveal(house, details, 'succeeded');
  await house.applied(DROP);
  expect([house.cloud.writes.length, house.cloud.boxes.has('a')]).toEqual([1, true]);
  expect(house.log.facts[1]).toMatchObject({ verb: 'delete', outcome: 'deleted' });
});

test("an interrupted delete is open while it runs, and once the resource is soft-deleted it ends every stack's claim", async () => {
  const house = await ownedAndInterrupted({ kind: 'lose', applied: false }, DROP);
  reveal(house, { state: 'DELETING' });
  await settledFacts(house, DROP);
  expect((await house.log.read('cloud')).openIntents).toHaveLength(1);
  house.log.remember(boxFact('a', { ...OURS, stack: 'prod', origin: 'found', shared: true }));
  house.cloud.changeBox('a', { state: 'DELETE_REQUESTED' });
  reveal(house, {});
  await settledFacts(house, DROP);
  expect((await house.log.read('cloud')).model.owned.size).toBe(0);
});

test('a failed update stays open while its resource is not visible, and nothing is sent', async () => {
  const house = await ownedAndInterrupted({ kind: 'lose', applied: true, ...ACCEPTED });
  house.cloud.hidden.add('a');
  reveal(house, {}, 'failed');
  expect(outcomesOf(await house.applied(ONE))).toEqual({ a: 'blocked' });
  expect([house.cloud.writes.length, house.log.outcomes.length]).toEqual([1, 1]);
});

test('an update is not settled while its restart is unfinished, and never moves the claim to a new resource', async () => {
  const house = await ownedAndInterrupted({ kind: 'lose', applied: true });
  reveal(house, { restart: 'interrupted' });
  expect(await settledFacts(house)).toEqual([]);
  reveal(house, { ...NEW, isOfOperation: false });
  expect(await settledFacts(house)).toMatchObject([OURS]);
});
