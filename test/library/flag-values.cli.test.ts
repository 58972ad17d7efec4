import { expect, test } from 'vitest';
import { runInfra } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

test('30 February is refused as a time of the log', async () => {
  expect((await runInfra(['log', 'owned', '--at', '2026-02-30'], { cwd: temporaryFolder() })).stderr).toContain(
    'calendar',
  );
});
