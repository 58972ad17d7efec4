// Every combination of five choices, less those that can't exist.
import { createHash } from 'node:crypto';
import type { AccessWorld } from './access/table.ts';
import type { ConsentWorld } from './consent/table.ts';
import { type Trait, USES, type Use } from './uses.ts';

export const CHOICES = {
  /** How `blue` is removed. */
  way: ['destroy', 'prune', 'clean-up', 'delete-step', 'replacement', 'rollback', 'authoritative'],
  /** Where its user `shop` is declared. */
  place: ['same-playbook', 'other-playbook', 'needing-stack', 'other-stack', 'unlisted-stack'],
  use: Object.keys(USES) as (keyof typeof USES)[],
  /**
   * The user's step:
   * - `unchanged` still names `blue`, and so does `protected`, which has `protect: true`.
   * - `moving` moves to `green`. A user that can't move, such as a container's content, is pruned.
   * - `failing`: the cloud refuses that write. `crashing`: Cloud Run takes it, but the new revision fails.
   * - `unready`: the write succeeds, but `until` stays false.
   * - `unselected`: the removing run leaves the edited step out. In `failed-earlier`, an earlier run has failed at it.
   */
  step: ['unchanged', 'protected', 'moving', 'failing', 'crashing', 'unready', 'unselected', 'failed-earlier'],
  /** A `retry` confirms the same digest again and then plans anew, while the trouble lasts. */
  run: ['first', 'retry'],
} as const;

export type SmallWorld = { readonly [Dimension in keyof typeof CHOICES]: (typeof CHOICES)[Dimension][number] };

export type World = SmallWorld | AccessWorld | ConsentWorld;

export const nameOf = (world: World) => Object.values(world).join('/');
export const seedOf = (world: World) => createHash('sha256').update(nameOf(world)).digest().readInt32BE();
export const useOf = ({ use }: SmallWorld): Use => USES[use];
export const has = (world: SmallWorld, trait: Trait) => useOf(world).traits.includes(trait);

export const isYandex = ({ use }: SmallWorld) => use.startsWith('yandex');
export const isInOwnStack = ({ place }: SmallWorld) => place === 'same-playbook' || place === 'other-playbook';
/** The user can take a result of the old resource by a template. */
export const seesResults = ({ place }: SmallWorld) => place === 'same-playbook' || place === 'needing-stack';
export const isUnedited = ({ step }: SmallWorld) => step === 'unchanged' || step === 'protected';
export const isLeftOut = ({ step }: SmallWorld) => step === 'unselected' || step === 'failed-earlier';
export const isBroken = ({ step }: SmallWorld) => step === 'failing' || step === 'crashing' || step === 'unready';
/** The way is an apply of the edited playbooks. */
export const isApply = ({ way }: SmallWorld) => way !== 'destroy' && way !== 'clean-up' && way !== 'rollback';
/** The removing run also applies the user's step. */
export const sharesRun = (world: SmallWorld) => isApply(world) && world.place !== 'unlisted-stack' && !isLeftOut(world);
/** A playbook is destroyed as a whole, and a stack only with those that need it. */
export const destroysUser = (world: SmallWorld) => world.way === 'destroy' && seesResults(world);
/** The run that is rolled back also creates the user. Elsewhere, the user comes before `recover --rollback`. */
export const createsUser = (world: SmallWorld) => world.way === 'rollback' && seesResults(world);

