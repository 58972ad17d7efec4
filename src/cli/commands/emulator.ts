import { rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { DiagnosticError, failure, messageOf } from '../../core/diagnostics.ts';
import type { FakeYcSeed } from '../../emulator/yc/options.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { parseFormat } from '../../library/flag-values.ts';
import { ANSWER_FLAGS, reworded } from '../../library/flags.ts';
import { openWorkspace } from '../../library/workspace/workspace.ts';
import { readTextFile } from '../../playbook/files/playbook-files.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { printAnswer } from '../output/answer.ts';
import { openStderrLog } from '../output/stderr-log.ts';

const ACTIONS = 'google: run the emulator; yc: install a fake yc; reset: delete the state of --emulator';

export const command: CommandSpec = {
  operands: [['<what>', ACTIONS, ['google', 'yc', 'reset']]],
  flags: [
    'port',
    'state',
    reworded('folder', 'where to install yc (default .infra/emulator/bin)', '--folder <dir>'),
    'seed',
    'latencyMs',
    'realistic',
    reworded('config', 'yc, reset: use the .infra folder beside this infra.yaml'),
    ...ANSWER_FLAGS,
  ],
  examples: [
    'infra emulator google --port 8089 --state google.json',
    'infra emulator yc --folder ~/fake-yc --state ~/fake-yc/state.json',
    'infra emulator reset',
  ],
  run: (given) => {
    parseFormat(given.flags.format);
    // Selects the workspace under .infra/emulator.
    const invocation = { ...given, flags: { ...given.flags, emulator: true } };
    if (given.operands[0] === 'reset') return reset(invocation);
    return given.operands[0] === 'yc' ? installYc(invocation) : runGoogle(invocation);
  },
};

/** The default seed: one folder, and any image id is accepted. */
const YC_SEED: FakeYcSeed = { folders: [{ id: 'b1gexamplefolder0001' }], knobs: { anyImage: true } };

async function installYc(invocation: Invocation): Promise<ExitCode> {
  const { host, flags } = invocation;
  const { installFakeYc } = await import('../../emulator/yc/install.ts');
  const { fakeYcProgram } = await import('../../library/emulators/yc.ts');
  const seed = await readSeed(invocation, (await import('./emulator-seed.ts')).parseYcSeed);
  const { folder } = await openWorkspace(invocation);
  if (flags.folder === null || flags.state === null) await folder.prepare();
  const path = await installFakeYc({
    folder: resolve(host.cwd, flags.folder ?? folder.ycFolder),
    stateFile: resolve(host.cwd, flags.state ?? folder.ycState),
    program: fakeYcProgram(),
    seed: seed ?? YC_SEED,
  }).catch((error: unknown) => {
    throw failure('USAGE', `The fake yc can't be installed: ${messageOf(error)}.`);
  });
  print(invocation, 'executable', path);
  return EXIT.done;
}

const STATE_HINT = 'name another file with --state, or delete the state of --emulator with `infra emulator reset`';

/** Serves until a signal comes. */
async function runGoogle(invocation: Invocation): Promise<ExitCode> {
  const { host, flags } = invocation;
  const { port, state, latencyMs } = flags;
  const log = await openStderrLog(host, flags);
  const seed = await readSeed(invocation, (await import('./emulator-seed.ts')).parseSeed);
  const { startEmulator } = await import('../../library/emulators/google.ts');
  const stopped = new Promise((done) => host.onSignal(done));
  const startOptions = {
    ...(port !== null && { port }),
    ...(state !== null && { stateFile: resolve(host.cwd, state) }),
    ...(latencyMs !== null && { latencyMs }),
    ...(flags.realistic && { knobs: { realistic: true } }),
    ...(seed !== null && { seed }),
    ...(seed?.callers !== undefined && { tokens: seed.callers }),
  };
  const emulator = await startEmulator(startOptions, STATE_HINT).catch((error: unknown) => {
    throw error instanceof DiagnosticError ? error : failure('USAGE', `The emulator can't start: ${messageOf(error)}.`);
  });
  print(invocation, 'url', emulator.url);
  log.note('The emulator of the Google APIs is running; interrupt it to stop.');
  await stopped;
  await emulator.close();
  return EXIT.done;
}

async function readSeed<T>({ host, flags }: Invocation, parseSeed: (value: unknown) => T): Promise<T | null> {
  if (flags.seed === null) return null;
  const fullPath = resolve(host.cwd, flags.seed);
  const [{ parse }, file] = await Promise.all([import('yaml'), readTextFile(fullPath, `--seed ${fullPath}`)]);
  try {
    return parseSeed(parse(file.text));
  } catch (error) {
    throw failure('USAGE', `--seed ${flags.seed}: ${messageOf(error)}.`);
  }
}

async function reset(invocation: Invocation): Promise<ExitCode> {
  const { host, flags } = invocation;
  const { folder } = await openWorkspace(invocation);
  await folder.check();
  await rm(folder.path, { recursive: true, force: true });
  if (flags.format !== 'human') print(invocation, 'removed', folder.path);
  else (await openStderrLog(host, flags)).note(`Removed ${folder.path}: the emulator starts afresh.`);
  return EXIT.done;
}

function print(invocation: Invocation, key: string, value: string): void {
  printAnswer(invocation, 'emulator', { text: `${value}\n`, keys: { [key]: value } });
}
