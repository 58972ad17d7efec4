import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ProviderFact } from '../../src/core/log/facts.ts';
import { claimsOn, foldFacts } from '../../src/core/log/fold.ts';
import { decodeResources, encodeResources } from '../../src/eventlog/fold/checkpoint.ts';
import { combineModels } from '../../src/eventlog/fold/combine-logs.ts';
import { startMarkedFold } from '../../src/eventlog/fold/fold-log.ts';
import type { VerbOptions } from '../../src/plan/engine-ports.ts';
import { forget } from '../../src/verbs/forget.ts';
import { at, boxFact, codesOf, House, outcomesOf, settingsOf } from '../support/in-memory/house.ts';
import { box, boxUrn, dropBox, grant, playbookOf, type StepOverrides } from '../support/in-memory/playbooks.ts';
import { casesOf } from '../support/soak.ts';

const URN = boxUrn('x');
const declaring = (step: StepOverrides = {}) => playbookOf([box('x', {}, step)]);

/** The verbs of several stacks on the box `x`. */
class HouseOfStacks extends House {
  ensure(stack: string, step: StepOverrides = {}, options: Partial<VerbOptions> = {}) {
    return this.applied(declaring(step), { options: { stack, ...options } });
  }

  adopt(stack: string) {
    return this.applied(declaring(), { verb: 'adopt', options: { stack } });
  }

  destroy(stack: string, playbook = declaring()) {
    return this.applied(playbook, { verb: 'destroy', options: { stack } });
  }

  prune(stack: string) {
    return this.applied(playbookOf([box(`of-${stack}`)]), { options: { stack, prune: true } });
  }

  async forget(stack: string) {
    const request = { urn: URN, target: 'cloud', stack, confirm: null, settings: settingsOf() };
    await forget(this.ports(), { ...request, confirm: (await forget(this.ports(), request)).digest });
  }

  async claimants() {
    const { model } = await this.log.read('cloud');
    return claimsOn(model.owned.get(URN))
      .map(({ stack }) => stack)
      .sort();
  }

  get exists(): boolean {
    return this.cloud.boxes.has('x');
  }

  get facts(): readonly ProviderFact[] {
    return this.events.flatMap((event) => (event.type === 'fact' ? [event.provider_fact] : []));
  }
}

const STACK = fc.constantFrom('a', 'b', 'c');
const VERB = fc.constantFrom('ensure', 'ensure', 'ensure', 'adopt', 'takeOver', 'forget', 'prune', 'destroy', 'byHand');

/** The contract, without a log. */
class Expected {
  exists = false;
  /** Whether each claimant made or adopted it. */
  readonly claims = new Map<string, boolean>();
  hadMaker = false;

  claim(stack: string, isMaker: boolean): void {
    this.claims.set(stack, isMaker || this.claims.get(stack) === true);
    this.exists = true;
  }

  leave(stack: string, { forgets }: { forgets: boolean }): void {
    this.hadMaker ||= !forgets && this.claims.get(stack) === true;
    this.claims.delete(stack);
    this.hadMaker &&= this.claims.size > 0;
  }

  remove(stack: string): void {
    if (!this.claims.has(stack)) return;
    const isLast = this.claims.size === 1;
    if (isLast && !this.hadMaker && this.claims.get(stack) !== true) return;
    this.exists = !isLast;
    this.leave(stack, { forgets: false });
  }
}

async function play(house: HouseOfStacks, expected: Expected, [verb, stack, other]: readonly [string, string, string]) {
  const { claims } = expected;
  if (verb === 'byHand' && !expected.exists) {
    house.cloud.addBox('x');
    expected.exists = true;
  } else if (verb === 'ensure' || verb === 'takeOver') {
    const takes = verb === 'takeOver' && other !== stack && claims.has(other);
    await house.ensure(stack, {}, { takeOver: verb === 'takeOver' ? [other] : [] });
    expected.claim(stack, !expected.exists || (takes && claims.get(other) === true));
    if (takes) expected.leave(other, { forgets: true });
  } else if (verb === 'adopt') {
    if (outcomesOf(await house.adopt(stack))['x'] === 'adopted') expected.claim(stack, true);
  } else if (verb === 'forget' && claims.has(stack)) {
    await house.forget(stack);
    expected.leave(stack, { forgets: true });
  } else if (verb === 'prune' || verb === 'destroy') {
    await house[verb](stack);
    expected.remove(stack);
  }
}

