import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    include: ['test/**/*.server.test.ts'],
    setupFiles: ['test/support/runner/each-file.ts'],
    env: { AWS_EC2_METADATA_DISABLED: 'true', METADATA_SERVER_DETECTION: 'none' },
    // Generous, for a machine that has other work.
    testTimeout: 600_000,
    hookTimeout: 300_000,
    pool: 'forks',
    // A new worker for each file would load the source anew.
    isolate: false,
    maxWorkers: 2,
  },
});
