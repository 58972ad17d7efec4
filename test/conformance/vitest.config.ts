import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    setupFiles: ['test/support/each-file.ts'],
    testTimeout: 60_000,
    hookTimeout: 120_000,
    execArgv: ['--max-semi-space-size=64'],
    experimental: { fsModuleCache: true },
  },
});
