// The values of `--exclude` that name states.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { matchesName } from '../../core/text/pattern.ts';
import type { Call } from '../run/call.ts';
import { isInBucket, STATE_SUFFIX } from './state-files.ts';

/** The word is the state's path, its path below the `source`, a pattern of either, or a folder above it. */
export function namesState(word: string, name: string, source: string, cwd: string): boolean {
  const whole = (path: string) => (isInBucket(path) ? path : resolve(cwd, path)).replace(/\/+$/, '');
  const patterns = [whole(word), `${whole(source)}/${word}`, ...(word.includes('/') ? [`${whole(word)}/*`] : [])];
  return matchesName(word, name) || patterns.some((pattern) => matchesName(pattern, whole(name)));
}

/** Tells a path from a step or a URN, before any source is listed. */
export function looksLikeStates(word: string, { flags, host }: Call): boolean {
  if (isInBucket(word) || flags.fromTerraform.includes(word)) return true;
  if (/^\w+:\w|\[/.test(word)) return false;
  return (
    word.endsWith(STATE_SUFFIX) || /[*?]/.test(word) || (word.includes('/') && existsSync(resolve(host.cwd, word)))
  );
}
