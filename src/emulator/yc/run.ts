import { reportFailure } from './cli/error-output.ts';
import { FakeFailure, FlagFailure } from './cli/failures.ts';
import { progress, render } from './cli/output.ts';
import { findCommand, parseCommand } from './commands.ts';
import { dueFaults, type Invocation, patch, runFaults, SHAPES } from './faults.ts';
import { type Answer, appendLog, type FakeYcHost, metadataFiles } from './host.ts';
import { callerOf } from './world/access.ts';
import type { FakeYcState } from './world/state.ts';
import { readHabits, transact } from './world/store.ts';
import { World } from './world/world.ts';

/** The exit code for a failure of the emulator itself. */
const FAKE_FAILED = 70;
const UPDATE_NOTICE = 'You are using an old version of yc. Run `yc components update` to get the new one.\n';

/** Runs one `yc` command and returns its exit code. */
export async function runFakeYc(host: FakeYcHost, stateFile: string): Promise<number> {
  const { argv, cwd, pid, stdin } = host;
  const env = Object.keys(host.env).sort();
  const now = () => new Date().toISOString();
  try {
    // Fails on a missing state file before creating a log beside it.
    const { knobs, faults } = readHabits(stateFile);
    appendLog(stateFile, { event: 'start', pid, time: now(), argv, cwd, env, stdin, files: metadataFiles(argv) });
    const { stdout, stderr, exitCode } = await answerWithFaults(host, stateFile, faults.length > 0);
    await host.write('stderr', knobs.updateNotice ? UPDATE_NOTICE + stderr : stderr);
    await host.write('stdout', stdout);
    appendLog(stateFile, { event: 'end', pid, time: now(), exitCode });
    return exitCode;
  } catch (error) {
    if (!(error instanceof FakeFailure)) throw error;
    await host.write('stderr', `fake yc: ${error.message}\n`);
    return FAKE_FAILED;
  }
}

async function answerWithFaults(host: FakeYcHost, stateFile: string, hasFaults: boolean): Promise<Answer> {
  const line = findCommand(host.argv);
  const faults = hasFaults ? transact(stateFile, (state) => dueFaults(state, line.words, host.argv)) : [];
  const invocation = { host, stateFile, line, faults };
  let answer = await runFaults('before', invocation);
  if (answer === undefined) {
    const own = transact(stateFile, (state) => answerOf(invocation, state));
    answer = (await runFaults('after', invocation)) ?? own;
  }
  const echoed = { ...answer };
  for (const fault of faults)
    if (fault.kind === 'echo') echoed[fault.stream] = `${fault.text}\n${echoed[fault.stream]}`;
  return echoed;
}

/** Runs one command on a state in memory. */
export function answerOf(invocation: Omit<Invocation, 'stateFile'>, state: FakeYcState): Answer {
  const { line, host } = invocation;
  if (line.words === 'version') {
    const version = state.knobs.version ?? (state.knobs.dialect === '0.x' ? '0.131.1' : '1.40.0');
    return { stdout: `Yandex Cloud CLI ${version} ${host.platform}\n`, stderr: '', exitCode: 0 };
  }
  if (line.command === undefined && /^\S+$/.test(line.words) && line.rest.includes('--help'))
    return { stdout: serviceHelp(line.words, state), stderr: '', exitCode: 0 };
  // A failed change leaves no trace, but a read that finds nothing still counts towards the lag.
  const afterFailure = line.command?.isChange ? structuredClone(state) : state;
  try {
    return runCommand(invocation, state);
  } catch (failure) {
    Object.assign(state, afterFailure);
    return { stdout: '', stderr: reportFailure(failure, line.words, state.knobs), exitCode: 1 };
  }
}

/** Only the part that names the default command tree. */
function serviceHelp(service: string, { knobs }: FakeYcState): string {
  const moved = `Command tree v1 (new CLI interface) is the default. Run \`yc ${service} v1 <command>\`.\n`;
  return `${knobs.movedTrees?.includes(service) ? moved : ''}Usage:\n  yc ${service} <group>\n`;
}

function runCommand({ host, line, faults }: Omit<Invocation, 'stateFile'>, state: FakeYcState): Answer {
  const { command, flags, operands, format } = parseCommand(line, state.knobs);
  // `yc` keeps its profiles under HOME. The real messages for missing ones are not known.
  if (host.env['HOME'] === undefined) throw new FlagFailure('$HOME is not defined');
  const profile = flags.text('profile') ?? 'default';
  if (state.profiles?.includes(profile) === false) throw new FlagFailure(`profile "${profile}" not found`);
  const request = {
    words: command.words,
    isChange: command.isChange === true,
    isFull: flags.has('full'),
    administersBucket: flags.has('versioning') || (flags.has('grants') && command.words.startsWith('storage ')),
  };
  const world = new World(state, callerOf(state, host.env['YC_IAM_TOKEN'], request));

  if (state.knobs.services?.ignoresEmpty) flags.dropEmpty();
  let { output, created, seconds = 0 } = command.run({ world, flags, operands, host });
  for (const fault of faults) {
    if (fault.kind === 'hide' && created !== undefined) created.hiddenReads = fault.reads;
    if (fault.kind === 'patch') output = patch(output, fault.set);
  }
  const text = render(output, format, command.columns ?? [], state.knobs);
  // The real `yc` ends its output with two line breaks.
  let stdout = text === '' ? '' : `${text}\n\n`;
  for (const fault of faults) if (fault.kind === 'reshape') stdout = SHAPES[fault.as](stdout);
  return { stdout, stderr: flags.bool('no-user-output') ? '' : progress(seconds), exitCode: 0 };
}
