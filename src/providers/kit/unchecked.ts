// The messages about the step key `unchecked`, which lets input through that is newer than a cloud's tables.

import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { InputProblem, PresentObservation } from '../../core/steps/action-spec.ts';
import { editDistance, nearest } from '../../core/text/did-you-mean.ts';
import { isAtOrBelow } from '../../core/value-paths.ts';
import type { WriteOperation } from '../write-records.ts';
import { about } from './linking.ts';

export function uncheckedLine(paths: readonly string[]): string {
  return `unchecked: [${[...new Set(paths)].join(', ')}]`;
}

export function uncheckedHint(tablesDate: string, paths: readonly string[]): string {
  return `If it is newer than infra's tables of ${tablesDate}, write beside "input": ${uncheckedLine(paths)}`;
}

/** Whether a known name is at most two edits away, and differs in more than its numbers, as a later version's would not. */
export function isLikelyTypo(name: string, known: readonly string[]): boolean {
  const withoutNumbers = (text: string) => text.replace(/\d+/g, '0');
  const near = nearest(name, known);
  return (
    near !== null &&
    editDistance(name.toLowerCase(), near.toLowerCase()) <= 2 &&
    !known.some((one) => withoutNumbers(one) === withoutNumbers(name))
  );
}

/** For a name that is more likely misspelt or misplaced than new. */
export function uncheckedMention(tablesDate: string): string {
  return `If it is newer than infra's tables of ${tablesDate}, the step's key "unchecked" lets it through.`;
}

/**
 * `used` are the paths of the input that needed one of the `entries`, and `named` those that another key of the step
 * needs one for. The remarks' own paths start below the key.
 */
export function uncheckedRemarks(
  entries: readonly string[],
  used: readonly string[],
  named: readonly string[] = [],
): InputProblem[] {
  const idle = entries.flatMap((entry, index): InputProblem[] => {
    if ([...used, ...named].some((path) => isAtOrBelow(path, entry))) return [];
    const detail = `"${entry}" is not needed under unchecked: the input has nothing there that infra's tables lack.`;
    return [{ code: 'UNCHECKED_UNUSED', path: [String(index)], detail, hint: 'remove the entry' }];
  });
  if (used.length === 0) return idle;
  const detail = `infra sends these unchecked paths as written, and can't judge their dangers: ${used.join(', ')}.`;
  return [{ code: 'INPUT_UNCHECKED', path: [], detail }, ...idle];
}

/** Warns of the unchecked values that the read `after` a write lacks, unless an earlier apply has sent them too. */
export function unreturnedWarnings(
  { change, observation, declaration }: WriteOperation,
  after: PresentObservation,
): Diagnostic[] {
  const known = (change === 'update' && observation?.kind === 'present' && observation.unreturned) || [];
  const sent = (after.unreturned ?? []).filter((path) => !known.includes(path));
  if (sent.length === 0) return [];
  const detail = `Google accepted the write, but does not return ${sent.join(', ')}. It may have ignored what was sent there.`;
  const hint = "Check the name and its place against Google's documentation.";
  return [about(declaration, diagnostic('UNCHECKED_NOT_RETURNED', detail, { hint }))];
}
