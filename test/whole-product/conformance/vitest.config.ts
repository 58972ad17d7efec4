import { defineConfig } from 'vitest/config';
import { constantExports } from '../../support/runner/constant-exports.ts';
import { FRUGAL_COLLECTOR } from '../../support/runner/node-flags.ts';

export default defineConfig({
  plugins: [constantExports],
  test: {
    globalSetup: ['test/support/runner/run-folder.ts'],
    setupFiles: ['test/support/runner/each-file.ts'],
    // Node reads the NODE_EXTRA_CA_CERTS file at every start, and the measures start it often.
    env: { METADATA_SERVER_DETECTION: 'none', NODE_EXTRA_CA_CERTS: '' },
    // One test may be a whole measure, which starts the program a thousand times.
    testTimeout: 1_800_000,
    hookTimeout: 120_000,
    execArgv: FRUGAL_COLLECTOR,
    // A new worker would load and optimise the source anew, which takes longer than most of these files.
    isolate: false,
    maxWorkers: 2,
    fsModuleCache: true,
  },
});
