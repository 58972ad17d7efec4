import { readdirSync } from 'node:fs';
import { sep } from 'node:path';

export const TEST_FILES: readonly string[] = readdirSync(new URL('../..', import.meta.url), {
  recursive: true,
  encoding: 'utf8',
})
  .filter((name) => name.endsWith('.test.ts'))
  .map((name) => ['test', ...name.split(sep)].join('/'))
  .sort();

/** Their tests have no suffix, but they test the repository and the emulators, and not the product. */
const NEVER_QUICK = /^test\/(architecture|emulator)\//;

/** `npm test` runs the quick part, `npm run test:full` the full part, and `npm run test:servers` the third. */
export function partOf(file: string): 'quick' | 'full' | 'servers' {
  if (file.endsWith('.server.test.ts')) return 'servers';
  return /\.(cli|e2e|slow)\.test\.ts$/.test(file) || NEVER_QUICK.test(file) ? 'full' : 'quick';
}
