import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync, writeSync } from 'node:fs';
import { errorCode, pause } from '../files.ts';
import { type FakeYcHost, stdinKind } from './host.ts';
import { runFakeYc } from './run.ts';

const LONGEST_HANG_MS = 600_000;
const PARENT_POLL_MS = 500;
const ARCHITECTURES: Readonly<Record<string, string>> = { x64: 'amd64', ia32: '386' };

/** The entry point of the executable that `installFakeYc` writes. */
export async function main({ stateFile }: { readonly stateFile: string }): Promise<void> {
  const parent = process.ppid;
  const host: FakeYcHost = {
    argv: process.argv.slice(2),
    env: process.env,
    cwd: process.cwd(),
    pid: process.pid,
    platform: `${process.platform}/${ARCHITECTURES[process.arch] ?? process.arch}`,
    stdin: stdinKind(),
    readStdin: () => readFileSync(0, 'utf8'),
    readFile: (path) => readFileSync(path, 'utf8'),
    writeFile: (path, text) => writeFileSync(path, text, { mode: 0o600 }),
    write: async (stream, text) => writeAll(stream === 'stdout' ? 1 : 2, Buffer.from(text)),
    wait: (ms) => new Promise((done) => setTimeout(done, ms)),
    hang: (options) => hang(parent, options),
    die(signal) {
      process.kill(process.pid, signal);
      return hang(parent, {});
    },
  };
  process.exitCode = await runFakeYc(host, stateFile);
}

/** Bypasses Node's streams, whose setup takes longer than a command. */
function writeAll(descriptor: number, bytes: Buffer): void {
  for (let at = 0; at < bytes.length;) {
    try {
      at += writeSync(descriptor, bytes, at);
    } catch (error) {
      // The reader closed the pipe, as `| head` does. The real program dies of SIGPIPE.
      if (errorCode(error) === 'EPIPE') process.exit(141);
      if (errorCode(error) !== 'EAGAIN') throw error;
      pause();
    }
  }
}

/** Never responds. Exits when the parent process does. */
function hang(parent: number, { ignoreSigterm, grandchild }: Parameters<FakeYcHost['hang']>[0]): Promise<never> {
  if (ignoreSigterm) process.on('SIGTERM', () => undefined);
  if (grandchild) {
    const script = `process.on('SIGTERM', () => {}); setTimeout(() => {}, ${LONGEST_HANG_MS});
      setInterval(() => { if (process.ppid === 1) process.exit(); }, ${PARENT_POLL_MS});`;
    spawn(process.execPath, ['-e', script], { stdio: ['ignore', 'inherit', 'inherit'] });
  }
  setTimeout(() => process.exit(70), LONGEST_HANG_MS);
  setInterval(() => {
    if (process.ppid !== parent) process.exit(70);
  }, PARENT_POLL_MS);
  return new Promise(() => undefined);
}
