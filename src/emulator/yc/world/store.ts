import { existsSync, readFileSync } from 'node:fs';
import { replaceFile, withLock } from '../../files.ts';
import { isObject } from '../../json.ts';
import { FakeFailure } from '../cli/failures.ts';
import { KINDS } from './kinds.ts';
import { emptyState, type FakeYcState } from './state.ts';

const timedOut = (message: string) => new FakeFailure(message);

/** Changes the state atomically. A throw changes nothing. */
export function transact<T>(path: string, run: (state: FakeYcState) => T): T {
  return withLock(`${path}.lock`, timedOut, () => {
    const before = readText(path);
    const state = parseState(before, path);
    const result = run(state);
    const after = JSON.stringify(state);
    // A read leaves a file of another layout as it is.
    if (after !== before && after !== JSON.stringify(parseState(before, path))) replaceFile(path, after);
    return result;
  });
}

/** Changes the state, creating it first if necessary. */
export function createOrTransact(path: string, run: (state: FakeYcState) => void): void {
  withLock(`${path}.lock`, timedOut, () => {
    const state = existsSync(path) ? readState(path) : emptyState();
    run(state);
    replaceFile(path, JSON.stringify(state));
  });
}

/** Needs no lock, because the file is replaced by renaming. */
export function readState(path: string): FakeYcState {
  return parseState(readText(path), path);
}

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    throw new FakeFailure(`there is no state at ${path}`);
  }
}

function parseState(text: string, path: string): FakeYcState {
  const damaged = `${path} is not a state file of the fake yc`;
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    throw new FakeFailure(`${damaged}: it is not JSON`);
  }
  if (!isObject(parsed) || parsed['format'] !== 1) throw new FakeFailure(damaged);
  const state = { ...emptyState(), ...parsed };
  if (!hasTables(state)) throw new FakeFailure(damaged);
  return state;
}

/** The entries of the tables are not checked. */
function hasTables({ folders, images, resources, services, grants, operations, knobs, faults }: FakeYcState): boolean {
  if (!isObject(resources) || !Array.isArray(faults)) return false;
  const byKind = Object.keys(KINDS).map((kind) => resources[kind]);
  return [folders, images, services, grants, operations, knobs, ...byKind].every(isObject);
}
