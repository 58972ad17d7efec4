import { closeSync, fstatSync, writeSync } from 'node:fs';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { SignalName } from '../../library/exit-codes.ts';
import { debugLeak, processSystem } from '../../library/system/system.ts';
import type { Host, OutputStream } from './host.ts';

const SIGNALS: readonly SignalName[] = ['SIGINT', 'SIGTERM'];

/** The wait before a full pipe is tried again. */
const RETRY_MS = 2;

export interface ProcessHost extends Host {
  readonly stdout: ProcessStream;
  readonly stderr: ProcessStream;
}

export function processHost(): ProcessHost {
  return {
    ...processSystem(),
    get stdinIsTTY() {
      return isDevice(0) && process.stdin.isTTY === true;
    },
    stdout: openStream(1),
    stderr: openStream(2),
    get areStreamsMerged() {
      return areStreamsMerged();
    },
    ask,
    onSignal,
    quit: (code) => process.exit(code),
  };
}

interface ProcessStream extends OutputStream {
  /** Resolves once all output has left the process. */
  flush(): Promise<void>;
  /** Why writing failed, or null. A reader that closes the pipe (`| head`) is no failure. */
  failure(): string | null;
}

const PIECE_BYTES = 65_536;
const ENCODER = new TextEncoder();

const CLOSED_BY_READER: readonly unknown[] = ['EPIPE', 'ECONNRESET', 'EBADF'];

/** After the first error, further output is dropped. */
function openStream(fd: 1 | 2): ProcessStream {
  let errorCode: string | null = null;
  const fail = (error: unknown): void => {
    errorCode = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    if (errorCode === 'EIO') giveUpTerminal();
  };
  // Only a terminal needs Node's streams, which take milliseconds to load.
  const name = fd === 1 ? 'stdout' : 'stderr';
  const device = isDevice(fd) ? process[name].on('error', fail) : null;
  return {
    isTTY: device?.isTTY === true,
    // The window may be resized during a run.
    get columns() {
      return device?.columns ?? null;
    },
    get rows() {
      return device?.rows ?? null;
    },
    write: (text) => {
      if (errorCode !== null || text === '') return;
      try {
        if (device === null) writeText(fd, text);
        else device.write(text);
      } catch (error) {
        fail(error);
      }
    },
    flush: async () => {
      if (device === null) return;
      if (errorCode === null && device.writableLength) await new Promise((done) => device.write('', done));
      // Node emits the error of a failed write a tick later, and the result may be the last thing that a command does.
      await new Promise((done) => setImmediate(done));
    },
    failure: () => (CLOSED_BY_READER.includes(errorCode) ? null : errorCode),
  };
}

function areStreamsMerged(): boolean {
  try {
    const [out, err] = [fstatSync(1), fstatSync(2)];
    // Windows gives every pipe the number 0.
    if (out.ino !== 0 && out.ino === err.ino && out.dev === err.dev) return true;
    // GitHub's runner reads two pipes into one log.
    return process.env['GITHUB_ACTIONS'] === 'true' && out.isFIFO() && err.isFIFO();
  } catch {
    return false;
  }
}

function isDevice(fd: number): boolean {
  try {
    return fstatSync(fd).isCharacterDevice();
  } catch {
    // Closed from the start.
    return false;
  }
}

/** At its exit Node restores the terminal's settings, and crashes if the terminal is gone. It skips a closed stream. */
function giveUpTerminal(): void {
  if (!process.listeners('exit').includes(closeDevices)) process.on('exit', closeDevices);
}

function closeDevices(): void {
  for (const fd of [0, 1, 2].filter(isDevice)) closeSync(fd);
}

/** The bytes of a large report, all at once, would be the peak of the run's memory. */
function writeText(fd: number, text: string): void {
  const piece = Buffer.allocUnsafe(Math.min(3 * text.length, PIECE_BYTES));
  for (let rest = text; rest !== '';) {
    const { read, written } = ENCODER.encodeInto(rest.slice(0, PIECE_BYTES + 1), piece);
    writeAll(fd, piece.subarray(0, written));
    rest = rest.slice(read);
  }
}

function writeAll(fd: number, bytes: Buffer): void {
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(fd, bytes, written);
    } catch (error) {
      // EAGAIN: a non-blocking pipe is full.
      if (!(error instanceof Error && 'code' in error && error.code === 'EAGAIN')) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
    }
  }
}

async function ask(question: string, signal: AbortSignal): Promise<string | null> {
  const { createInterface } = await import('node:readline');
  process.stderr.write(question);
  return new Promise((resolve) => {
    // In terminal mode, readline would swallow Ctrl-C.
    const lines = createInterface({ input: process.stdin, terminal: false });
    const close = (): void => lines.close();
    signal.addEventListener('abort', close, { once: true });
    lines.once('line', (answer) => {
      resolve(answer);
      close();
    });
    lines.once('close', () => {
      signal.removeEventListener('abort', close);
      process.stdin.pause();
      // Has no effect if an answer already resolved the promise.
      resolve(null);
    });
  });
}

function onSignal(listener: (signal: SignalName) => void): () => void {
  let hasSignalled = false;
  const pass = (name: SignalName): void => {
    hasSignalled = true;
    listener(name);
  };
  // A closed terminal sends SIGHUP more than once, and may follow a Ctrl-C. Nobody means that as "give up".
  const hangUp = (): void => {
    giveUpTerminal();
    if (!hasSignalled) pass('SIGTERM');
  };
  const handlers = [
    ...SIGNALS.map((name) => ({ name, handler: () => pass(name) })),
    { name: 'SIGHUP', handler: hangUp },
  ];
  for (const { name, handler } of handlers) process.on(name, handler);
  return () => {
    for (const { name, handler } of handlers) process.off(name, handler);
  };
}

/** These variables make libraries print their requests and responses. */
const DEBUG_VARIABLES = ['DEBUG', 'GOOGLE_SDK_NODE_LOGGING'];

/** Removes debug variables before libraries load and read them. Returns the problem with one that Node has read. */
export function silenceDebugging(environment: Record<string, string | undefined>): Diagnostic | null {
  for (const name of DEBUG_VARIABLES) delete environment[name];
  return debugLeak(environment);
}
