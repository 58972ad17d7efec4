// Builds the ending of every report from data: the summary, its facts, the digest and the next steps, in that order.

import type { Gap } from '../../core/documents/unchecked-reasons.ts';
import { groupBy } from '../../core/graph.ts';
import { verdictLine } from './verdict-line.ts';
import { type Line, lineText, type View } from './view.ts';

/** A run that found nothing, as in `No drift: 29 in sync.` */
export interface AllClear {
  readonly verdict: string;
  /** Without a full stop. Empty if there is nothing to count. */
  readonly counts: string;
}

/** One way on. Steps with the same label are shown as one. */
export interface NextStep {
  /** Ends with a colon if lines follow. */
  readonly label: string;
  /** Commands to type, or text to paste. */
  readonly lines?: readonly Line[];
}

export interface Ending {
  /** A text is a whole sentence that claims no all-clear, as in `Drift: 1 modified, 28 in sync.` */
  readonly summary: string | AllClear;
  readonly gaps?: readonly Gap[] | undefined;
  /** Further results, such as each stack's counts or the list price. They give no advice. */
  readonly facts?: readonly Line[];
  readonly digest?: string | null;
  readonly next?: readonly NextStep[];
}

export function ending(
  { summary, gaps = [], facts = [], digest = null, next = [] }: Ending,
  detail: { readonly verbose: boolean },
): Pick<View, 'summary' | 'closing'> {
  return {
    summary: verdictLine(sentenceOf(summary), gaps, detail),
    closing: [...distinct(facts), ...(digest === null ? [] : [`Digest: ${digest}`]), ...nextLines(next)],
  };
}

function sentenceOf(summary: Ending['summary']): string {
  if (typeof summary === 'string') return summary;
  return summary.counts === '' ? `${summary.verdict}.` : `${summary.verdict}: ${summary.counts}.`;
}

function nextLines(next: readonly NextStep[]): readonly Line[] {
  return [...groupBy(next, ({ label }) => label)].flatMap(([label, steps]) => [
    label,
    ...distinct(steps.flatMap(({ lines = [] }) => lines)),
  ]);
}

function distinct(lines: readonly Line[]): readonly Line[] {
  return [...new Map(lines.map((line) => [lineText(line), line])).values()];
}