function folded(facts: readonly ProviderFact[]) {
  const fold = startMarkedFold();
  for (const fact of facts) fold.add(fact, null);
  return fold;
}

test('only the last claimant deletes a resource, and only if a stack made or adopted it', async () => {
  const lives = fc.array(fc.tuple(VERB, STACK, STACK), { minLength: 6, maxLength: 14 });
  const property = fc.property(lives, async (moves) => {
    const [house, expected] = [new HouseOfStacks(), new Expected()];
    for (const move of [...moves, ...['a', 'b', 'c'].map((stack) => ['destroy', stack, stack] as const)]) {
      await play(house, expected, move);
      expect([house.exists, await house.claimants()]).toEqual([expected.exists, [...expected.claims.keys()].sort()]);
      const { model, marks } = folded(house.facts);
      expect(decodeResources(encodeResources({ model, marks }))).toEqual({ model, marks });
    }
  });
  await fc.assert(property, { seed: 26, numRuns: casesOf(60) });
});

test('a destroy gives up the claim, also when it is run or confirmed again', async () => {
  const house = new HouseOfStacks();
  await house.ensure('a');
  await house.ensure('b');
  expect(at((await house.plan(declaring(), { options: { stack: 'a' } })).plan, 'x')).toMatchObject({
    record: null,
    diagnostics: [{ code: 'OTHER_STACK', hint: expect.stringContaining('--take-over b') }],
  });
  const first = await house.destroy('a');
  expect(at(first, 'x')).toMatchObject({ change: 'none', record: 'release', held: null, outcome: 'noop' });
  const again = await house.applied(declaring(), {
    verb: 'destroy',
    options: { stack: 'a' },
    confirm: first.digest ?? '',
  });
  expect(at(again, 'x')).toMatchObject({ record: null, outcome: 'noop' });
  expect(outcomesOf(await house.destroy('b'))).toEqual({ x: 'deleted' });
});

test.each([
  ['a', 'b'],
  ['b', 'a'],
])("a claimant's protection holds when %s leaves first, until %s applies protect again", async (first, last) => {
  const house = new HouseOfStacks();
  await house.ensure('a', { protect: true });
  await house.ensure('b', { protect: false });
  await house.destroy(first);
  expect(at(await house.destroy(last), 'x').held).toBe('protected');
  await house.ensure(last, { protect: false });
  expect(outcomesOf(await house.destroy(last))).toEqual({ x: 'deleted' });
});

test('a shared resource keeps its container, declared or not', async () => {
  const house = new HouseOfStacks();
  const inner = grant('g', { box: 'x' });
  await house.applied(playbookOf([box('x'), inner]), { options: { stack: 'a' } });
  await house.applied(playbookOf([inner]), { options: { stack: 'b' } });
  for (const playbook of [playbookOf([box('x'), inner]), playbookOf([box('x'), inner]), declaring()])
    expect(at(await house.destroy('a', playbook), 'x').held).toContain('claimed by stack "b"');
  expect(house.cloud.grants.size).toBe(1);
});

test('a shared resource keeps its container also if its step was removed before the first destroy', async () => {
  const house = new HouseOfStacks();
  const inner = grant('g', { box: 'x' });
  await house.applied(playbookOf([box('x'), inner]), { options: { stack: 'a' } });
  await house.applied(playbookOf([inner]), { options: { stack: 'b' } });
  await house.destroy('a');
  expect(house.exists).toBe(true);
});

