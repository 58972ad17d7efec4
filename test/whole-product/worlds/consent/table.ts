// The worlds of consent. The store `blue` has a history of protection. Then one edit removes it, with or without a word.
import { STORES, type Store } from './stores.ts';

export const CONSENT_CHOICES = {
  family: ['consent'],
  store: Object.keys(STORES) as (keyof typeof STORES)[],
  /**
   * - `true-removed`, `false-removed`: applied with that `protect`, and then without it.
   * - `replaced-once`: replaced under `protect: false`, and then applied without it.
   * - `guarded`: the cloud's own protection is on; for a database, its parent's.
   */
  history: ['untouched', 'true-removed', 'false-applied', 'false-removed', 'replaced-once', 'guarded', 'parent-true'],
  /**
   * - `succeeded`: pruned while another of its kind is created. `deleted`: by a delete step.
   * - `parent-pruned` has an entry for the parent. Under `parent-deleted`, the store stays declared.
   */
  removal: ['pruned', 'succeeded', 'destroyed', 'replaced', 'deleted', 'parent-pruned', 'parent-deleted'],
  /** What allows the delete: an entry of `unprotect`, one for a similar URN, or `protect: false`. */
  word: ['no-word', 'entry', 'other-entry', 'own-false', 'defaults-false'],
} as const;

export type ConsentWorld = {
  readonly [Dimension in keyof typeof CONSENT_CHOICES]: (typeof CONSENT_CHOICES)[Dimension][number];
};
type Condition = (world: ConsentWorld) => boolean;

export const storeOf = ({ store }: ConsentWorld): Store => STORES[store];
export const keepsStep: Condition = ({ removal }) => ['destroyed', 'replaced', 'parent-deleted'].includes(removal);
const isPrune: Condition = (world) => !keepsStep(world) && world.removal !== 'deleted';
const isKey: Condition = ({ store }) => store.endsWith('key');

const IMPOSSIBLE: Readonly<Record<string, Condition>> = {
  'the store has no parent': (world) =>
    !storeOf(world).parent && [world.history, world.removal].some((choice) => choice.startsWith('parent')),
  'the cloud has no protection for it': (world) => world.history === 'guarded' && !storeOf(world).guard,
  'no edit replaces it': (world) => world.history === 'replaced-once' && !storeOf(world).edit,
  "a key can't be replaced": (world) => isKey(world) && world.removal === 'replaced',
  'a removed step has no word': (world) => isPrune(world) && world.word === 'own-false',
  "a Yandex database's steps need the ensure step of their cluster": ({ store, removal }) =>
    store === 'yandex-database' && removal === 'parent-deleted',
};

export function consentWorlds(): ConsentWorld[] {
  const all = CONSENT_CHOICES.store.flatMap((store) =>
    CONSENT_CHOICES.history.flatMap((history) =>
      CONSENT_CHOICES.removal.flatMap((removal) =>
        CONSENT_CHOICES.word.map((word) => ({ family: 'consent' as const, store, history, removal, word })),
      ),
    ),
  );
  return all.filter((world) => !Object.values(IMPOSSIBLE).some((rule) => rule(world)));
}

type Fate = 'stays' | 'goes';

/** The promises of docs/reference/deletion.md. The first that applies decides. */
const RULES: readonly (readonly [Fate, because: string, Condition])[] = [
  ['stays', 'a delete step takes no declared data along', ({ removal }) => removal === 'parent-deleted'],
  ['stays', 'an applied protect: true outlasts its line', ({ history }) => history === 'true-removed'],
  [
    'goes',
    'an entry frees one database of a guarded instance that stays declared',
    ({ store, history, removal, word }) =>
      store === 'database' && history === 'guarded' && removal === 'pruned' && word === 'entry',
  ],
  [
    'goes',
    "a delete step's own protect: false frees it from its parent's guard",
    ({ store, removal, word }) => store === 'database' && removal === 'deleted' && word === 'own-false',
  ],
  ['stays', "the cloud's own protection is on", ({ history }) => history === 'guarded'],
  ['goes', 'protect: false is applied', ({ history }) => history === 'false-applied'],
  [
    'goes',
    'a delete step waives the default protection, and for a key it needs its own word',
    (world) => world.removal === 'deleted' && (!isKey(world) || world.word === 'own-false'),
  ],
  ['stays', 'its parent has protect: true', ({ history }) => history === 'parent-true'],
  ['stays', 'a key takes two applies', isKey],
  [
    'goes',
    'an entry counts in a prune and in destroy',
    ({ removal, word }) => word === 'entry' && removal !== 'replaced',
  ],
  [
    'goes',
    'any protect: false counts in destroy',
    ({ removal, word }) => removal === 'destroyed' && word.endsWith('false'),
  ],
  [
    'goes',
    "the step's own protect: false counts in a replacement",
    ({ removal, word }) => removal === 'replaced' && word === 'own-false',
  ],
];

export function fateOf(world: ConsentWorld): { readonly fate: Fate; readonly because: string } {
  const [fate, because] = RULES.find(([, , applies]) => applies(world)) ?? ['stays', 'it is protected by default'];
  return { fate, because };
}
