// Builds the ending of every report from data: the failures, the summary, its facts, the digest and the next steps, in that order.

import { type Advice, type Hint, splitAtLines } from '../../core/command-hints.ts';
import { distinctBy } from '../../core/distinct.ts';
import { type Gap, type GapReason, isIncomplete } from '../../core/documents/unchecked-reasons.ts';
import { escapeHint } from '../text.ts';
import { failureWarnings, notCheckedWords } from './gap-words.ts';
import { type Detail, type Line, lineText, NOT_CHECKED, type View, wantsEverything } from './view.ts';

/** A run that found nothing, as in `No drift: 29 in sync.` */
export interface AllClear {
  /** Null if only the counts may be claimed. */
  readonly verdict: string | null;
  /** Without a full stop. Empty if there is nothing to count. */
  readonly counts: string;
}

/** One way on. Steps with the same label are shown as one. */
export interface NextStep {
  /** Ends with a colon if lines follow. */
  readonly label: string | { readonly advice: Advice };
  /** Commands to type, or text to paste. */
  readonly lines?: readonly Line[];
}

export interface Ending {
  /** A text is a whole sentence that claims no all-clear, as in `Drift: 1 modified, 28 in sync.` */
  readonly summary: string | AllClear;
  readonly gaps?: readonly Gap[] | undefined;
  /** Further words for "Not checked", of limits that are no gaps in the JSON. Escaped. */
  readonly limits?: readonly string[];
  /** Further results, such as each stack's counts or the list price. They give no advice. */
  readonly facts?: readonly Line[];
  readonly digest?: string | null;
  readonly next?: readonly NextStep[];
}

export function ending(
  { summary, gaps = [], limits = [], facts = [], digest = null, next = [] }: Ending,
  detail: Pick<Detail, 'verbose' | 'names'>,
): Pick<View, 'failures' | 'summary' | 'closing'> {
  const verbose = wantsEverything(detail);
  const unchecked = [...notCheckedWords(gaps, verbose), ...limits].join(verbose ? '; ' : ', ');
  return {
    failures: failureWarnings(gaps, verbose),
    summary: `${sentenceOf(summary, gaps)}${unchecked === '' ? '' : ` ${NOT_CHECKED} ${unchecked}.`}`,
    closing: [...distinctFacts(facts), ...(digest === null ? [] : [`Digest: ${digest}`]), ...nextLines(next)],
  };
}

/** The warnings and the summary, for an output that is no view. */
export function endingTexts(parts: Pick<Ending, 'summary' | 'gaps'>): readonly string[] {
  const { failures = [], summary } = ending(parts, { verbose: false });
  return [...failures.map(({ text }) => `warning: ${text}`), summary ?? ''];
}

const INCOMPLETE = 'Incomplete';

function sentenceOf(summary: Ending['summary'], gaps: readonly Gap[]): string {
  if (typeof summary === 'string') return isIncomplete(gaps) ? `${summary} ${INCOMPLETE}.` : summary;
  const verdict = isIncomplete(gaps) ? INCOMPLETE : summary.verdict;
  return `${[verdict, summary.counts].filter(Boolean).join(': ')}.`;
}

/** The all-clear for a heading, which a failure replaces there too. */
export function headlineVerdict({ verdict, counts }: AllClear, gaps: readonly Gap[] = []): string {
  return isIncomplete(gaps) ? INCOMPLETE : (verdict ?? counts);
}

/** These gaps count whole resources. */
const OF_RESOURCES: readonly GapReason[] = [
  'unselected_resources',
  'unconverted_resources',
  'other_providers',
  'leaving_instances',
];
/** These leave out whole resources too, and nobody knows how many. */
const OF_OWNERS: readonly GapReason[] = ['unlisted_stacks', 'excluded_states'];

/**
 * The all-clear of `drift`: `No drift: 3 in sync`, or `1 of 3 in sync` if whole resources were left out. `others` are
 * further counts, such as `1 ignored`, and `compared` is the number of all resources in the report.
 */
export function noDrift(
  { inSync, compared = inSync, others = [] }: { inSync: number; compared?: number; others?: readonly string[] },
  gaps: readonly Gap[],
): AllClear {
  const leftOut = gaps
    .filter(({ reason }) => OF_RESOURCES.includes(reason))
    .reduce((sum, { count, cloudless = 0 }) => sum + count - cloudless, 0);
  const isWhole = leftOut === 0 && !gaps.some(({ reason }) => OF_OWNERS.includes(reason));
  const synced = leftOut === 0 ? `${inSync} in sync` : `${inSync} of ${compared + leftOut} in sync`;
  return { verdict: isWhole ? 'No drift' : null, counts: [synced, ...others].join(', ') };
}

/** A step for each run of sentences, with the lines to paste that follow it. */
export function hintSteps(hint: Hint): readonly NextStep[] {
  const steps: { prose: Hint; lines: string[] }[] = [];
  for (const piece of splitAtLines(escapeHint(hint))) {
    if ('prose' in piece) steps.push({ prose: piece.prose, lines: [] });
    else steps.at(-1)?.lines.push(`  ${piece.line}`);
  }
  return steps.map(({ prose, lines }) => ({
    label: { advice: trimmed(prose) },
    lines: lines.length === 0 ? [] : [{ snippet: lines.join('\n') }],
  }));
}

function trimmed(prose: Hint): Advice {
  const parts = [prose].flat().filter((part) => part !== '');
  return parts.map((part, at) => {
    if (typeof part !== 'string') return part;
    const start = at === 0 ? part.trimStart() : part;
    return at === parts.length - 1 ? start.trimEnd() : start;
  });
}

function nextLines(next: readonly NextStep[]): readonly Line[] {
  return [...Map.groupBy(next, ({ label }) => lineText(label))].flatMap(([text, steps]) => [
    steps[0]?.label ?? text,
    ...distinctBy(
      steps.flatMap(({ lines = [] }) => lines),
      lineText,
    ),
  ]);
}

/** An indented line is an item below the line before it, and two lists may have the same item. */
function distinctFacts(facts: readonly Line[]): readonly Line[] {
  const texts = facts.map(lineText);
  return facts.filter((_, at) => texts[at]?.startsWith(' ') || texts.indexOf(texts[at] ?? '') === at);
}
