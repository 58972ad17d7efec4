import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { hasChanges, hasPendingWrite } from '../../../src/core/documents/plan.ts';
import { House, outcomesOf, type Providers } from '../../support/in-memory/house.ts';
import { playbookOf, type StepMaker, type StepOverrides } from '../../support/in-memory/playbooks.ts';

const OWN = ['it', 'drop'];

/** A cloud in which one resource is absent and its dependencies exist. */
export interface ContractWorld {
  readonly providers: Providers;
  /** The steps of its dependencies, where a playbook has to declare them. */
  readonly needs?: readonly StepMaker[];
  /** The cloud answers alike for absent and forbidden resources. */
  readonly hidesAbsence?: boolean;
  /** The step that ensures the resource; its address is `it`. */
  ensure(overrides?: StepOverrides): StepMaker;
  /** The same resource with other values; null if nothing can be updated in place. */
  ensureOther(): StepMaker | null;
  /** The change that `ensureOther` plans, if it is no update. */
  readonly otherChange?: 'move';
  /** The step that deletes it; its address is `drop`. */
  remove(): StepMaker;
  /** A read action whose answer names the resource; null where there is none. */
  list(): { readonly step: StepMaker; readonly names: string } | null;
  /** Changes the resource out of band, or deletes it if it is immutable. */
  changeOutside(): Promise<void>;
  /** Creates the declared resource out of band. */
  makeOutside(): Promise<void>;
  /** From now on this identity may see nothing. */
  forbid(): void;
  /** The change that is planned after `forbid`, if the step is not blocked. */
  readonly forbiddenChange?: 'create';
  close(): Promise<void>;
}

/** What every provider must do for every type of resource, seen through the engine. */
export function providerContract(what: string, open: () => Promise<ContractWorld>): void {
  describe(what, () => {
    let world: ContractWorld;
    let house: House;
    beforeEach(async () => {
      world = await open();
      house = new House(world.providers);
    });
    afterEach(async () => {
      await world.close();
    });

    const only = async (step: StepMaker) => {
      const { plan } = await house.plan(playbookOf([step, ...(world.needs ?? [])]));
      const shown = plan.steps.find(({ address }) => OWN.includes(address));
      if (shown === undefined) throw new Error('no step');
      return { plan, shown };
    };
    const applied = async (step: StepMaker) => {
      const outcomes = outcomesOf(await house.applied(playbookOf([step, ...(world.needs ?? [])])));
      return Object.fromEntries(Object.entries(outcomes).filter(([address]) => OWN.includes(address)));
    };
    const owned = async () => (await house.log.read('cloud')).model.owned.size - (world.needs?.length ?? 0);
    const created = async () => await applied(world.ensure());

    test('an absent resource is created, is then in sync, and leaves nothing to do', async () => {
      expect((await only(world.ensure())).shown).toMatchObject({
        change: 'create',
        present: world.hidesAbsence === true ? 'unknown' : false,
      });
      expect(await created()).toEqual({ it: 'changed' });
      const report = await only(world.ensure({ reconcile: 'report' }));
      expect(report.shown).toMatchObject({ change: 'none', drift: 'in_sync' });
      const again = await only(world.ensure());
      expect(again.shown).toMatchObject({ change: 'none', present: true, record: null });
      expect(hasChanges(again.plan)).toBe(false);
    });

    test('plans before and after an apply do not depend on the date, and write nothing', async () => {
      const first = await only(world.ensure());
      house.clock.advance(86_400_000);
      const second = await only(world.ensure());
      expect(second.plan.digest).toBe(first.plan.digest);
      expect(house.log.rows).toEqual([]);
    });

    test('an out-of-band change is detected and reverted', async () => {
      await created();
      await world.changeOutside();
      const { shown } = await only(world.ensure({ reconcile: 'report' }));
      expect(shown.drift).toBe(world.ensureOther() === null ? 'missing' : 'modified');
      const { plan, shown: mending } = await only(world.ensure());
      expect(hasPendingWrite(mending)).toBe(true);
      expect(plan.digest).not.toBeNull();
      expect(await applied(world.ensure())).toEqual({ it: 'changed' });
      expect(hasChanges((await only(world.ensure())).plan)).toBe(false);
    });

    test('a changed declaration updates in place and converges', async () => {
      await created();
      const other = world.ensureOther();
      if (other === null) return;
      const { shown } = await only(other);
      expect(shown.change).toBe(world.otherChange ?? 'update');
      expect(Object.keys(shown.diff)).not.toEqual([]);
      expect(await applied(other)).toEqual({ it: 'changed' });
      expect(hasChanges((await only(other)).plan)).toBe(false);
      expect(await owned()).toBe(1);
    });

    test('an existing resource is found or adopted without a write', async () => {
      await world.makeOutside();
      expect((await only(world.ensure())).shown).toMatchObject({ change: 'none', record: 'own' });
      const adopt = world.ensure({ reconcile: 'adopt' });
      expect((await only(adopt)).shown).toMatchObject({ change: 'adopt', record: 'own' });
      expect(await applied(adopt)).toEqual({ it: 'adopted' });
      expect(house.log.intents).toEqual([]);
      expect(hasChanges((await only(adopt)).plan)).toBe(false);
      expect(hasChanges((await only(world.ensure())).plan)).toBe(false);
    });

    test('an absent resource is not adopted', async () => {
      expect((await only(world.ensure({ reconcile: 'adopt' }))).shown.change).toBe('blocked');
    });

    test('a second delete is a no-op', async () => {
      await created();
      expect((await only(world.remove())).shown).toMatchObject({ change: 'delete', present: true });
      expect(await applied(world.remove())).toEqual({ drop: 'deleted' });
      expect(await applied(world.remove())).toEqual({ drop: 'absent' });
      expect(hasChanges((await only(world.remove())).plan)).toBe(false);
      expect(await owned()).toBe(0);
    });

    test('deleting a resource that never existed is a no-op, or is refused if absence cannot be proved', async () => {
      const expected =
        world.hidesAbsence === true ? { change: 'blocked', present: 'unknown' } : { change: 'none', present: false };
      expect((await only(world.remove())).shown).toMatchObject(expected);
    });

    test('a list or a read of its parent finds it', async () => {
      await created();
      const listing = world.list();
      if (listing === null) return;
      const report = await house.applied(playbookOf([listing.step]));
      expect(report.steps[0]?.outcome).toBe('read');
      expect(JSON.stringify(report.steps[0]?.resource)).toContain(listing.names);
    });

    test('an invisible resource is unchecked, never missing, and is not deleted', async () => {
      await created();
      world.forbid();
      const { shown } = await only(world.ensure({ reconcile: 'report' }));
      expect(shown.drift).toBe('unchecked');
      expect(shown.present).toBe('unknown');
      const { shown: enforced } = await only(world.ensure());
      expect(enforced.present).toBe('unknown');
      expect(enforced.change).toBe(world.forbiddenChange ?? 'blocked');
      expect((await only(world.remove())).shown.change).toBe('blocked');
    });
  });
}
