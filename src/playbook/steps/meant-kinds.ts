// Finds the kinds that a wrong name means. Another kind than was meant misleads, so in doubt it finds none.

import type { GuessTables } from '../../core/steps/action-tables.ts';
import type { ActionCatalogue } from '../../core/steps/catalogue.ts';
import { editDistance, nearest } from '../../core/text/did-you-mean.ts';
import { lastKey } from '../../core/text/last-part.ts';
import { once, onceWeakly } from '../../core/values/value.ts';

const MOST_KINDS = 5;
/** With one other letter, a shorter name is another service: `mdb` and `ydb`. */
const LETTERS_PER_EDIT = 5;

export const withoutLast = (name: string) => name.slice(0, Math.max(0, name.lastIndexOf('.')));
export const serviceOf = (name: string) => name.split('.')[1] ?? '';

/** `google_sql_user` for `google.sql.user`. */
export const asTerraformType = (name: string) => name.replace(/\.|-|(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase();

/** The same for `cryptoKeys` and `crypto_key`. */
function stemOf(word: string): string {
  const letters = word.toLowerCase().replace(/[-_.]/g, '');
  return letters.replace(/ies$/, 'y').replace(/[es]{1,4}$/, '');
}

/** The usual actions, and those of the nearest service. Thousands of steps may have the same mistake. */
export const actionsByService = onceWeakly((catalogue: ActionCatalogue) =>
  once((service) => catalogue.actionNames(`${catalogue.provider}.${service}`)),
);

export interface MeantKinds {
  readonly kinds: readonly string[];
  readonly place?: 'region' | 'zone' | 'global' | undefined;
  /** The name spells a type of Terraform, for which this action stands. */
  readonly ofType?: string;
}

/** `guess` is an action without its ending. */
export function meantKinds(guess: string, catalogue: ActionCatalogue, tables: GuessTables | undefined): MeantKinds {
  const { service, words, kinds, isMisspelt } = inService(guess, catalogue);
  if (kinds.includes(guess)) return { kinds: [guess] };
  const stem = stemOf(words.join('').replace(/^regional/, 'region'));
  const own = tables?.ownNames(service).find(({ name, kind }) => stemOf(name) === stem && kinds.includes(kind));
  if (own?.place !== undefined) return { kinds: [own.kind], place: own.place };
  const named = kindsNamed(words, kinds);
  if (named.length > 0 && !isMisspelt) return { kinds: named };
  if (own !== undefined) return { kinds: [own.kind] };
  const type = tables?.actionOfType(asTerraformType(guess));
  if (type)
    return { kinds: [withoutLast(type.action)], ofType: type.action, ...(type.isRegional && { place: 'region' }) };
  return { kinds: named.length > 0 ? named : misspeltKinds(words, kinds) };
}

/** The service that a name means, with its kinds and the words after it. The service is empty if there is none. */
export function inService(guess: string, catalogue: ActionCatalogue) {
  const [, first = '', ...words] = guess.split('.');
  const actionsNear = actionsByService(catalogue);
  const within = (service: string, rest: readonly string[], isMisspelt = false) => {
    const actions = actionsNear(service).filter((action) => serviceOf(action) === service);
    return { service, words: rest, kinds: [...new Set(actions.map(withoutLast))], isMisspelt };
  };
  const bare = first.toLowerCase().replace(/^(cloud|managed)|[-_]/g, '');
  if (first === '') return within('', words);
  for (const spelling of new Set([first, bare, `cloud${bare}`, `${bare}admin`])) {
    const found = within(spelling, words);
    if (found.kinds.length > 0) return found;
  }
  // A family of services may stand before it, as in `mdb.postgresql.users`.
  const inner = words.length > 1 ? within(words[0] ?? '', words.slice(1)) : null;
  if (inner?.kinds.length) return inner;
  const near = nearest(first, new Set(actionsNear(first).map(serviceOf))) ?? '';
  const letters = (word: string) => [...word].sort().join();
  const isTypo = letters(first) === letters(near) || editDistance(first, near) * LETTERS_PER_EDIT <= near.length;
  return within(isTypo ? near : '', words, true);
}

const wordsOf = (kind: string) => kind.split('.').slice(2);

/** The kinds that end in the last word, whatever stands between, the shortest first. */
function kindsNamed(words: readonly string[], kinds: readonly string[]): readonly string[] {
  const named = kinds.filter((kind) => stemOf(lastKey(kind)) === stemOf(words.at(-1) ?? ''));
  const whole = named.filter((kind) => wordsOf(kind).map(stemOf).join() === words.map(stemOf).join());
  const found = words.length > 1 && whole.length > 0 ? whole : named;
  return found.toSorted((a, b) => a.length - b.length).slice(0, MOST_KINDS);
}

/** Each word must be similar. As a whole, `google.sqladmin.users` is very like `google.sqladmin.tiers`. */
function misspeltKinds(words: readonly string[], kinds: readonly string[]): readonly string[] {
  const isSimilar = (word: string, known = '') =>
    (nearest(word, [known]) !== null && editDistance(word, known) <= 2) || isShortFor(word, known);
  const distance = (kind: string) => editDistance(words.join(), wordsOf(kind).join());
  return kinds
    .filter(
      (kind) => wordsOf(kind).length === words.length && words.every((word, at) => isSimilar(word, wordsOf(kind)[at])),
    )
    .sort((a, b) => distance(a) - distance(b))
    .slice(0, 1);
}

/** As `subnets` is for `subnetworks`. A further word would make another kind. */
function isShortFor(word: string, known: string): boolean {
  return /^[a-z]{5,}$/.test(word) && /^[a-z]+$/.test(known) && known.startsWith(word.replace(/s$/, ''));
}
