// Finds the files that a fileset would upload although git ignores them. Such a file is often a key.

import { dirname, join, relative, resolve, sep } from 'node:path';
import { DiagnosticError, shortList } from '../../core/diagnostics.ts';
import type { FilesetSpec } from '../syntax/value-types.ts';
import { realPathOf } from './allowed-paths.ts';
import { isInside } from './globs.ts';
import { type FilesetFolder, type Ignores, readGitRules, readIgnoreFile } from './ignore-files.ts';
import { after, including, matchesFile, segmentsOf } from './path-patterns.ts';
import { exists } from './read-recorder.ts';

/** The files in a folder that git tracks, by their paths inside it. */
export type TrackedFiles = (folder: string) => Promise<ReadonlySet<string>>;

export interface Upload extends FilesetFolder {
  readonly spec: FilesetSpec;
  /** The paths of the fileset's files inside its folder. */
  readonly keys: readonly string[];
  readonly trackedIn: TrackedFiles;
  /** The rules of the folder's .gcloudignore, if it has one. */
  readonly ofGcloud: Ignores | null;
}

/** A hint lists at most this many paths. */
const MOST_PATTERNS = 10;

/** The words of the refusal, or null if the fileset means each of its files. Throws DiagnosticError. */
export async function ignoredUploads(upload: Upload): Promise<{ detail: string; hint: string } | null> {
  const { keys, spec, ofGcloud } = upload;
  const root = realPathOf(resolve(upload.home, upload.folder));
  const [outer, inner] = [foldersAbove(root, upload.home), foldersOf(keys).map((folder) => join(root, folder))];
  const ofGit = async (folders: readonly string[]) => keys.filter(await gitIgnores(root, folders));
  const isWhole = (some: readonly string[]) => some.length === keys.length;
  // A build's output is ignored as a whole. Then only the ignore files inside it can single out a file.
  const byAll = await ofGit([...outer, ...inner]);
  const byInner = isWhole(byAll) ? await ofGit(inner) : byAll;
  const byGit = new Set(isWhole(byInner) ? [] : byInner);
  const ignored = new Set(keys.filter((key) => byGit.has(key) || ofGcloud?.(key)));
  const mixedFolders = new Set(foldersOf(keys.filter((key) => !ignored.has(key))));
  const topOf = (key: string) => [...foldersOf([key]).slice(1), key].find((path) => !mixedFolders.has(path)) ?? key;
  const unnamed = [...ignored].filter((key) => !spec.include?.some((glob) => names(glob, key, topOf(key))));
  if (unnamed.length === 0) return null;
  // A pattern does not apply to a file that was added with --force.
  const tracked = await upload.trackedIn(root);
  const refused = unnamed.filter((key) => !tracked.has(key) || ofGcloud?.(key));
  if (refused.length === 0) return null;

  const tops = [...new Set(refused.map(topOf))];
  const files = ['.gcloudignore', ...[root, ...outer.toReversed()].map((one) => pathFrom(root, one, '.gitignore'))];
  const who = refused.every((key) => byGit.has(key)) ? 'git' : '.gcloudignore';
  return {
    detail: `${shortList(tops)} would be uploaded, but ${who} ignores ${tops.length === 1 ? 'it' : 'them'}.`,
    hint: waysOut(spec, tops, await fileThatIgnores(refused, files, upload)),
  };
}

/** From the top of the repository down. Without a repository, the playbook's folder is the top. */
function foldersAbove(root: string, home: string): readonly string[] {
  const above: string[] = [];
  for (let folder = root; !exists(join(folder, '.git')); folder = dirname(folder)) {
    if (folder === dirname(folder)) return above.filter((one) => one === home || isInside(one, home));
    above.unshift(dirname(folder));
  }
  return above;
}

/** The folders that hold these files, each before those inside it. The fileset's own folder is the empty path. */
function foldersOf(keys: readonly string[]): readonly string[] {
  const paths = keys.flatMap((key) => key.split('/').map((_, depth, all) => all.slice(0, depth).join('/')));
  return [...new Set(paths)];
}

function pathFrom(start: string, ...parts: readonly string[]): string {
  return relative(start, join(...parts)).replaceAll(sep, '/');
}

/** As in git, the innermost file that has a rule for a path decides, and no rule takes a file out of an ignored folder. */
async function gitIgnores(root: string, folders: readonly string[]): Promise<Ignores> {
  const found = folders.filter((folder) => exists(join(folder, '.gitignore')));
  const read = async (folder: string) => ({ folder, rules: await readGitRules(join(folder, '.gitignore')) });
  const innermostFirst = await Promise.all(found.toReversed().map(read));
  const isIgnored = (path: string, ending: string) => {
    for (const { folder, rules } of innermostFirst.filter(({ folder }) => isInside(path, folder))) {
      const { ignored, unignored } = rules.test(pathFrom(folder, path) + ending);
      if (ignored || unignored) return ignored;
    }
    return false;
  };
  if (found.length === 0) return () => false;
  return (key) => foldersOf([key]).some((one) => isIgnored(join(root, one), '/')) || isIgnored(join(root, key), '');
}

/** Whether the pattern takes the file, and spells out its name or that of a wholly ignored folder, from `top` down. */
function names(glob: string, key: string, top: string): boolean {
  const path = key.split('/');
  const spelt = segmentsOf(glob);
  const isSpelt = path.slice(top.split('/').length - 1).some((name) => spelt.includes(name));
  return isSpelt && matchesFile(path.reduce(after, including([glob])));
}

/** The first of the `files` that the fileset may name, and that leaves out the `refused` ones and no others. */
async function fileThatIgnores(refused: readonly string[], files: readonly string[], upload: Upload) {
  const unwanted = new Set(refused);
  for (const file of files) {
    const ignores = await readIgnoreFile(file, upload).catch((error: unknown) =>
      error instanceof DiagnosticError ? null : Promise.reject(error),
    );
    if (ignores !== null && upload.keys.every((key) => ignores(key) === unwanted.has(key))) return file;
  }
  return null;
}

function waysOut(
  { include = ['**'], exclude = [] }: FilesetSpec,
  tops: readonly string[],
  file: string | null,
): string {
  const them = tops.length === 1 ? 'it' : 'them';
  const line = (key: string, patterns: readonly string[], otherwise: string) =>
    tops.length > MOST_PATTERNS
      ? otherwise
      : `write ${key}: [${[...patterns, ...tops].map((one) => JSON.stringify(one)).join(', ')}]`;
  const leave = file ? `write ignore_file: ${file}` : line('exclude', exclude, 'name an ignore_file that lists them');
  const take = line('include', include, 'name an ignore_file that does not list them');
  return `to leave ${them} out, ${leave} in the fileset; to upload ${them}, ${take}`;
}
