import { defineConfig } from 'vitest/config';

/** Tests that start processes get a fresh worker each, because forking a large process is slow. */
const WITH_PROCESSES = [
  'test/e2e/**/*.test.ts',
  'test/safety/**/*.test.ts',
  'test/providers/yandex/child-process.test.ts',
  'test/cli/child-process.test.ts',
  'test/emulator/yc/**/*.test.ts',
  'test/cases/plans-and-interruptions.test.ts',
];
const RELEASED = 'test/released/**/*.test.ts';

export default defineConfig({
  test: {
    setupFiles: ['test/support/each-file.ts'],
    env: { AWS_EC2_METADATA_DISABLED: 'true', METADATA_SERVER_DETECTION: 'none' },
    sequence: { shuffle: true },
    testTimeout: 60_000,
    hookTimeout: 60_000,
    pool: 'forks',
    // Transforming the source takes longer than running a few test files.
    experimental: { fsModuleCache: true },
    // By default one core is left to the terminal; on two cores that would be half of the machine.
    maxWorkers: 2,
    projects: [
      // A process and its modules for each file would take as long again as the tests.
      {
        extends: true,
        test: {
          name: 'inside',
          include: ['test/**/*.test.ts'],
          exclude: [...WITH_PROCESSES, RELEASED, 'test/servers/**'],
          isolate: false,
        },
      },
      { extends: true, test: { name: 'released', include: [RELEASED] } },
      { extends: true, test: { name: 'processes', include: WITH_PROCESSES } },
    ],
    coverage: {
      provider: 'v8',
      include: ['src/**/*.ts'],
      thresholds: { lines: 90, branches: 85 },
    },
  },
});