export const IMPOSSIBLE: Readonly<Record<string, (world: SmallWorld) => boolean>> = {
  'only Yandex rolls back': (world) => world.way === 'rollback' && !isYandex(world),
  "an authoritative step removes only Google's grants": (world) =>
    world.way === 'authoritative' && (isYandex(world) || !useOf(world).removes.includes('grant')),
  'only a step of its own disables an API': ({ use, way }) => use === 'api' && way !== 'delete-step',
  'some resources are never replaced': (world) => world.way === 'replacement' && has(world, 'irreplaceable'),
  'a result needs a template, and the template its step': (world) =>
    has(world, 'opaque') && (!seesResults(world) || (isUnedited(world) && !keepsOldStep(world))),
  'a live value counts only where the run reads it': (world) =>
    has(world, 'by hand') && !(isInOwnStack(world) && !isLeftOut(world) && (isApply(world) || destroysUser(world))),
  'a successor is a new step in place of the old one': (world) =>
    has(world, 'successor') && (!isInOwnStack(world) || !sharesRun(world) || isUnedited(world) || keepsOldStep(world)),
  'a step outside the run can hold only what it uses': (world) =>
    has(world, 'no use') && !sharesRun(world) && !isUnedited(world),
  'only a revision of Cloud Run crashes': (world) =>
    world.step === 'crashing' && useOf(world).user('').action !== 'google.run.services.ensure',
  'a deleted user neither deploys nor waits': (world) =>
    (has(world, 'bound') || destroysUser(world)) && (world.step === 'crashing' || world.step === 'unready'),
  'a user that the run creates or destroys does not move': (world) =>
    (createsUser(world) || destroysUser(world)) && world.step === 'moving',
  'a user that the run creates is selected': (world) => createsUser(world) && isLeftOut(world),
  'a user with a run of its own always fails earlier': (world) =>
    world.step === 'failed-earlier' && (!isApply(world) || world.place === 'unlisted-stack'),
  'nobody sees the edit of an unlisted stack that is not applied': ({ place, step }) =>
    place === 'unlisted-stack' && step === 'unselected',
  'a run without trouble has no retry': (world) =>
    world.run === 'retry' && (world.step === 'moving' || (has(world, 'no use') && isUnedited(world))),
};

const OTHER_FORMS: readonly SmallWorld['use'][] = [
  'full-name',
  'link',
  'unique-id',
  'url',
  'short-name',
  'yandex-address',
];

/** These worlds can exist, but differ little from another. */
export const REPEATS: Readonly<Record<string, (world: SmallWorld) => boolean>> = {
  'the form of a name matters only in finding the user': ({ use, step, way }) =>
    OTHER_FORMS.includes(use) && step !== 'unchanged' && way !== 'rollback',
  'a retry matters after a run that failed': (world) =>
    world.run === 'retry' && !(isBroken(world) && (sharesRun(world) || destroysUser(world) || createsUser(world))),
  'a user that is unready outside the run has simply moved': (world) =>
    world.step === 'unready' && !sharesRun(world) && !createsUser(world),
};

export function keepsOldStep({ way }: SmallWorld): boolean {
  return way === 'destroy' || way === 'replacement' || way === 'rollback';
}

export function combinations(): SmallWorld[] {
  return CHOICES.use.flatMap((use) =>
    CHOICES.place.flatMap((place) =>
      CHOICES.way.flatMap((way) =>
        CHOICES.step.flatMap((step) => CHOICES.run.map((run) => ({ way, place, use, step, run }))),
      ),
    ),
  );
}

export function allWorlds(): SmallWorld[] {
  return combinations().filter((world) => !Object.values(IMPOSSIBLE).some((rule) => rule(world)));
}

/** Leaves out the repeats, except those that the cover of pairs has. */
export function withoutRepeats(worlds: readonly SmallWorld[]): SmallWorld[] {
  const cover = new Set(coverOfPairs(worlds));
  return worlds.filter((world) => cover.has(world) || !Object.values(REPEATS).some((rule) => rule(world)));
}

/** Few worlds that have every pair of choices that any has. Each is the first with the most missing pairs. */
export function coverOfPairs<One extends World>(worlds: readonly One[]): One[] {
  // In the table's own order, each tie would go to the first choice of a dimension.
  const candidates = worlds
    .map((world) => ({ world, rank: seedOf(world), missing: pairsOf(world) }))
    .sort((one, other) => one.rank - other.rank);
  const cover = new Set<One>();
  while (candidates.some(({ missing }) => missing.length > 0)) {
    const best = candidates.reduce((most, one) => (one.missing.length > most.missing.length ? one : most));
    const covered = new Set(best.missing);
    cover.add(best.world);
    for (const one of candidates) one.missing = one.missing.filter((pair) => !covered.has(pair));
  }
  return worlds.filter((world) => cover.has(world));
}

function pairsOf(world: World): string[] {
  const choices = Object.values(world);
  return choices.flatMap((one, index) => choices.slice(index + 1).map((other) => `${one} ${other}`));
}
