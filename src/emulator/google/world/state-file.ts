import { randomUUID } from 'node:crypto';
import { closeSync, constants, fstatSync, openSync, readFileSync, readSync, writeFileSync } from 'node:fs';
import { errorCode, replaceFile, withLock } from '../../files.ts';
import { type Changes, emptyState, type WorldState } from './state.ts';
import { isState } from './state-check.ts';

const BEGINNING = /^\{"revision":"[0-9a-f-]{36}",/;

/** Starts each appended record, as in RFC 7464. JSON text never contains it. */
const SEPARATOR = '\x1e';
const APPEND_FROM_BYTES = 64 * 1024;

/**
 * The state that several processes share. A small file is rewritten for each change. A large file gets the changed
 * entries appended, so that a request's cost does not grow with the state. It is rewritten once those entries outgrow
 * the rest.
 */
export class StateFile {
  readonly path: string;
  hasAppended = false;
  /** The file as this process last saw it. A rewrite changes its beginning, and an append its size. */
  private known: { readonly beginning: string; readonly snapshotSize: number; size: number } | undefined;

  constructor(path: string) {
    this.path = path;
  }

  /** Runs the function while no other process changes the file. */
  locked<T>(run: () => T): T {
    const lock = `${this.path}.lock`;
    try {
      return withLock(lock, (message) => new StateFileError('unwritable', lock, message), run);
    } catch (error) {
      // `read` and `save` wrap their own system errors, so one that arrives here is the lock's.
      throw errorCode(error) === undefined ? error : StateFileError.from('unwritable', lock, error);
    }
  }

  /** `unchanged`: the file is as this process last read or wrote it. */
  read(): WorldState | 'missing' | 'unchanged' {
    const file = openNoFollow(this.path);
    if (file === undefined) return 'missing';
    try {
      const stats = fstatSync(file);
      if (!stats.isFile())
        throw new StateFileError('unreadable', this.path, `${this.path} is not a state file: it is not a regular file`);
      const { known } = this;
      if (known?.size === stats.size && beginningOf(file, known.beginning.length) === known.beginning)
        return 'unchanged';
      const bytes = readFileSync(file);
      const [snapshot = '', ...records] = bytes.toString().split(SEPARATOR);
      const state = parseState(this.path, snapshot, records);
      const beginning = BEGINNING.exec(snapshot)?.[0];
      this.known =
        beginning === undefined ? undefined : { beginning, snapshotSize: snapshot.length, size: bytes.length };
      return state;
    } catch (error) {
      throw StateFileError.from('unreadable', this.path, error);
    } finally {
      closeSync(file);
    }
  }

  /** Call under the lock, after `read`. A kill leaves the old state or the new one. */
  save(state: WorldState, changes: Changes): void {
    const { known } = this;
    const mayAppend = known !== undefined && known.size >= APPEND_FROM_BYTES && known.size < 2 * known.snapshotSize;
    try {
      if (mayAppend && changes !== 'all') known.size += this.append(state, changes);
      else this.rewrite(state);
    } catch (error) {
      this.forget();
      throw StateFileError.from('unwritable', this.path, error);
    }
  }

  private append(state: WorldState, changes: Exclude<Changes, 'all'>): number {
    const entries = changes.map(([table, key]) => [table, key, state[table][key] ?? null]);
    const record = `${SEPARATOR}${JSON.stringify({ counter: state.counter, lastMicros: state.lastMicros, entries })}\n`;
    const file = openSync(this.path, constants.O_WRONLY | constants.O_APPEND | constants.O_NOFOLLOW);
    try {
      writeFileSync(file, record);
    } finally {
      closeSync(file);
    }
    this.hasAppended = true;
    return Buffer.byteLength(record);
  }

  private rewrite(state: WorldState): void {
    const beginning = `{"revision":"${randomUUID()}",`;
    const bytes = Buffer.from(beginning + JSON.stringify(state).slice(1));
    replaceFile(this.path, bytes);
    this.known = { beginning, snapshotSize: bytes.length, size: bytes.length };
    this.hasAppended = false;
  }

  /** Makes the next `read` load the file again. */
  forget(): void {
    this.known = undefined;
  }
}

function beginningOf(file: number, length: number): string {
  const bytes = Buffer.alloc(length);
  return bytes.toString('latin1', 0, readSync(file, bytes, 0, length, 0));
}

function openNoFollow(path: string): number | undefined {
  try {
    return openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  } catch (error) {
    const code = errorCode(error);
    if (code === 'ENOENT') return undefined;
    if (code === 'ELOOP')
      throw new StateFileError('link', path, `${path} is a symbolic link, which the emulator doesn't follow`);
    throw StateFileError.from('unreadable', path, error);
  }
}

/** Throws for malformed JSON. The caller checks the shape of the result. */
function replay(snapshot: string, records: readonly string[]): unknown {
  const state: Record<string, Record<string, unknown>> = JSON.parse(snapshot);
  // A record without its line end was cut short by a kill, and its request got no response.
  for (const record of records.filter((text) => text.endsWith('\n'))) {
    const { entries, ...counters }: { entries: [string, string, unknown][] } = JSON.parse(record);
    Object.assign(state, counters);
    for (const [name, key, value] of entries) {
      const table = (Object.hasOwn(state, name) ? state[name] : undefined) ?? {};
      if (value === null) delete table[key];
      else table[key] = value;
      state[name] = table;
    }
  }
  return state;
}

function parseState(path: string, snapshot: string, records: readonly string[]): WorldState {
  let parsed: unknown;
  try {
    parsed = replay(snapshot, records);
  } catch {
    throw new StateFileError('unreadable', path, `${path} is not a state file of the Google emulator: it is not JSON`);
  }
  if (!isState(parsed))
    throw new StateFileError('unreadable', path, `${path} is not a state file of the Google emulator`);
  const { revision: _, ...state } = parsed;
  return { ...emptyState(), ...state };
}

/** `link`: the path has a symbolic link. `unreadable`: the file holds no valid state. `unwritable`: saving failed. */
export type StateFileTrouble = 'link' | 'unreadable' | 'unwritable';

/** Why a state file can't be used. */
export class StateFileError extends Error {
  readonly trouble: StateFileTrouble;
  readonly path: string;

  constructor(trouble: StateFileTrouble, path: string, message: string) {
    super(message);
    this.name = 'StateFileError';
    this.trouble = trouble;
    this.path = path;
  }

  static from(trouble: StateFileTrouble, path: string, error: unknown): StateFileError {
    if (error instanceof StateFileError) return error;
    const why = error instanceof Error ? error.message : String(error);
    const verb = trouble === 'unwritable' ? 'written' : 'read';
    return new StateFileError(trouble, path, `${path} can't be ${verb}: ${why}`);
  }
}
