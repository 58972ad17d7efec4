// Finds the files that a fileset would upload although git ignores them. Such a file is often a key.

import { dirname, join, relative, resolve, sep } from 'node:path';
import { nullIfExpected } from '../../core/diagnostics.ts';
import { isInside } from '../../core/file-paths.ts';
import type { IgnoredFile } from '../../core/steps/local-files.ts';
import type { FilesetSpec } from '../syntax/value-types.ts';
import { realPathOf } from './allowed-paths.ts';
import { type FilesetFolder, type Ignores, readGitRules, readIgnoreFile } from './ignore-files.ts';
import { after, including, matchesFile, segmentsOf } from './path-patterns.ts';
import { exists, readRecorder } from './read-recorder.ts';

/** Both answers are empty outside a repository, and without git. */
export interface GitQuestions {
  /** The files in a folder that git tracks, by their paths inside it. */
  trackedIn(folder: string): Promise<ReadonlySet<string>>;
  /** The absolute paths of the user's excludes and of the repository's, in that order. They need not exist. */
  excludeFilesOf(repository: string): Promise<readonly string[]>;
}

/** The rules of an ignore file, whose paths start at `folder`. */
interface RulesAt {
  readonly folder: string;
  readonly rules: Awaited<ReturnType<typeof readGitRules>>;
}

export interface Upload extends FilesetFolder {
  readonly spec: FilesetSpec;
  /** The paths of the fileset's files inside its folder. */
  readonly keys: readonly string[];
  readonly git: GitQuestions;
  /** The rules of the folder's .gcloudignore, if it has one. */
  readonly ofGcloud: Ignores | null;
}

/** A hint lists at most this many paths. */
const MOST_PATTERNS = 10;

/** A name that only a rule for a folder, or for everything in it, matches. */
const ANY_FILE = '\0';

/** By their keys, the ignored files that the fileset does not name. Throws DiagnosticError. */
export async function ignoredUploads(upload: Upload): Promise<ReadonlyMap<string, IgnoredFile>> {
  const { keys, spec, ofGcloud, git } = upload;
  const root = realPathOf(resolve(upload.home, upload.folder));
  const outer = foldersAbove(root, upload.home);
  const inner = await gitignoresIn(foldersOf(keys).map((folder) => join(root, folder)));
  const all = [...(await excludesOf(outer[0] ?? root, git)), ...(await gitignoresIn(outer)), ...inner];
  // A build's output is ignored as a whole. Then only the ignore files inside it can single out a file.
  const ofGit = [all, inner].map((files) => gitIgnores(root, files)).find((ignores) => !keys.every(ignores));
  const isIgnored = (key: string) => Boolean(ofGit?.(key) || ofGcloud?.(key));
  const ignored = new Set(keys.filter(isIgnored));
  const mixedFolders = new Set(foldersOf(keys.filter((key) => !ignored.has(key))));
  const isIgnoredFolder = (path: string) => !mixedFolders.has(path) && isIgnored(`${path}/${ANY_FILE}`);
  const topOf = (key: string) => foldersOf([key]).slice(1).find(isIgnoredFolder) ?? key;
  const unnamed = [...ignored].filter((key) => !spec.include?.some((glob) => names(glob, key, topOf(key))));
  if (unnamed.length === 0) return new Map();
  // A pattern does not apply to a file that was added with --force.
  const tracked = await git.trackedIn(root);
  const refused = unnamed.filter((key) => !tracked.has(key) || ofGcloud?.(key));
  if (refused.length === 0) return new Map();

  const files = ['.gcloudignore', ...[root, ...outer.toReversed()].map((one) => pathFrom(root, one, '.gitignore'))];
  const hint = waysOut(spec, [...new Set(refused.map(topOf))], await fileThatIgnores(refused, files, upload));
  return new Map(refused.map((key) => [key, { name: topOf(key), by: ofGit?.(key) ? 'git' : '.gcloudignore', hint }]));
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

function gitignoresIn(folders: readonly string[]): Promise<readonly RulesAt[]> {
  const found = folders.filter((folder) => exists(join(folder, '.gitignore')));
  return Promise.all(found.map(async (folder) => ({ folder, rules: await readGitRules(join(folder, '.gitignore')) })));
}

/** Like git, it does without a file that it can't read. */
async function excludesOf(folder: string, git: GitQuestions): Promise<readonly RulesAt[]> {
  // No commit has these files, so they make no difference between two checkouts.
  const read = (path: string) => readRecorder.exit(() => readGitRules(path).catch(nullIfExpected));
  const found = await Promise.all((await git.excludeFilesOf(folder)).map(read));
  return found.flatMap((rules) => (rules === null ? [] : { folder, rules }));
}

/** As in git, the innermost file that has a rule for a path decides, and no rule takes a file out of an ignored folder. */
function gitIgnores(root: string, found: readonly RulesAt[]): Ignores {
  const innermostFirst = found.toReversed();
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
    const ignores = await readIgnoreFile(file, upload).catch(nullIfExpected);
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
