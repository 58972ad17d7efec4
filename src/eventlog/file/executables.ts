// The search of PATH. Each caller decides which of its finds it trusts.
import { access, constants, realpath, stat } from 'node:fs/promises';
import { delimiter, join } from 'node:path';

/** Where a shell would look for the program. An empty or relative entry gives a relative path. */
export function placesOnPath(program: string, folders = ''): readonly string[] {
  return folders.split(delimiter).map((folder) => join(folder, program));
}

/** The executable files among the paths, in their order. */
export async function* executablesAmong(
  paths: readonly string[],
): AsyncGenerator<{ path: string; real: string }, undefined> {
  for (const path of paths) {
    try {
      await access(path, constants.X_OK);
      if ((await stat(path)).isFile()) yield { path, real: await realpath(path) };
    } catch {
      // The file is missing or not executable.
    }
  }
}
