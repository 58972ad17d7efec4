import { type Dirent, lstatSync, readdirSync, realpathSync, type Stats } from 'node:fs';
import { basename, join } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { after, matchesFile, mayMatchInside, naming, type Patterns, segmentsOf } from './path-patterns.ts';
import { readRecorder } from './read-recorder.ts';

/** No repository of playbooks comes near this. */
export const MOST_FOLDERS = 20_000;

/**
 * The files that patterns match, sorted, relative to `folder`. `*` and `?` match within a name and `**` any folders;
 * none matches a leading dot. Symbolic links are skipped unless `followLink` is given. Throws DiagnosticError.
 */
export async function expandGlobs(folder: string, globs: readonly string[], followLink?: Walk['followLink']) {
  globs.forEach(requireInside);
  const walk: Walk = { found: [], folders: 0, followLink };
  await expand(folder, '', naming(globs), walk);
  return walk.found.sort();
}

/** The files of `expandGlobs` with `folder` before them, for a caller that can't wait. It follows no link. */
export function filesMatching(folder: string, patterns: Patterns): readonly string[] {
  if (!mayMatchInside(patterns)) return [];
  return entriesOf(folder, { followLink: undefined }).flatMap((entry) => {
    const [path, remaining] = [join(folder, entry.name), after(patterns, entry.name)];
    if (entry.isDirectory()) return filesMatching(path, remaining);
    return entry.isFile() && matchesFile(remaining) ? path : [];
  });
}

interface Walk {
  readonly followLink: ((path: string) => Promise<Stats>) | undefined;
  readonly found: string[];
  folders: number;
}

function requireInside(glob: string): void {
  const segments = segmentsOf(glob);
  if (!glob.startsWith('/') && segments.length > 0 && !segments.includes('..')) return;
  const detail = `The pattern ${JSON.stringify(glob)} must name files inside the folder: no leading "/" and no "..".`;
  throw failure('CONFIG_INVALID', detail);
}

async function expand(folder: string, at: string, patterns: Patterns, walk: Walk): Promise<void> {
  if (!mayMatchInside(patterns)) return;
  walk.folders += 1;
  if (walk.folders > MOST_FOLDERS)
    throw failure('CONFIG_INVALID', `The patterns lead through more than ${MOST_FOLDERS} folders.`);
  for (const entry of namedEntries(join(folder, at), patterns) ?? entriesOf(join(folder, at), walk)) {
    const remaining = after(patterns, entry.name);
    if (remaining.length === 0) continue;
    const path = at === '' ? entry.name : `${at}/${entry.name}`;
    const target = entry.isSymbolicLink() && walk.followLink ? await walk.followLink(path) : entry;
    if (target.isDirectory()) await expand(folder, path, remaining, walk);
    else if (target.isFile() && matchesFile(remaining)) walk.found.push(path);
  }
}

type Entry = Pick<Dirent, 'name' | 'isFile' | 'isDirectory' | 'isSymbolicLink'>;

/**
 * Hundreds of stacks may each name one file of the same folder, and listing it for each would take their square. Null
 * if only a listing can tell: for a wildcard, a link, a missing name, or a file system that ignores case.
 */
function namedEntries(folder: string, patterns: Patterns): readonly Entry[] | null {
  const entries: Entry[] = [];
  for (const name of new Set(patterns.flatMap(({ rest }) => rest.slice(0, 1)))) {
    if (/[*?]/.test(name)) return null;
    readRecorder.getStore()?.lookedAt(join(folder, name));
    try {
      const info = lstatSync(join(folder, name));
      if (info.isSymbolicLink() || basename(realpathSync.native(join(folder, name))) !== name) return null;
      entries.push(Object.assign(info, { name }));
    } catch {
      return null;
    }
  }
  return entries;
}

/** Synchronous, because a trip through the thread pool takes longer than listing a folder. */
function entriesOf(folder: string, walk: Pick<Walk, 'followLink'>): readonly Dirent[] {
  readRecorder.getStore()?.lookedInto(folder);
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR' || walk.followLink === undefined) return [];
    // Leaving data files out would leave their resources undeclared.
    throw failure('FILE_UNREADABLE', `${folder} can't be listed (${code}).`);
  }
}
