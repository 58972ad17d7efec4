import { defineConfig } from 'vitest/config';
import { compiledSource } from '../support/compiled-source.ts';

export default defineConfig({
  plugins: [compiledSource],
  test: {
    setupFiles: ['test/support/each-file.ts'],
    testTimeout: 60_000,
    hookTimeout: 120_000,
    execArgv: ['--max-semi-space-size=64'],
  },
});