test('a protected container stays claimed while it keeps contents of the stack', async () => {
  const house = new HouseOfStacks();
  const playbook = playbookOf([box('x', {}, { protect: true }), grant('g', { box: 'x' })]);
  await house.applied(playbook, { options: { stack: 'a' } });
  await house.ensure('b');
  expect(outcomesOf(await house.destroy('a', playbook))).toEqual({ x: 'held', g: 'held' });
});

test('neither a delete step nor a replacement takes a resource from another claimant', async () => {
  const house = new HouseOfStacks();
  await house.ensure('a');
  await house.ensure('b');
  const dropping = await house.plan(playbookOf([dropBox('x')]), { options: { stack: 'b' } });
  expect(codesOf(at(dropping.plan, 'drop_x').diagnostics)).toEqual(['NOT_OURS']);
  const replacing = await house.plan(declaring(), { options: { stack: 'a', replaces: ['x'] } });
  expect(at(replacing.plan, 'x').change).toBe('blocked');
});

test('a take-over moves a resource that it also changes', async () => {
  const house = new HouseOfStacks();
  await house.ensure('a');
  const report = await house.applied(playbookOf([box('x', { title: 'new' })]), {
    options: { stack: 'b', takeOver: ['a'] },
  });
  expect(at(report, 'x')).toMatchObject({ outcome: 'changed', diagnostics: [] });
  expect(outcomesOf(await house.destroy('b'))).toEqual({ x: 'deleted' });
});

test('claims in several logs count as in one', async () => {
  const house = new HouseOfStacks();
  for (const stack of ['a', 'b', 'c']) await house.ensure(stack);
  await house.destroy('b');
  await house.destroy('a');
  const { facts } = house;
  for (const cut of facts.keys()) {
    const { model } = combineModels([folded(facts.slice(0, cut)), folded(facts.slice(cut))]);
    expect(model.owned.get(URN)).toMatchObject({ stack: 'c', sharing: { rivals: [], wasMade: true } });
  }
});

/** The facts of an earlier release: `a` made the box, and `b` found it. */
function asReleased(): HouseOfStacks {
  const house = new HouseOfStacks();
  house.cloud.addBox('x');
  house.log.remember(boxFact('x', { stack: 'a' }), boxFact('x', { stack: 'b', outcome: 'noop', origin: 'found' }));
  return house;
}

test.each([
  ['a', 'b'],
  ['b', 'a'],
])('what an earlier release recorded as found stays when %s leaves first', async (first, last) => {
  const house = asReleased();
  expect(at(await house.destroy(first), 'x').record).toBe('release');
  await house.ensure(last);
  expect(at(await house.destroy(last), 'x').held).toContain('found as declared');
});

test('a delete step takes no resource from a claimant that an earlier release recorded', async () => {
  const house = asReleased();
  await house.apply(playbookOf([dropBox('x')]), { options: { stack: 'b' } });
  expect(house.exists).toBe(true);
});

test("an earlier release's forget by the last stack to write still ends every claim", () => {
  const forgotten = boxFact('x', { stack: 'b', verb: 'delete', outcome: 'absent', forgotten: true });
  expect(foldFacts([boxFact('x', { stack: 'a' }), boxFact('x', { stack: 'b' }), forgotten]).owned.size).toBe(0);
});

test("an ensure on another stack's resource warns and says whose it is", async () => {
  const house = new House();
  house.cloud.addBox('alpha', { title: 'live' });
  house.log.remember(boxFact('alpha', { stack: 'other' }));
  const step = at((await house.plan(playbookOf([box('alpha', { title: 'new' }, { stack: 'mine' })]))).plan, 'alpha');
  expect(step.change).toBe('update');
  expect(step.diagnostics).toMatchObject([
    { code: 'OTHER_STACK', severity: 'warning', urn: boxUrn('alpha'), address: 'alpha' },
  ]);
  expect(step.diagnostics[0]?.detail).toContain('"other"');
});
