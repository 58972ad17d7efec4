import { upperFirst } from '../../../core/text/characters.ts';
import type { Keys } from '../../../core/value-paths.ts';
import type { Value } from '../../../core/values/value.ts';

/** A piece of each element's string, and the path after which its column is named. */
interface Piece {
  readonly texts: readonly string[];
  readonly path: Keys;
}

/** How a loop turns the values that differ between its elements into columns. */
export interface ColumnStyle {
  /** The names for the column of the value at `path`, the best first. */
  namesOf(path: Keys): readonly string[];
  /** Cuts differing strings, so that the pieces that they share stay out of the columns. */
  piecesOf(texts: readonly string[], path: Keys): readonly Piece[];
  /** Whether lists of equally many maps get a column for each member, and not one for the whole list. */
  splitsList(lists: readonly (readonly Value[])[]): boolean;
  /** Whether two fields with the same values read one column. */
  readonly sharesColumns: boolean;
}

export const PLAIN_COLUMNS: ColumnStyle = {
  namesOf: (path) => path.slice(-1),
  piecesOf(texts, path) {
    const start = /^[a-z]\w*\/(\S*\/)?/.exec(texts[0] ?? '')?.[0] ?? '';
    return cutAt(texts.every((text) => text.startsWith(start)) ? start.length : 0, texts, path);
  },
  splitsList: () => true,
  sharesColumns: false,
};

const COLLECTION = /^(?!roles$)([a-z][A-Za-z]*s|b|o)$/;

export const SHORT_COLUMNS: ColumnStyle = {
  namesOf(path) {
    const keys = path.slice(path.length > 1 && path[0] === 'input' ? 1 : 0);
    const names = keys.map((_, index) => camelCase(keys.slice(-index - 1)).replace(/Enable$/, 'Enabled'));
    // Inside an object, one word such as `enabled` or `ttl` says too little.
    return names.length > 1 && /^[a-z]+$/.test(names[0] ?? '') ? names.slice(1) : names;
  },
  piecesOf(texts, path) {
    const rows = texts.map((text) => text.split('/'));
    const [first = []] = rows;
    const isShared = (index: number) => rows.every((row) => row[index] === first[index]);
    const follows = (index: number) => isShared(index - 1) && COLLECTION.test(first[index - 1] ?? '');
    const start = first.findIndex((_, index) => !isShared(index));
    if (texts.some((text) => /\s/.test(text))) return [{ texts, path }];
    if (!follows(start)) return insideBrackets(texts, path);
    const hasOnlyIds =
      rows.every(({ length }) => length === first.length) &&
      first.every((_, index) => isShared(index) || follows(index));
    if (!hasOnlyIds) return cutAt(first.slice(0, start).join('/').length + 1, texts, path);
    return first.flatMap((_, index) => [
      ...(index === 0 ? [] : [{ texts: texts.map(() => '/'), path }]),
      {
        texts: rows.map((row) => row[index] ?? ''),
        path: index === first.length - 1 ? path : [(first[index - 1] ?? '').replace(/^b$/, 'bucket').replace(/s$/, '')],
      },
    ]);
  },
  // The columns of several maps could be told apart only by numbers.
  splitsList: ([list = []]) => list.length === 1,
  sharesColumns: true,
};

function camelCase(keys: Keys): string {
  return keys.map((key, index) => (index === 0 ? key : upperFirst(key))).join('');
}

/** Cuts texts such as `pool[web/app]` into pieces, so that only `web` needs a column if they differ only there. */
function insideBrackets(texts: readonly string[], path: Keys): Piece[] {
  const [, start = '', ending = ''] = /^([^[]+\[)[^/]*(.*\])$/.exec(texts[0] ?? '') ?? [];
  if (start === '' || !texts.every((text) => text.startsWith(start) && text.endsWith(']'))) return [{ texts, path }];
  const end = texts.every((text) => text.endsWith(ending)) ? ending : ']';
  return [() => start, (text: string) => text.slice(start.length, -end.length), () => end].map((pieceOf) => ({
    texts: texts.map(pieceOf),
    path,
  }));
}

function cutAt(length: number, texts: readonly string[], path: Keys): Piece[] {
  return [
    { texts: texts.map((text) => text.slice(0, length)), path },
    { texts: texts.map((text) => text.slice(length)), path },
  ];
}
