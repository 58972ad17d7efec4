// Compares the files of a stored plan with the files on disk.

import { realpath, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join, normalize, relative, resolve, sep } from 'node:path';
import { causeOf, detailText } from '../../core/diagnostics.ts';
import type { AllowedFolder } from '../../core/steps/local-files.ts';
import { findFiles } from './data-files.ts';
import { type DataFiles, isObjectPath, type PlanSource, type PlaybookFile, readTextFile } from './playbook-files.ts';
import { SHELL_PIPE } from './read-bytes.ts';

interface Disk {
  readonly cwd: string;
  readonly allowedFolders: readonly AllowedFolder[];
}

/** `path` is how messages name the file. */
type FilePath = Pick<PlaybookFile, 'path' | 'fullPath'>;

/** One sentence for each playbook, module, data file or workload file that is no longer as the plan stored it. */
export async function changedFiles({ files, workloads }: PlanSource, disk: Disk): Promise<readonly string[]> {
  const changes: string[] = [];
  for (const file of files) changes.push(...(await changesOfPlaybook(file, disk)));
  const folders = [...files.flatMap(folderOfPlanning), disk.cwd];
  for (const { path, text } of workloads) {
    const fullPath = await firstExisting(folders.map((folder) => resolve(folder, path)));
    changes.push(...(await changeOf({ path, fullPath }, text)));
  }
  return [...new Set(changes)];
}

async function changesOfPlaybook(playbook: PlaybookFile, disk: Disk): Promise<readonly string[]> {
  const { path, text, data, modules = {} } = playbook;
  if (SHELL_PIPE.test(playbook.fullPath)) return [];
  // The project may have been moved, or checked out in another folder, together with its `.infra`.
  const fullPath = await firstExisting([playbook.fullPath, resolve(disk.cwd, path)]);
  const changes = isObjectPath(path) ? [] : [...(await changeOf({ path, fullPath }, text))];
  const folder = await realpath(dirname(fullPath)).catch(() => null);
  if (folder === null) return changes;
  changes.push(...(await changesOfData({ path, fullPath }, data, disk)));
  // A shipped module is no file of the caller's. Its stored text keeps a plan valid across an upgrade.
  for (const module of Object.values(modules).filter(({ home }) => home !== null)) {
    const place = { path: join(dirname(path), module.path), fullPath: resolve(folder, module.path) };
    changes.push(...(await changeOf(place, module.text)), ...(await changesOfData(place, module.data, disk)));
  }
  return changes;
}

async function changesOfData(
  owner: FilePath,
  data: DataFiles = {},
  { allowedFolders }: Disk,
): Promise<readonly string[]> {
  const [shownFolder, folder] = [dirname(owner.path), dirname(owner.fullPath)];
  const changes: string[] = [];
  for (const [pattern, files] of Object.entries(data)) {
    const stored = new Set<string>();
    for (const { path, text } of files) {
      const fullPath = resolve(folder, isAbsolute(path) ? path : relative(shownFolder, path));
      stored.add(fullPath);
      changes.push(...(await changeOf({ path, fullPath }, text)));
    }
    // A stored plan applies without its `--allow-path`, and then no folder outside is searched.
    const matches = await findFiles(pattern, folder, { allowedFolders, owner: 'playbook' }).catch(() => []);
    for (const match of matches.filter((found) => !stored.has(resolve(folder, found))))
      changes.push(`${isAbsolute(match) ? match : join(shownFolder, match)} is new.`);
  }
  return changes;
}

async function changeOf({ path, fullPath }: FilePath, stored: string | null): Promise<readonly string[]> {
  // A pipe has given its text once. Reading it again would block, or take the answer to a prompt.
  if (stored === null || SHELL_PIPE.test(fullPath)) return [];
  try {
    const { text } = await readTextFile(fullPath, path);
    return withUnixLines(text) === withUnixLines(stored) ? [] : [`${path} has changed.`];
  } catch (error) {
    return [detailText(causeOf(error))];
  }
}

/** A plan may be shared between checkouts on Windows and Linux. */
function withUnixLines(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

/** The folder in which `plan` ran, if the playbook's path tells it. */
function folderOfPlanning({ path, fullPath }: FilePath): readonly string[] {
  const ending = sep + normalize(path);
  return fullPath.endsWith(ending) ? [fullPath.slice(0, -ending.length) || sep] : [];
}

/** The first path if none exists. */
async function firstExisting(paths: readonly string[]): Promise<string> {
  for (const path of paths) if (await stat(path).catch(() => null)) return path;
  return paths[0] ?? '';
}
