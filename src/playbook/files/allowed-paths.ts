// Keeps the paths of a playbook inside its folder and the allowed ones.

import { realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { isInside } from '../../core/file-paths.ts';
import { type AllowedFolder, hiddenNamesIn } from '../../core/steps/local-files.ts';
import { readRecorder } from './read-recorder.ts';

/** Whose folder paths must stay in. */
export type FolderOwner = 'playbook' | 'module' | 'package';

/** Follows the links of a path whose end may not exist. */
export function realPathOf(path: string): string {
  readRecorder.getStore()?.lookedAt(path);
  try {
    return realpathSync.native(path);
  } catch {
    return dirname(path) === path ? path : join(realPathOf(dirname(path)), basename(path));
  }
}

/** A check that throws DiagnosticError if a path, with its links followed, leaves these folders. */
export function confinement(folder: string, allowed: readonly AllowedFolder[], owner: FolderOwner = 'playbook') {
  const roots = [{ path: folder, allowsHidden: true }, ...allowed].map((one) => ({
    ...one,
    path: realPathOf(one.path),
  }));
  return (path: string): void => {
    const target = realPathOf(resolve(folder, path));
    const around = roots.filter((root) => root.path === target || isInside(target, root.path));
    if (around.some((root) => root.allowsHidden || hiddenNamesIn(relative(root.path, target)).length === 0)) return;
    const detail = `${path} leads outside the ${owner}'s folder`;
    if (around.length > 0) {
      const hint = 'rename the file, or allow its folder with --allow-path DIR';
      throw failure('FILE_UNREADABLE', `${detail}, and allow_paths allows no name that starts with a dot.`, hint);
    }
    const hint =
      'list its folder under allow_paths in infra.yaml, if it lies below that file; else give --allow-path DIR';
    throw failure('FILE_UNREADABLE', `${detail}.`, hint);
  };
}

/** Throws DiagnosticError if a path, with its links followed, has a name that starts with a dot. */
export function refuseHidden(path: string, folder: string): void {
  if (hiddenNamesIn(relative(realPathOf(folder), realPathOf(resolve(folder, path)))).length === 0) return;
  const detail = `${path} is a hidden file, which an untrusted playbook may not read.`;
  throw failure('FILE_UNREADABLE', detail, 'rename or move it');
}
