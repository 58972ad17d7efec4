import { type Dirent, readdirSync, type Stats } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { failure } from '../../core/diagnostics.ts';

/** No repository of playbooks comes near this. */
export const MOST_FOLDERS = 20_000;

/**
 * The files that patterns match, sorted, relative to `folder`. `*` and `?` match within a name and `**` any folders;
 * none matches a leading dot. Symbolic links are skipped unless `followLink` is given. Throws DiagnosticError.
 */
export async function expandGlobs(folder: string, globs: readonly string[], followLink?: Walk['followLink']) {
  const walk = { found: new Set<string>(), seen: new Set<string>(), followLink };
  for (const glob of globs) await expand(folder, '', segmentsOf(glob), walk);
  return [...walk.found].sort();
}

interface Walk {
  readonly followLink: ((path: string) => Promise<Stats>) | undefined;
  readonly found: Set<string>;
  /** Visited pairs of folder and remaining pattern. A pattern with several `**` reaches the same pair often. */
  readonly seen: Set<string>;
}

function segmentsOf(glob: string): readonly string[] {
  const segments = glob.split('/').filter((segment) => segment !== '' && segment !== '.');
  if (!glob.startsWith('/') && segments.length > 0 && !segments.includes('..')) return segments;
  const detail = `The pattern ${JSON.stringify(glob)} must name files inside the folder: no leading "/" and no "..".`;
  throw failure('CONFIG_INVALID', detail);
}

async function expand(folder: string, at: string, segments: readonly string[], walk: Walk): Promise<void> {
  const [segment, ...rest] = segments;
  const key = `${at}\0${segments.join('/')}`;
  if (segment === undefined || walk.seen.has(key)) return;
  walk.seen.add(key);
  if (walk.seen.size > MOST_FOLDERS)
    throw failure('CONFIG_INVALID', `The patterns lead through more than ${MOST_FOLDERS} folders.`);
  if (segment === '**') await expand(folder, at, rest, walk);
  for (const entry of entriesOf(join(folder, at), walk)) {
    if (!fitsSegment(segment, entry.name)) continue;
    const path = at === '' ? entry.name : `${at}/${entry.name}`;
    const target = entry.isSymbolicLink() && walk.followLink ? await walk.followLink(path) : entry;
    if (target.isDirectory()) await expand(folder, path, segment === '**' ? segments : rest, walk);
    else if (target.isFile() && segment !== '**' && rest.length === 0) walk.found.add(path);
  }
}

/** Synchronous, because a trip through the thread pool takes longer than listing a folder. */
function entriesOf(folder: string, walk: Walk): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR' || walk.followLink === undefined) return [];
    // Leaving data files out would leave their resources undeclared.
    throw failure('FILE_UNREADABLE', `${folder} can't be listed (${code}).`);
  }
}

function fitsSegment(segment: string, name: string): boolean {
  if (name.startsWith('.') && !segment.startsWith('.')) return false;
  return segment === '**' ? name !== 'node_modules' : matches(segment, name);
}

/** Does not backtrack, so no pattern can make it slow. */
export function matches(pattern: string, name: string): boolean {
  if (!/[*?]/.test(pattern)) return pattern === name;
  if (pattern === '*') return true;
  // The positions in the pattern that the name so far can have reached. A `*` may match nothing.
  const skippingStars = (positions: readonly number[]): ReadonlySet<number> => {
    const all = new Set(positions);
    for (const at of all) if (pattern[at] === '*') all.add(at + 1);
    return all;
  };
  let reached = skippingStars([0]);
  for (const character of name) {
    const matching = [...reached].filter((at) => ['*', '?', character].includes(pattern.charAt(at)));
    reached = skippingStars(matching.map((at) => (pattern[at] === '*' ? at : at + 1)));
  }
  return reached.has(pattern.length);
}

export function isInside(path: string, folder: string): boolean {
  const way = relative(folder, path);
  return way !== '' && way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way);
}
