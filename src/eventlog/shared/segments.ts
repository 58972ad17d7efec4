import { type Diagnostic, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { type ChainReport, ChainWalk, prevOf } from '../rows/hash-chain.ts';
import { linesIn } from '../rows/lines.ts';
import type { RetryingStore } from '../stores/retrying-store.ts';

/** The most segments that are fetched at once. */
export const BATCH = 32;

export function twelveDigits(number: number): string {
  return String(number).padStart(12, '0');
}

export function segmentName(number: number): string {
  return `log/${twelveDigits(number)}.jsonl`;
}

/** The age of each segment from `first` on, by its number. */
export async function listSegments(store: RetryingStore, first: number, most?: number): Promise<Map<number, number>> {
  const ages = new Map<number, number>();
  for (const { name, ageMs } of await store.list('log/', `log/${twelveDigits(first)}`, most)) {
    const number = Number(/^log\/(\d{12})\.jsonl$/.exec(name)?.[1]);
    if (number >= first) ages.set(number, ageMs);
  }
  return ages;
}

export function numbersFrom(first: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => first + index);
}

/**
 * Checks neighbouring segments without those before them. Returns the hash that they follow, and the hashes that may
 * follow them. Null if they are no whole chain, or begin with another tool's row, which names no hash.
 */
export function endsOfChain(segments: readonly Buffer[]): { prev: string; links: readonly string[] } | null {
  const lines = segments.map((bytes) => linesIn(bytes));
  const first = lines[0]?.[0];
  const prev = first === undefined ? null : prevOf(first);
  if (prev === null || !lines.every((own) => own.at(-1)?.terminated)) return null;
  const chain = new ChainWalk(null, [prev]);
  for (const line of lines.flat()) chain.add(line);
  return (chain.report.firstBad ?? chain.notJson) === null ? { prev, links: chain.links } : null;
}

/** CHAIN_BROKEN, with the row to blame if there is one. */
export class BrokenLog extends DiagnosticError {
  readonly firstBad: ChainReport['firstBad'];

  constructor(why: Diagnostic, firstBad: ChainReport['firstBad'] = null) {
    super([why]);
    this.firstBad = firstBad;
  }
}

export function brokenLog(detail: string, hint = 'restore it from a backup, or from an older version'): BrokenLog {
  return new BrokenLog(diagnostic('CHAIN_BROKEN', detail, { hint }));
}
