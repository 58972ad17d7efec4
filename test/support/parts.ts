import { readFileSync } from 'node:fs';

/** The test files that `npm test` leaves to `npm run test:full`. */
export const FULL_PART = readFileSync(new URL('../full.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'));
