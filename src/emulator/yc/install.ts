import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { replaceFile } from '../files.ts';
import type { FakeYcSeed } from './options.ts';
import { applySeed } from './world/state.ts';
import { createOrTransact } from './world/store.ts';

export interface FakeYcInstallation {
  /** The folder for the executable. It is created with mode 0700 if missing. */
  readonly folder: string;
  /** Created if it does not exist. */
  readonly stateFile: string;
  /** The bundled program, `dist/fake-yc.cjs`. */
  readonly program: string;
  readonly seed?: FakeYcSeed;
}

/** Writes an executable `yc` that uses the state file, and returns its absolute path. */
export async function installFakeYc({ folder, stateFile, program, seed }: FakeYcInstallation): Promise<string> {
  const path = join(resolve(folder), 'yc');
  await mkdir(folder, { recursive: true, mode: 0o700 });
  createOrTransact(resolve(stateFile), (state) => applySeed(state, seed ?? {}));
  replaceFile(path, script(resolve(program), resolve(stateFile)), 0o700);
  return path;
}

/** Valid as CommonJS and as a module, because the surrounding folder decides which it is. */
function script(program: string, stateFile: string): string {
  return `#!${process.execPath}
const program = ${JSON.stringify(program)};
const start = ({ main }) => main({ stateFile: process.env.INFRA_FAKE_YC_STATE || ${JSON.stringify(stateFile)} });
if (typeof require === 'function') start(require(program));
else import(program).then((loaded) => start(loaded.default ?? loaded));
`;
}
