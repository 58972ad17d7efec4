import { describe, expect, test } from 'vitest';
import { hasChanges } from '../../../src/core/documents/plan.ts';
import type { ProviderPool, ReadSession } from '../../../src/providers/lifecycle-provider.ts';
import { at, codesOf, digestOf, House, type Providers, reportOf } from '../../support/in-memory/house.ts';
import { playbookOf, type StepMaker } from '../../support/in-memory/playbooks.ts';

type Act = () => Promise<unknown>;

/** A resource that one write loop changes, and the ways to disturb that loop. The step's address is `it`. */
export interface WriterWorld {
  readonly providers: Providers;
  /** The steps of its dependencies. */
  readonly needs?: readonly StepMaker[];
  /** The step that creates the resource. */
  readonly first: StepMaker;
  /** The step that changes it. */
  readonly second: StepMaker;
  /** The managed values, as somebody else reads them. */
  read(): Promise<unknown>;
  /** The result of `read` after `second`. */
  readonly changed: unknown;
  /** Somebody changes the resource, so that `second` would undo it. */
  readonly edit: Act;
  /** Somebody creates the resource that `first` declares, with other values if it has any. */
  readonly makeNamesake: Act;
  /** The error of a create that meets the namesake, if it is not `STALE`. */
  readonly namesakeCode?: 'ALREADY_EXISTS';
  /** Set if only the cloud can see the edit or the namesake, and answers the step with this outcome. */
  readonly leftToCloud?: { readonly edit: string; readonly namesake: string };
  /** The next write of this step has to wait, and `meanwhile` runs in that wait. */
  delay(step: 'first' | 'second', meanwhile: Act): void;
  /** The cloud carries out the next write of `second`, and its answer is lost. */
  loseAnswer(): void;
  /** The step's outcome after `loseAnswer`, if it is not `changed`. */
  readonly lostOutcome?: 'deleted' | 'uncertain';
  /** Resolves when the run has died, just after its next write. */
  kill(): Promise<void>;
  /** The provider's writes that the cloud did not refuse. */
  writes(): readonly string[];
}

/** Plans and applies, and returns how the step `it` ended. `afterPlan` runs once `apply` has planned again. */
export async function applyIt(house: House, steps: readonly StepMaker[], afterPlan?: Act) {
  const playbook = playbookOf(steps);
  const confirm = digestOf(await house.plan(playbook));
  // The plan's read is old by the time of the write.
  const now = () => {
    house.clock.advance(6000);
    return house.clock.now();
  };
  const ports = afterPlan && house.ports({ clock: { now }, pool: afterFirstRead(house.ports().pool, afterPlan) });
  const { outcome, diagnostics } = at(reportOf(await house.apply(playbook, { confirm }, ports)), 'it');
  return { outcome, codes: codesOf(diagnostics.filter(({ severity }) => severity === 'error')) };
}

export function afterFirstRead(pool: ProviderPool, act: Act): ProviderPool {
  const acts = [act];
  const watched = (session: ReadSession): ReadSession => ({
    ...session,
    observe: async (target) => {
      const seen = await session.observe(target);
      if (target.declaration.address === 'it') await acts.pop()?.();
      return seen;
    },
  });
  return {
    ...pool,
    open: async (request) => {
      const opened = await pool.open(request);
      if (opened.kind !== 'open') return opened;
      const { provider } = opened;
      return { kind: 'open', provider: { ...provider, openSession: () => watched(provider.openSession()) } };
    },
  };
}

export const STALE = { outcome: 'refused', codes: ['STALE'] };

/** What every write loop must do when other people, the network or the machine get in its way. */
export function writerContract(loop: string, open: () => Promise<WriterWorld>): void {
  async function openWorld(isCreated: boolean) {
    const world = await open();
    const house = new House(world.providers);
    const { needs = [] } = world;
    const applied = isCreated ? [...needs, world.first] : needs;
    if (applied.length > 0) await house.applied(playbookOf(applied));
    const earlier = world.writes().length;
    const theirs: unknown[] = [];
    const noting = (act: Act) => async () => {
      await act();
      theirs.push(await world.read());
    };
    return {
      world,
      house,
      steps: [...needs, isCreated ? world.second : world.first],
      writes: () => world.writes().slice(earlier),
      edit: noting(world.edit),
      makeNamesake: noting(world.makeNamesake),
      theirs,
    };
  }
  type Given = Awaited<ReturnType<typeof openWorld>>;

  async function expectEditKept({ world, writes, theirs }: Given, ended: Awaited<ReturnType<typeof applyIt>>) {
    expect([await world.read()]).toEqual(theirs);
    expect(writes()).toEqual([]);
    if (world.leftToCloud === undefined) expect(ended).toEqual(STALE);
    else expect(ended.codes).toEqual([world.leftToCloud.edit]);
  }

  async function expectConverged({ world, house, steps }: Given) {
    await house.applied(playbookOf(steps));
    expect(await world.read()).toEqual(world.changed);
    expect(hasChanges((await house.plan(playbookOf(steps))).plan)).toBe(false);
    expect((await house.log.read('cloud')).openIntents).toEqual([]);
  }

  describe(loop, () => {
    test('leaves an edit that comes before the write', async () => {
      const it = await openWorld(true);
      await expectEditKept(it, await applyIt(it.house, it.steps, it.edit));
    });

    test('leaves an edit that comes during a wait', async () => {
      const it = await openWorld(true);
      it.world.delay('second', it.edit);
      await expectEditKept(it, await applyIt(it.house, it.steps));
    });

    test('goes on after a wait in which nothing changed', async () => {
      const { world, house, steps } = await openWorld(true);
      const waits: string[] = [];
      world.delay('second', async () => waits.push('waited'));
      expect((await applyIt(house, steps)).codes).toEqual([]);
      expect([waits, await world.read()]).toEqual([['waited'], world.changed]);
    });

    test('does not call a write failed whose answer was lost, and converges', async () => {
      const it = await openWorld(true);
      it.world.loseAnswer();
      expect((await applyIt(it.house, it.steps)).outcome).toBe(it.world.lostOutcome ?? 'changed');
      expect(await it.world.read()).toEqual(it.world.changed);
      await expectConverged(it);
    });

    test('is finished by the next run after a kill, which sends nothing twice', async () => {
      const it = await openWorld(true);
      await Promise.race([it.world.kill(), applyIt(it.house, it.steps)]);
      it.house.log.held.clear();
      expect(it.writes()).toHaveLength(1);
      expect((await it.house.log.read('cloud')).openIntents).toHaveLength(1);
      await expectConverged(it);
      expect(it.writes()).toEqual([...new Set(it.writes())]);
    });

    test('does not change a namesake that appears while its create waits', async () => {
      const { world, house, steps, makeNamesake, theirs, writes } = await openWorld(false);
      world.delay('first', makeNamesake);
      const { outcome, codes } = await applyIt(house, steps);
      expect([await world.read()]).toEqual(theirs);
      if (world.leftToCloud !== undefined) return expect(outcome).toBe(world.leftToCloud.namesake);
      expect(writes()).toEqual([]);
      expect(codes).toEqual([world.namesakeCode ?? 'STALE']);
      expect((await house.log.read('cloud')).model.owned.size).toBe(steps.length - 1);
    });
  });
}
