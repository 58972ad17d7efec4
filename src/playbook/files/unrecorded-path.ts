import { realpathSync, statSync } from 'node:fs';
import { orNull } from '../../core/values/value.ts';

/**
 * The path without links, for advice and edits: a loader must use `realPathOf`, which tells the recorder. A path that
 * names no file, as that of a pipe or a shipped module, stays as it is.
 */
export function realPath(path: string): string {
  return orNull(() => realpathSync.native(path)) ?? path;
}

export function isFolder(path: string): boolean {
  return orNull(() => statSync(path))?.isDirectory() === true;
}
