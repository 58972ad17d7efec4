import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { builtCli } from '../../../support/program/built-cli.ts';
import { ROOT } from '../../../support/program/cli-process.ts';

/** Runs a measure that the recordings bring on the built program, prints its score, and returns its whole output. */
export async function runMeasure(script: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
  const built = dirname(dirname(await builtCli()));
  cpSync(join(ROOT, 'bin'), join(built, 'bin'), { recursive: true });
  const { stdout } = await execa(process.execPath, [script, built], { env });
  console.log(stdout.split('\n').at(-1));
  return stdout;
}
