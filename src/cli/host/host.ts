import type { SignalName } from '../../library/exit-codes.ts';
import type { System } from '../../library/system/system.ts';
import type { Style } from '../../views/human/style.ts';

/** `write` never throws. */
export interface OutputStream {
  readonly isTTY: boolean;
  /** Null if the stream is not a terminal. */
  readonly columns: number | null;
  readonly rows?: number | null;
  write(text: string): void;
}

/** The process with its terminal and signals, as commands see it. Tests pass their own. */
export interface Host extends System {
  readonly stdinIsTTY: boolean;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  /** Both streams end in one file, pipe or job log. */
  readonly areStreamsMerged?: boolean;
  /** Asks on stderr and reads one line of stdin; null when stdin ends or the question is aborted. */
  ask(question: string, signal: AbortSignal): Promise<string | null>;
  /** Calls back on each SIGINT and SIGTERM until the returned function is called. SIGHUP counts as a first SIGTERM. */
  onSignal(listener: (signal: SignalName) => void): () => void;
  /** Exits at once, without flushing. */
  quit(code: number): void;
}

/** Unlike a spread, this leaves the host's getters unread: they may be slow, or change. */
export function hostWith(host: Host, parts: Partial<Host>): Host {
  return Object.defineProperties(
    {},
    { ...Object.getOwnPropertyDescriptors(host), ...Object.getOwnPropertyDescriptors(parts) },
  ) as Host;
}

export type StreamTraits = Omit<OutputStream, 'write'>;

/** For pipes and files, unless COLUMNS is exported. */
const DEFAULT_WIDTH = 100;
const NARROWEST = 40;

export function styleOf({ isTTY, columns }: StreamTraits, env: Host['env'], flags: { readonly color: boolean }): Style {
  const color = isTTY && flags.color && !env['NO_COLOR'] && env['TERM'] !== 'dumb';
  // A terminal that nobody has sized says 0.
  const window = columns || Number.parseInt(env['COLUMNS'] ?? '', 10) || null;
  return { color, width: Math.max(NARROWEST, window ?? DEFAULT_WIDTH), hasWindow: window !== null };
}
