// The messages about the step key `unchecked`, which lets input through that is newer than a cloud's tables.

import { isAtOrBelow } from '../../core/changes/baseline.ts';
import type { InputProblem } from '../../core/steps/action-spec.ts';

export function uncheckedLine(paths: readonly string[]): string {
  return `unchecked: [${[...new Set(paths)].join(', ')}]`;
}

export function uncheckedHint(tablesDate: string, paths: readonly string[]): string {
  return `If it is newer than infra's tables of ${tablesDate}, write beside "input": ${uncheckedLine(paths)}`;
}

/** `used` are the paths of the input that needed one of the `entries`. The remarks' own paths start below the key. */
export function uncheckedRemarks(entries: readonly string[], used: readonly string[]): InputProblem[] {
  const idle = entries.flatMap((entry, index): InputProblem[] => {
    if (used.some((path) => isAtOrBelow(path, entry))) return [];
    const detail = `"${entry}" is not needed under unchecked: the input has nothing there that infra's tables lack.`;
    return [{ code: 'UNCHECKED_UNUSED', path: [String(index)], detail, hint: 'remove the entry' }];
  });
  if (used.length === 0) return idle;
  const detail = `infra sends these unchecked paths as written, and can't judge their dangers: ${used.join(', ')}.`;
  return [{ code: 'INPUT_UNCHECKED', path: [], detail }, ...idle];
}
