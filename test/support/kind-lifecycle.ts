import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { expectExit } from './cloud/google.ts';
import { infraInside } from './program/cli-host.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** Applies fixtures/kinds/<name>.yaml on the emulator, expects a quiet plan and no drift, and destroys it. */
export async function expectLifecycle(name: string): Promise<void> {
  const cwd = temporaryFolder();
  copyFileSync(new URL(`../../fixtures/kinds/${name}.yaml`, import.meta.url), join(cwd, 'kind.yaml'));
  const run = async (...argv: readonly string[]) => {
    const ended = await infraInside([...argv, '--emulator', '--format', 'json'], { cwd });
    expectExit(ended, 0);
    return JSON.parse(ended.stdout);
  };
  const plan = await run('plan', 'kind.yaml');
  const applied = await run('apply', 'kind.yaml', '--confirm', plan.digest);
  expect(applied.summary.changed).toBeGreaterThan(0);
  await run('plan', 'kind.yaml', '--detailed-exitcode');
  await run('drift', 'kind.yaml', '--strict');
  await run(
    'destroy',
    'kind.yaml',
    '--include-found',
    '--confirm',
    (await run('destroy', 'kind.yaml', '--include-found')).digest,
  );
  expect((await run('log', 'owned')).owned).toEqual([]);
}
