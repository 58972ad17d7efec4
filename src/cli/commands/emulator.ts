import { EXIT } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { ANSWER_FLAGS, parseFormat } from '../formats.ts';
import { printAnswer } from '../output/print-result.ts';
import { openStderrLog } from '../output/stderr-log.ts';
import { installYc, prepareGoogle, resetEmulators } from './emulator/set-up.ts';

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
    reworded('config', 'with emulator yc or emulator reset: use the .infra folder beside this infra.yaml'),
    ...ANSWER_FLAGS,
  ],
  examples: [
    'infra emulator google --port 8089 --state google.json',
    'infra emulator yc --folder ~/fake-yc --state ~/fake-yc/state.json',
    'infra emulator reset',
  ],
  run: async (invocation) => {
    parseFormat(invocation.flags.format);
    const [what] = invocation.operands;
    if (what === 'reset') await reset(invocation);
    else if (what === 'yc') print(invocation, 'executable', await installYc(invocation));
    else await runGoogle(invocation);
    return EXIT.done;
  },
};

/** Serves until a signal comes. */
async function runGoogle(invocation: Invocation): Promise<void> {
  const { host, flags } = invocation;
  const log = await openStderrLog(host, flags);
  const start = await prepareGoogle(invocation);
  const stopped = new Promise((done) => host.onSignal(done));
  const emulator = await start();
  print(invocation, 'url', emulator.url);
  log.note('The emulator of the Google APIs is running; interrupt it to stop.');
  await stopped;
  await emulator.close();
}

async function reset(invocation: Invocation): Promise<void> {
  const { host, flags } = invocation;
  const path = await resetEmulators(invocation);
  if (flags.format !== 'human') print(invocation, 'removed', path);
  else (await openStderrLog(host, flags)).note(`Removed ${path}: the emulator starts afresh.`);
}

function print(invocation: Invocation, key: string, value: string): void {
  printAnswer(invocation, 'emulator', { text: `${value}\n`, keys: { [key]: value } });
}
