import { isObject, type JsonObject } from '../json.ts';
import { reportFailure } from './cli/error-output.ts';
import { FlagFailure, RECORDED, RpcFailure } from './cli/failures.ts';
import type { Output } from './cli/output.ts';
import type { CommandLine } from './commands.ts';
import type { Answer, FakeYcHost } from './host.ts';
import type { FakeYcFault, FakeYcFaultAction, FakeYcFaultTime } from './options.ts';
import { failedOperation } from './resources/operation.ts';
import type { FakeYcState } from './world/state.ts';
import { transact } from './world/store.ts';
import { World } from './world/world.ts';

/** These apply together. Of the other kinds, only the first fault that is due applies. */
const ADDITIVE: readonly FakeYcFaultAction['kind'][] = ['delay', 'echo', 'hide', 'patch'];
const CHUNK = 1 << 20;

/** Counts the command for each matching fault, and returns the faults that apply now. */
export function dueFaults(state: FakeYcState, words: string, argv: readonly string[]): readonly FakeYcFaultAction[] {
  const due: FakeYcFaultAction[] = [];
  for (const armed of state.faults) {
    if (!matches(armed.fault, words, argv)) continue;
    armed.seen += 1;
    if (isDue(armed.fault, armed.seen)) due.push(armed.fault.action);
  }
  const additive = due.filter(({ kind }) => ADDITIVE.includes(kind));
  const exclusive = due.find(({ kind }) => !ADDITIVE.includes(kind));
  // The exclusive fault comes last, because it ends the command and would cut off a delay.
  return exclusive === undefined ? additive : [...additive, exclusive];
}

function matches(fault: FakeYcFault, words: string, argv: readonly string[]): boolean {
  const byWords = fault.match === undefined || words === fault.match || words.startsWith(`${fault.match} `);
  return byWords && (fault.argv === undefined || new RegExp(fault.argv).test(argv.join(' ')));
}

function isDue({ nth, times }: FakeYcFault, seen: number): boolean {
  const first = nth ?? 1;
  const count = times ?? (nth === undefined ? Infinity : 1);
  return seen >= first && seen < first + count;
}

export interface Invocation {
  readonly host: FakeYcHost;
  readonly stateFile: string;
  readonly line: CommandLine;
  readonly faults: readonly FakeYcFaultAction[];
}

/** Runs the faults that come before or after the command. A result replaces the command's response. */
export async function runFaults(when: FakeYcFaultTime, invocation: Invocation): Promise<Answer | undefined> {
  const { host, stateFile, line, faults } = invocation;
  for (const action of faults) {
    if (timeOf(action) !== when) continue;
    switch (action.kind) {
      case 'delay':
        await host.wait(action.ms);
        break;
      case 'hang': {
        // A reader may answer the output with a signal, so the hang must ignore it by then.
        const hanging = host.hang(action);
        await host.write('stdout', action.stdout ?? '');
        return hanging;
      }
      case 'die':
        return host.die(action.signal ?? 'SIGKILL');
      case 'exit':
        return { stdout: action.stdout ?? '', stderr: action.stderr ?? '', exitCode: action.code ?? 1 };
      case 'flood':
        return flood(host, action.stream ?? 'stdout', action.bytes);
      case 'fail':
        return transact(stateFile, (state) => {
          const failure = failureOf(action, host.argv, new World(state));
          return { stdout: '', stderr: reportFailure(failure, line.words, state.knobs), exitCode: 1 };
        });
    }
  }
  return undefined;
}

function timeOf(action: FakeYcFaultAction & { readonly when?: FakeYcFaultTime }): FakeYcFaultTime {
  return action.kind === 'flood' ? 'after' : (action.when ?? 'before');
}

async function flood(host: FakeYcHost, stream: 'stdout' | 'stderr', bytes: number): Promise<Answer> {
  const chunk = '"garbage",\n'.repeat(Math.ceil(CHUNK / 11)).slice(0, CHUNK);
  for (let left = bytes; left > 0; left -= CHUNK) await host.write(stream, chunk.slice(0, left));
  return { stdout: '', stderr: '', exitCode: 0 };
}

function failureOf({ failure }: FakeYcFaultAction & { kind: 'fail' }, argv: readonly string[], world: World): Error {
  if (typeof failure !== 'string') return new RpcFailure(failure.code, failure.message);
  if (failure === 'operation_failed') return failedOperation(world);
  if (failure !== 'unknown_flag') return RECORDED[failure]();
  // Refuses one of the given flags, as an older `yc` would.
  const flag = argv.find((word) => word.startsWith('--') && word !== '--folder-id' && word !== '--profile');
  return new FlagFailure(`unknown flag: ${flag?.split('=')[0] ?? '--name'}`);
}

type Shape = Extract<FakeYcFaultAction, { kind: 'reshape' }>['as'];

export const SHAPES: Readonly<Record<Shape, (text: string) => string>> = {
  two_documents: (text) => text + text,
  bom: (text) => `\uFEFF${text}`,
  truncated: (text) => text.slice(0, text.length / 2),
  empty: () => '',
  garbage: () => 'Welcome to Yandex Cloud! <html>{"id": \n',
  crlf: (text) => text.replaceAll('\n', '\r\n'),
};

/** Sets members of the response; null removes one. */
export function patch(output: Output, set: JsonObject): Output {
  if (typeof output === 'string') return output;
  return isObject(output) ? merge(output, set) : output?.map((row) => merge(row, set));
}

function merge(target: JsonObject, set: JsonObject): JsonObject {
  const merged = { ...target };
  for (const [key, value] of Object.entries(set)) {
    const before = merged[key];
    if (value === null) delete merged[key];
    else merged[key] = isObject(value) && isObject(before) ? merge(before, value) : value;
  }
  return merged;
}
