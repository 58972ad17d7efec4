import { rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { advice, finished } from '../../../core/command-hints.ts';
import { DiagnosticError, failure, messageOf } from '../../../core/diagnostics.ts';
import type { GoogleEmulator } from '../../../emulator/google/server.ts';
import type { FakeYcSeed } from '../../../emulator/yc/options.ts';
import { openWorkspace } from '../../../library/workspace/workspace.ts';
import { readTextFile } from '../../../playbook/files/playbook-files.ts';
import type { Invocation } from '../../command.ts';

type Request = Pick<Invocation, 'host' | 'flags'>;

/** The default seed: one folder, and any image id is accepted. */
const YC_SEED: FakeYcSeed = { folders: [{ id: 'b1gexamplefolder0001' }], knobs: { anyImage: true } };

/** Returns the path of the executable. */
export async function installYc(request: Request): Promise<string> {
  const { host, flags } = request;
  const { installFakeYc } = await import('../../../emulator/yc/install.ts');
  const { fakeYcProgram } = await import('../../../library/emulators/yc.ts');
  const seed = await readSeed(request, (await import('./seed-file.ts')).parseYcSeed);
  const folder = await emulatorFolder(request);
  if (flags.folder === null || flags.state === null) await folder.prepare();
  return installFakeYc({
    folder: resolve(host.cwd, flags.folder ?? folder.ycFolder),
    stateFile: resolve(host.cwd, flags.state ?? folder.ycState),
    program: fakeYcProgram(),
    seed: seed ?? YC_SEED,
  }).catch((error: unknown) => {
    throw failure('USAGE', `The fake yc can't be installed: ${messageOf(error)}.`);
  });
}

const STATE_HINT = advice`name another file with --state, or delete the state of --emulator with \`${finished('infra emulator reset')}\``;

/** Reads the seed, and returns the function that starts the emulator. */
export async function prepareGoogle(request: Request): Promise<() => Promise<GoogleEmulator>> {
  const { host, flags } = request;
  const { port, state, latencyMs } = flags;
  const seed = await readSeed(request, (await import('./seed-file.ts')).parseSeed);
  const { startEmulator } = await import('../../../library/emulators/google.ts');
  const startOptions = {
    ...(port !== null && { port }),
    ...(state !== null && { stateFile: resolve(host.cwd, state) }),
    ...(latencyMs !== null && { latencyMs }),
    ...(flags.realistic && { knobs: { realistic: true } }),
    ...(seed !== null && { seed }),
    ...(seed?.callers !== undefined && { tokens: seed.callers }),
  };
  return () =>
    startEmulator(startOptions, STATE_HINT).catch((error: unknown) => {
      throw error instanceof DiagnosticError
        ? error
        : failure('USAGE', `The emulator can't start: ${messageOf(error)}.`);
    });
}

async function readSeed<T>({ host, flags }: Request, parseSeed: (value: unknown) => T): Promise<T | null> {
  if (flags.seed === null) return null;
  const fullPath = resolve(host.cwd, flags.seed);
  const [{ parse }, file] = await Promise.all([import('yaml'), readTextFile(fullPath, `--seed ${fullPath}`)]);
  try {
    return parseSeed(parse(file.text));
  } catch (error) {
    throw failure('USAGE', `--seed ${flags.seed}: ${messageOf(error)}.`);
  }
}

/** Deletes the state of `--emulator`. Returns its folder. */
export async function resetEmulators(request: Request): Promise<string> {
  const folder = await emulatorFolder(request);
  await folder.check();
  await rm(folder.path, { recursive: true, force: true });
  return folder.path;
}

async function emulatorFolder({ host, flags }: Request) {
  return (await openWorkspace({ host, flags: { ...flags, emulator: true } })).folder;
}
