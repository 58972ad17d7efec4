import { existsSync, readFileSync, rmSync } from 'node:fs';
import { commandLogOf } from '../../src/emulator/yc/host.ts';
import type { FakeYcFault, FakeYcKnobs, FakeYcLogLine } from '../../src/emulator/yc/options.ts';
import type { FakeYcState } from '../../src/emulator/yc/world/state.ts';
import { readState, transact } from '../../src/emulator/yc/world/store.ts';

export type LoggedCommand = Extract<FakeYcLogLine, { event: 'start' }> & {
  /** Undefined while the command runs, or if it was killed. */
  readonly exitCode: number | undefined;
};

/** Controls a fake from a test: faults, knobs, out-of-band changes and the command log. */
export interface FakeYcControl {
  readonly stateFile: string;
  state(): FakeYcState;
  change(edit: (state: FakeYcState) => void): void;
  addFaults(...faults: readonly FakeYcFault[]): void;
  clearFaults(): void;
  setKnobs(knobs: FakeYcKnobs): void;
  /** In the order of their starts. */
  commands(): readonly LoggedCommand[];
  clearCommands(): void;
}

export function controlFakeYc(stateFile: string): FakeYcControl {
  const change = (edit: (state: FakeYcState) => void) => transact(stateFile, edit);
  return {
    stateFile,
    state: () => readState(stateFile),
    change,
    addFaults: (...faults) =>
      change((state) => {
        state.faults.push(...faults.map((fault) => ({ fault, seen: 0 })));
      }),
    clearFaults: () =>
      change((state) => {
        state.faults = [];
      }),
    setKnobs: (knobs) =>
      change((state) => {
        state.knobs = { ...state.knobs, ...knobs };
      }),
    commands: () => pairs(readLog(stateFile)),
    clearCommands: () => rmSync(commandLogOf(stateFile), { force: true }),
  };
}

function pairs(lines: readonly FakeYcLogLine[]): readonly LoggedCommand[] {
  return lines.flatMap((line, at) => {
    if (line.event === 'end') return [];
    const end = lines.slice(at + 1).find((later) => later.pid === line.pid);
    return [{ ...line, exitCode: end?.event === 'end' ? end.exitCode : undefined }];
  });
}

function readLog(stateFile: string): readonly FakeYcLogLine[] {
  const path = commandLogOf(stateFile);
  if (!existsSync(path)) return [];
  return readFileSync(path, 'utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line): FakeYcLogLine => JSON.parse(line));
}
