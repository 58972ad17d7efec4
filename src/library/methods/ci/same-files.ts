// Tells whether a stack's load would find the same in another checkout, so that it need not be repeated there.
import { lstatSync, readdirSync, readFileSync, type Stats } from 'node:fs';
import { join, relative } from 'node:path';
import { isInside } from '../../../core/file-paths.ts';
import { once } from '../../../core/values/value.ts';
import { realPathOf } from '../../../playbook/files/allowed-paths.ts';

/** All that one load has asked of the file system, as absolute paths. */
export interface Lookups {
  /** Their bytes count. */
  readonly opened: Set<string>;
  /** Their names count. */
  readonly folders: Set<string>;
  /** Of these and of the others, the existence, kind, permissions and size count. */
  readonly paths: Set<string>;
}

/**
 * Compares two checkouts, each path once. A path outside `first`, a symbolic link and an error all count as a
 * difference: that only costs a load.
 */
export function sameFilesIn(first: string, second: string): (lookups: Lookups) => boolean {
  const comparing = (isSame: (one: string, other: string) => boolean) =>
    once((path: string) => {
      if (path !== first && !isInside(path, first)) return false;
      const other = join(second, relative(first, path));
      try {
        return hasSameEntry(path, other) && isSame(path, other);
      } catch {
        return false;
      }
    });
  const isSamePath = comparing(() => true);
  const isSameFolder = comparing((one, other) => namesIn(one) === namesIn(other));
  const isSameFile = comparing((one, other) => readFileSync(one).equals(readFileSync(other)));
  return ({ paths, folders, opened }) =>
    [...paths].every(isSamePath) && [...folders].every(isSameFolder) && [...opened].every(isSameFile);
}

function hasSameEntry(one: string, other: string): boolean {
  if (realPathOf(one) !== one || realPathOf(other) !== other) return false;
  const [before, after] = [one, other].map((path) => lstatSync(path, { throwIfNoEntry: false }));
  if (before === undefined || after === undefined) return before === after;
  return before.isDirectory() ? after.isDirectory() : isSameKindOfFile(before, after);
}

/** A provider refuses a private key by its owner and its permissions. */
function isSameKindOfFile(one: Stats, other: Stats): boolean {
  return one.isFile() && one.mode === other.mode && one.uid === other.uid && one.size === other.size;
}

/** A loader that follows one of the links also looks at it. */
function namesIn(folder: string): string {
  const entries = readdirSync(folder, { withFileTypes: true });
  return JSON.stringify(entries.map((one) => [one.name, one.isFile(), one.isDirectory(), one.isSymbolicLink()]).sort());
}
