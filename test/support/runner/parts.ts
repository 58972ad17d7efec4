import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';

const FILES = readdirSync(new URL('../..', import.meta.url), {
  recursive: true,
  encoding: 'utf8',
})
  .filter((name) => name.endsWith('.ts'))
  .map((name) => ['test', ...name.split(sep)].join('/'))
  .sort();

export const TEST_FILES: readonly string[] = FILES.filter((file) => file.endsWith('.test.ts'));
export const HELPER_FILES: readonly string[] = FILES.filter((file) => !file.endsWith('.test.ts'));

/** Their tests have no suffix, but they test the repository and the emulators, and not the product. */
const NEVER_QUICK = /^test\/(architecture|emulator)\//;

/** The tests of `npm run test:live` rehearse that script. */
const SLOW = /\.slow\.test\.ts$|^test\/whole-product\/live\//;

/** `npm test` runs the quick part, and `npm run test:<part>` each other one. */
export function partOf(file: string): 'quick' | 'full' | 'slow' | 'servers' {
  if (file.endsWith('.server.test.ts')) return 'servers';
  if (SLOW.test(file)) return 'slow';
  return /\.(full|cli|e2e)\.test\.ts$/.test(file) || NEVER_QUICK.test(file) ? 'full' : 'quick';
}

/** A seeded test takes its number of cases from `casesOf`. */
export function isSeeded(file: string): boolean {
  return /^import .*\bcasesOf\b/m.test(readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8'));
}
