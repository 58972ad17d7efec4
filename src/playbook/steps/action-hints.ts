// Finds the action that an unknown name means. A hint with another kind misleads, so in doubt it names none.
import { advice, finished } from '../../core/command-hints.ts';
import type { DiagnosticFields } from '../../core/diagnostics.ts';
import type { ActionCatalogue } from '../../core/steps/catalogue.ts';
import { nearest } from '../../core/text/did-you-mean.ts';

const MOST_KINDS = 5;

const withoutLast = (name: string) => name.slice(0, Math.max(0, name.lastIndexOf('.')));
const lastOf = (name: string) => name.slice(name.lastIndexOf('.') + 1);
const isSimilar = (word: string, known: string) => nearest(word, [known]) !== null;
const alternatives = (names: readonly string[]) => names.map((name) => `"${name}"`).join(' or ');

/** The same for `cryptoKeys` and `crypto_key`. */
function stemOf(word: string): string {
  const letters = word.toLowerCase().replace(/[-_]/g, '');
  return letters.replace(/ies$/, 'y').replace(/[es]{1,4}$/, '');
}

export function unknownActionHint(name: string, service: string | null, catalogue: ActionCatalogue): DiagnosticFields {
  const { provider } = catalogue;
  const prefix = service === null ? provider : `${provider}.${service.split('.', 1)[0]}`;
  const full = name.startsWith(`${provider}.`) ? name : `${prefix}.${name}`;
  const actions = [...new Set(catalogue.actionNames(full))];
  const completed = actions.find((known) => known.endsWith(`.${name}`));
  if (service === null && completed) return { hint: `did you mean "${completed}"? The short form needs \`service:\`` };

  const kinds = [...new Set(actions.map(withoutLast))];
  const exact = [full, withoutLast(full)].find((kind) => kinds.includes(kind));
  if (exact !== undefined) return { hint: hintAmong([exact], full, actions) };
  const named = [withoutLast(full), full].map((guess) => kindsNamed(guess, kinds)).find(({ length }) => length > 0);
  if (named !== undefined) return { hint: hintAmong(named, full, actions) };
  const misspelt = misspeltKind(withoutLast(full), kinds);
  const listing = advice`\`${finished('infra explain UNKNOWN_ACTION')}\`, docs/reference/actions.md lists all`;
  const guessedType = withoutLast(full).replace(/\.|-|(?<=[a-z])(?=[A-Z])/g, '_');
  return {
    hint: misspelt === null ? listing : hintAmong([misspelt], full, actions),
    inPlaybook: { unknownWord: { guessedType: guessedType.toLowerCase() } },
  };
}

/** The kinds of the guess's service that end in its last word, whatever stands between, the shortest first. */
function kindsNamed(guess: string, kinds: readonly string[]): readonly string[] {
  const [, service = '', ...words] = guess.split('.');
  if (words.length === 0) return [];
  const serviceOf = (kind: string) => kind.split('.')[1] ?? '';
  const meant = nearest(service, new Set(kinds.map(serviceOf)));
  const named = kinds.filter((kind) => serviceOf(kind) === meant && stemOf(lastOf(kind)) === stemOf(lastOf(guess)));
  const whole = named.filter((kind) => kind.split('.').slice(2).map(stemOf).join() === words.map(stemOf).join());
  const found = words.length > 1 && whole.length > 0 ? whole : named;
  return found.toSorted((a, b) => a.length - b.length).slice(0, MOST_KINDS);
}

/** Each word must be similar. As a whole, `google.sqladmin.users` is very like `google.sqladmin.tiers`. */
function misspeltKind(guess: string, kinds: readonly string[]): string | null {
  const words = guess.split('.');
  const isClose = (known: readonly string[]) =>
    known.length === words.length && words.every((word, at) => isSimilar(word, known[at] ?? ''));
  return nearest(
    guess,
    kinds.filter((kind) => isClose(kind.split('.'))),
  );
}

/** The ending is compared apart. As a whole, `topics.create` is very like `topics.delete`. */
function hintAmong(kinds: readonly string[], written: string, actions: readonly string[]): string {
  const endingsOf = (kind: string) => actions.filter((action) => withoutLast(action) === kind).map(lastOf);
  const meant = kinds.flatMap((kind) => {
    const ending = nearest(lastOf(written), endingsOf(kind));
    return ending === null ? [] : `${kind}.${ending}`;
  });
  if (meant.length > 0) return `did you mean ${alternatives(meant)}?`;
  const endings = [...new Set(kinds.flatMap(endingsOf))].join(', ');
  return kinds.includes(written) || kinds.includes(withoutLast(written))
    ? `the actions of this kind end in: ${endings}`
    : `did you mean the kind ${alternatives(kinds)}? Its actions end in: ${endings}`;
}
