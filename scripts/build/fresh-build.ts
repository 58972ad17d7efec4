import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Whether dist/ is newer than all that it is built from. A folder's time counts too: it moves when a file is deleted. */
export function isDistFresh(root: string): boolean {
  const changedAt = (path: string) => statSync(join(root, path), { throwIfNoEntry: false })?.ctimeMs ?? 0;
  const builtAt = changedAt('dist/entry.cjs');
  const sources = ['src', 'scripts'].flatMap((folder) => [
    folder,
    ...readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path)),
  ]);
  return [...sources, 'package.json', 'package-lock.json'].every((path) => changedAt(path) < builtAt);
}
