import { editDistance, nearest } from '../../core/text/did-you-mean.ts';

export interface Suggestion<Declared> {
  readonly meant: Declared;
  /** Unless it is near, it is only the least different. */
  readonly isNear: boolean;
}

type Spelling<Declared> = (declared: Declared) => string;

/** The declared resource that a wrong name probably means. Of its `spellings`, the earlier ones count more. */
export function nearestDeclared<Declared>(
  wrong: string,
  all: readonly Declared[],
  spellings: readonly [Spelling<Declared>, ...Spelling<Declared>[]],
): Suggestion<Declared> | null {
  for (const wordOf of spellings) {
    const word = nearest(wrong, all.map(wordOf));
    const meant = all.find((one) => wordOf(one) === word);
    if (meant !== undefined) return { meant, isNear: true };
  }
  const [least] = all
    .map((meant) => ({ meant, edits: editDistance(wrong, spellings[0](meant)) }))
    .sort((a, b) => a.edits - b.edits);
  return least === undefined ? null : { meant: least.meant, isNear: false };
}

export function suggestionHint<Declared>(found: Suggestion<Declared> | null, inWords: Spelling<Declared>): string {
  if (found === null) return 'correct the name, or add a step for that resource';
  const meant = inWords(found.meant);
  return found.isNear ? `did you mean ${meant}?` : `correct the name, or add a step for it; the nearest is ${meant}`;
}
