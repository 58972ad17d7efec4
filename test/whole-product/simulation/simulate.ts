import { execa } from 'execa';
import { ROOT } from '../../support/program/cli-process.ts';
import { FRUGAL_COLLECTOR } from '../../support/runner/node-flags.ts';

/** `npm run simulate`, in a process of its own: a simulated run replaces `Date`, and the bundle the network. */
export async function simulate(...flags: readonly string[]) {
  const { exitCode, all } = await execa(
    process.execPath,
    [...FRUGAL_COLLECTOR, 'scripts/checks/simulate.mjs', ...flags],
    {
      cwd: ROOT,
      all: true,
      reject: false,
    },
  );
  return { exitCode, output: all };
}
