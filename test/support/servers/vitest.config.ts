import { defineConfig } from 'vitest/config';
import { constantExports } from '../runner/constant-exports.ts';
import { FRUGAL_COLLECTOR } from '../runner/node-flags.ts';
import { isSeeded, partOf, TEST_FILES } from '../runner/parts.ts';
import { SlowFirst } from '../runner/slow-first.ts';

export default defineConfig(({ mode }) => ({
  plugins: [constantExports],
  test: {
    include: TEST_FILES.filter((file) => partOf(file) === 'servers' && (mode !== 'seeded' || isSeeded(file))),
    globalSetup: ['test/support/runner/run-folder.ts'],
    setupFiles: ['test/support/runner/each-file.ts'],
    env: { AWS_EC2_METADATA_DISABLED: 'true', METADATA_SERVER_DETECTION: 'none' },
    // Generous, for a machine that has other work.
    testTimeout: 600_000,
    hookTimeout: 300_000,
    sequence: { sequencer: SlowFirst },
    pool: 'forks',
    execArgv: FRUGAL_COLLECTOR,
    // A new worker for each file would load the source anew.
    isolate: false,
    // These tests often wait for a server or for a lease's end.
    maxWorkers: 3,
  },
}));
