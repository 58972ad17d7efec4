import type { Gap, GapReason } from '../../core/documents/gaps.ts';
import { count } from '../text.ts';

/** Each completes "Not checked: ...". */
const WORDS: Readonly<Record<GapReason, (number: number) => string>> = {
  unselected_steps: (number) => `${count(number, 'step')} that --target or --exclude left out`,
  unselected_resources: (number) => `${count(number, 'resource')} that --target or --exclude left out`,
  secrets: (number) => `${count(number, 'secret')} that can't be compared (a new revision sends a secret again)`,
  unread: (number) => `${count(number, 'resource')} that could not be read`,
  no_log: () => 'anything that was applied, because there is no event log',
  unread_log: () => 'the part of the event log that could not be read',
  skipped_checks: (number) => count(number, 'skipped check'),
};

interface Verdict {
  /** The all-clear, for a run without gaps. */
  readonly whole: string;
  /** For a run with gaps. It claims nothing about the whole. */
  readonly partial: string;
}

/** The line of a verdict, in every verb and format. A plain text stays the same with gaps, and is followed by them. */
export function verdictLine(verdict: Verdict | string, gaps: readonly Gap[] = []): string {
  const { whole, partial } = typeof verdict === 'string' ? { whole: verdict, partial: verdict } : verdict;
  if (gaps.length === 0) return whole;
  return `${partial} Not checked: ${gaps.map(gapText).join(', and ')}.`.trim();
}

export function gapText({ reason, count: number }: Gap): string {
  return WORDS[reason](number);
}
