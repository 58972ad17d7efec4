// Reads files such as .gitignore for a fileset. See "Libraries" in docs/decisions/README.md.
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { isInside } from '../../core/file-paths.ts';
import { searchableText } from '../../core/text/text-encoding.ts';
import { realPathOf } from './allowed-paths.ts';
import { readTextFile } from './playbook-files.ts';
import { readBytes } from './read-bytes.ts';
import { exists } from './read-recorder.ts';

const USUAL_NAMES = ['.gcloudignore', '.gitignore'];
/** gcloud puts the lines of another file in its place. */
const INCLUDE = /^#\s*!include:(.+)/;
/** A pattern with a slash before its end is a path. Any other matches at every depth. */
const ANCHORED = /^(?!#).*\/\S/;
/** The usual rules for macOS name a file whose name ends in a carriage return. They don't mean a folder `Icon`. */
const FINDER_ICON = 'Icon\r\r';

/** git takes these characters literally, so the line leaves out nothing that its author meant. */
const MISTAKES = [
  { form: /^\.\//, has: 'starts with ./', hint: 'remove the dot' },
  { form: /\w\\\w/, has: 'has a backslash between names', hint: 'write / between folders, also on Windows' },
  { form: /\{[^{},]*,[^{}]*\}/, has: 'has alternatives in braces', hint: 'write one line for each alternative' },
  { form: /\S\s+#\s/, has: 'ends in a comment', hint: 'move the comment to a line of its own' },
];

export const CREATE_IT = "create it, or correct ignore_file: its path starts at the fileset's folder";

type Warn = (detail: string, hint: string) => void;

export interface FilesetFolder {
  /** The folder of the playbook or module. */
  readonly home: string;
  /** From `home`. */
  readonly folder: string;
  /** Throws DiagnosticError if a path from `home` may not be read. */
  readonly check: (path: string) => void;
}

/** Takes a path inside the fileset's folder. A folder's path ends with a slash. */
export type Ignores = (key: string) => boolean;

/** Throws DiagnosticError, also for a missing file: without it, the fileset would take what it must leave out. */
export async function readIgnoreFile(written: string, place: FilesetFolder, warn?: Warn): Promise<Ignores> {
  const path = pathFromHome(written, place);
  const lines = await linesOf(path, place, warn);
  const rules = await noRules();
  // As in git, the patterns of a file above the folder start where that file is.
  const [start, root] = [resolve(place.home, dirname(path)), resolve(place.home, place.folder)];
  const prefix = isInside(root, start) ? `${relative(start, root).replaceAll(sep, '/')}/` : '';
  // No other tool says where the paths of a file like .siteignore start, so its author may mean either place.
  const hasTwoStarts = prefix !== '' && !USUAL_NAMES.includes(basename(path));
  for (const line of lines) {
    const included = INCLUDE.exec(line)?.[1]?.trim();
    rules.add(included ? await linesOf(join(dirname(path), included), place, warn) : line);
    if (hasTwoStarts && ANCHORED.test(line)) rules.add(startingAt(prefix, line));
  }
  return (key) => rules.ignores(prefix + key);
}

/** The rules of a .gitignore that no playbook has named. Like git, it takes any bytes. Throws DiagnosticError. */
export async function readGitRules(path: string) {
  const bytes = await readBytes(path, path);
  return (await noRules()).add(linesIn(bytes, searchableText(bytes)));
}

async function noRules() {
  const { default: ignore } = await import('ignore');
  return ignore({ ignoreCase: false, allowRelativePaths: true });
}

function startingAt(prefix: string, pattern: string): string {
  const negation = pattern.startsWith('!') ? '!' : '';
  const literalPrefix = prefix.replace(/[*[]/g, '\\$&');
  return `${negation}/${literalPrefix}${pattern.replace(/^!?\/?/, '')}`;
}

export function hasIgnoreFile(written: string, place: FilesetFolder): boolean {
  return exists(resolve(place.home, pathFromHome(written, place)));
}

/** The path starts at the fileset's folder. It may repeat that folder, as the playbook's other paths would. */
function pathFromHome(written: string, { home, folder }: FilesetFolder): string {
  const repeatsFolder = resolve(home, dirname(written)) === resolve(home, folder);
  return repeatsFolder || isAbsolute(written) ? written : join(folder, written);
}

async function linesOf(path: string, { home, check }: FilesetFolder, warn?: Warn): Promise<readonly string[]> {
  const target = realPathOf(resolve(home, path));
  // allow_paths keeps hidden files closed, because they hold credentials. An ignore file holds none.
  check(target.endsWith('ignore') ? relative(home, dirname(target)) : path);
  if (!exists(target)) {
    throw failure('FILE_UNREADABLE', `The ignore file ${path} does not exist.`, CREATE_IT);
  }
  const { bytes, text } = await readTextFile(target, path);
  const lines = linesIn(bytes, text);
  if (warn !== undefined) warnOfMistakes(lines, path, warn);
  return lines;
}

function linesIn(bytes: Buffer, text: string): readonly string[] {
  // Decoding has turned that carriage return into the end of a line.
  return (bytes.includes(FINDER_ICON) ? text.replace(/^Icon[\r\n]/m, '') : text).split(/\r\n?|\n/);
}

function warnOfMistakes(lines: readonly string[], path: string, warn: Warn): void {
  for (const [index, line] of lines.entries()) {
    const mistake = MISTAKES.find(({ form }) => form.test(line));
    if (mistake === undefined || line.trimStart().startsWith('#')) continue;
    warn(
      `Line ${index + 1} of ${path} ${mistake.has}, so it does not match the files that it seems to name.`,
      mistake.hint,
    );
  }
}
