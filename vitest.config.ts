import { defineConfig } from 'vitest/config';
import { changedFiles, removedPhrases } from './test/support/runner/changes.ts';
import { constantExports } from './test/support/runner/constant-exports.ts';
import { testsOfChanges, testsQuoting, withoutTests } from './test/support/runner/mirror.ts';
import { FRUGAL_COLLECTOR } from './test/support/runner/node-flags.ts';
import { isSeeded, partOf, TEST_FILES } from './test/support/runner/parts.ts';
import { SlowFirst } from './test/support/runner/slow-first.ts';

/** `--mode` selects a part of the suite, or the tests of what changed. Without it, any file can be run. */
function filesOf(mode: string): string[] {
  const files = TEST_FILES.filter((file) => partOf(file) !== 'servers');
  if (['quick', 'full', 'slow'].includes(mode)) return files.filter((file) => partOf(file) === mode);
  if (mode === 'seeded') return files.filter((file) => partOf(file) !== 'slow' && isSeeded(file));
  if (mode !== 'changed' && mode !== 'check') return files;
  const changed = changedFiles();
  const untested = withoutTests(changed);
  if (untested.length > 0) console.log(`No tests are selected for: ${untested.join(', ')}`);
  const ofChanges = new Set([...testsOfChanges(changed), ...testsQuoting(removedPhrases())]);
  const isAlwaysChecked = (file: string) => partOf(file) === 'quick' || file.startsWith('test/architecture/');
  const selected = files.filter((file) => ofChanges.has(file) || (mode === 'check' && isAlwaysChecked(file)));
  const sweeps = selected.filter((file) => partOf(file) === 'slow' && !changed.includes(file));
  if (sweeps.length > 0) console.log(`These take minutes, and are left to npm run test:slow: ${sweeps.join(' ')}`);
  return selected.filter((file) => !sweeps.includes(file));
}

export default defineConfig(({ mode }) => ({
  plugins: [constantExports],
  test: {
    include: filesOf(mode),
    passWithNoTests: mode === 'changed',
    globalSetup: ['test/support/runner/run-folder.ts'],
    setupFiles: ['test/support/runner/each-file.ts', ...(mode === 'quick' ? ['test/support/runner/cpu-limit.ts'] : [])],
    // Node reads the NODE_EXTRA_CA_CERTS file at every start, and the tests start it often.
    env: { AWS_EC2_METADATA_DISABLED: 'true', METADATA_SERVER_DETECTION: 'none', NODE_EXTRA_CA_CERTS: '' },
    sequence: { shuffle: true, sequencer: SlowFirst },
    testTimeout: 60_000,
    hookTimeout: 60_000,
    pool: 'forks',
    execArgv: FRUGAL_COLLECTOR,
    // A worker needs seconds to load and compile the source, so it serves the whole run.
    // Keep to one project: vitest ends a worker whenever the next file belongs to another one.
    isolate: false,
    // Transforming the source takes longer than running a few test files.
    fsModuleCache: true,
    // Workers often wait for a process or a timer, so two cores need a third one.
    maxWorkers: 3,
    coverage: {
      provider: 'v8',
      include: ['src/**/*.ts'],
      thresholds: { lines: 90, branches: 85 },
    },
  },
}));
