import { readdirSync } from 'node:fs';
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

/** `npm test` runs the quick part, `npm run test:full` the full part, and `npm run test:servers` the third. */
export function partOf(file: string): 'quick' | 'full' | 'servers' {
  if (file.endsWith('.server.test.ts')) return 'servers';
  return /\.(cli|e2e|slow)\.test\.ts$/.test(file) || NEVER_QUICK.test(file) ? 'full' : 'quick';
}
