// Patterns of paths, matched one name at a time while a folder is walked.
import { posix } from 'node:path';
import { matchesName } from '../../core/text/pattern.ts';

const PACKAGES = 'node_modules';

interface Pattern {
  /** The segments that the names so far have not used up. */
  readonly rest: readonly string[];
  /** A wildcard matches a leading dot. */
  readonly takesHidden: boolean;
  /** `**` enters node_modules. */
  readonly takesPackages: boolean;
}

/** The patterns that the path so far can still match. */
export type Patterns = readonly Pattern[];

/** Patterns that name files, such as those of `data`. A folder's name does not stand for its contents. */
export function naming(globs: readonly string[]): Patterns {
  return globs.map((glob) => ({ rest: segmentsOf(glob), takesHidden: false, takesPackages: false }));
}

/** A fileset's `include`, by default every file but the hidden ones. `**` skips node_modules, unless its pattern names it. */
export function including(globs: readonly string[] | undefined): Patterns {
  if (globs === undefined) return [{ rest: ['**', '*'], takesHidden: false, takesPackages: true }];
  return globs.flatMap(formsOf).map((rest) => ({ rest, takesHidden: false, takesPackages: rest.includes(PACKAGES) }));
}

/** A fileset's `exclude`. These wildcards skip no name, or an excluded ending would get through in an included `.well-known`. */
export function excluding(globs: readonly string[] = []): Patterns {
  return globs.flatMap(formsOf).map((rest) => ({ rest, takesHidden: true, takesPackages: true }));
}

/** `lib`, `lib/` and `lib/**` all stand for the contents of that folder. */
function formsOf(glob: string): readonly (readonly string[])[] {
  const segments = segmentsOf(glob);
  const last = segments.at(-1) ?? '';
  if (last === '**') return [[...segments, '*']];
  const contents = [...segments, '**', '*'];
  if (glob.endsWith('/')) return [contents];
  return /[*?]/.test(last) ? [segments] : [segments, contents];
}

/** Several `**` in a row mean the same as one, and would only cost time. */
export function segmentsOf(glob: string): readonly string[] {
  const segments = glob.split('/').filter((segment) => segment !== '' && segment !== '.');
  return segments.filter((segment, at) => segment !== '**' || segments[at - 1] !== '**');
}

/** The patterns that remain after the next name of a path. */
export function after(patterns: Patterns, name: string): Patterns {
  // Several `**` reach the same rest in many ways.
  const remaining = new Map<string, Pattern>();
  for (const pattern of patterns)
    for (const [at, segment] of pattern.rest.entries()) {
      const rest = pattern.rest.slice(segment === '**' ? at : at + 1);
      if (takes(pattern, segment, name))
        remaining.set([pattern.takesPackages, ...rest].join('/'), { ...pattern, rest });
      // Only `**` may match no name at all.
      if (segment !== '**') break;
    }
  return [...remaining.values()];
}

function takes({ takesHidden, takesPackages }: Pattern, segment: string, name: string): boolean {
  if (name.startsWith('.') && !segment.startsWith('.') && !takesHidden) return false;
  return segment === '**' ? takesPackages || name !== PACKAGES : matchesName(segment, name);
}

export function matchesFile(patterns: Patterns): boolean {
  return patterns.some(({ rest }) => rest.length === 0);
}

export function mayMatchInside(patterns: Patterns): boolean {
  return patterns.some(({ rest }) => rest.length > 0);
}

export function matchesAllInside(patterns: Patterns): boolean {
  return patterns.some(({ rest }) => rest.join('/') === '**/*');
}

/** Other tools read `[co]`, `{1..3}` and `+(a|b)` as syntax. Here they are plain characters, as in `[id].js`. */
const FOREIGN_SYNTAX = /\[.+\]|\{.+\}|[!?*+@]\(.+\)|\|/;

/** Whether the pattern has another tool's syntax, and none of the `names` has those very characters. */
export function isMisread(glob: string, names: readonly string[]): boolean {
  const foreign = glob.split('/').filter((segment) => FOREIGN_SYNTAX.test(segment));
  return foreign.some((segment) => !names.some((name) => matchesName(segment, name)));
}

/** Whether a shell would take the pattern for this file, or for a folder around it. */
export function matchesInShell(path: string, glob: string): boolean {
  return [glob, `${glob}/**`].some((one) => posix.matchesGlob(path, one));
}
