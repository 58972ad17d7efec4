import { cpSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const COPIED = [
  'src',
  'scripts',
  'test',
  'fixtures',
  '.gitignore',
  'biome.json',
  'package.json',
  'tsconfig.json',
  'vitest.config.ts',
];

/** Runs Node in a copy of the repository. */
export function nodeInCopy(without: readonly string[] = []) {
  const cwd = temporaryFolder();
  for (const path of COPIED) cpSync(join(ROOT, path), join(cwd, path), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  for (const path of without) rmSync(join(cwd, path), { force: true });
  // The reference pages take seconds to write, and no test here reads them.
  writeFileSync(join(cwd, 'scripts/docs/reference.mjs'), '');
  // Node parses further certificates at every start.
  const env = { NODE_EXTRA_CA_CERTS: '' };
  return (...argv: string[]) => execa(process.execPath, argv, { cwd, env, timeout: 300_000 });
}
