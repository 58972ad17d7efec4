import type { Gap } from '../../core/documents/unchecked-reasons.ts';
import { ending } from './ending.ts';
import { toldGaps } from './gap-words.ts';

export { gapText, toldGaps } from './gap-words.ts';

export interface Verdict {
  readonly whole: string;
  readonly partial: string;
}

/** For the views that do not use `ending` yet. */
export function verdictLine(verdict: Verdict | string, gaps: readonly Gap[] = [], { verbose = false } = {}): string {
  const { whole, partial } = typeof verdict === 'string' ? { whole: verdict, partial: verdict } : verdict;
  return ending({ summary: toldGaps(gaps).length === 0 ? whole : partial, gaps }, { verbose }).summary ?? '';
}
