import { appendFileSync, fstatSync, statSync } from 'node:fs';
import { isatty } from 'node:tty';
import type { FakeYcLogLine } from './options.ts';

/** The process around the program; a test may give its own. */
export interface FakeYcHost {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  readonly pid: number;
  readonly platform: string;
  readonly stdin: StdinKind;
  /** Reads to its end. Left out: it is empty. */
  readonly readStdin?: () => string;
  readonly readFile: (path: string) => string;
  /** Only its owner may read the new file. */
  readonly writeFile: (path: string, text: string) => void;
  /** Resolves when the reader can take more. */
  readonly write: (stream: 'stdout' | 'stderr', text: string) => Promise<void>;
  readonly wait: (ms: number) => Promise<void>;
  readonly hang: (options: { readonly ignoreSigterm?: boolean; readonly grandchild?: boolean }) => Promise<never>;
  readonly die: (signal: 'SIGKILL' | 'SIGTERM' | 'SIGSEGV') => Promise<never>;
}

export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export function commandLogOf(stateFile: string): string {
  return `${stateFile}.commands.jsonl`;
}

/** One write a line, so that lines of parallel commands never mix. */
export function appendLog(stateFile: string, line: FakeYcLogLine): void {
  appendFileSync(commandLogOf(stateFile), `${JSON.stringify(line)}\n`, { mode: 0o600 });
}

type StdinKind = Extract<FakeYcLogLine, { event: 'start' }>['stdin'];

/** The real `yc` may prompt when stdin is a terminal. */
export function stdinKind(): StdinKind {
  try {
    const stat = fstatSync(0);
    if (stat.isFIFO() || stat.isSocket()) return 'pipe';
    if (stat.isFile()) return 'file';
    if (stat.isCharacterDevice() && stat.rdev === statSync('/dev/null').rdev) return 'null';
    return isatty(0) ? 'terminal' : 'other';
  } catch {
    return 'closed';
  }
}

/** The metadata files, with their permissions at the time of the command. */
export function metadataFiles(argv: readonly string[]): { readonly path: string; readonly mode: string }[] {
  const at = argv.findIndex((word) => word === '--metadata-from-file' || word === '--docker-compose-file');
  if (at === -1) return [];
  return (argv[at + 1] ?? '').split(',').map((item) => {
    const path = item.slice(item.indexOf('=') + 1);
    return { path, mode: modeOf(path) };
  });
}

function modeOf(path: string): string {
  try {
    return (statSync(path).mode & 0o777).toString(8).padStart(4, '0');
  } catch {
    return 'none';
  }
}
