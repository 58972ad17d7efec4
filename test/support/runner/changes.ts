// What differs from the branch's upstream, or from HEAD if it has none.
import { execFileSync } from 'node:child_process';

/** The quoted parts of a line, and a template's parts between its expressions. */
const QUOTED = /'[^'\n]*'|"[^"\n]*"|`[^`\n]*`/g;
const BETWEEN_PHRASES = /\$\{.*?\}|[.,:;]\s|[.,:;]$/;
/** A shorter phrase would be found in tests of other subjects. */
const PHRASE = /^\S+( \S+){2,}$/;

/** Untracked files count. */
export function changedFiles(cwd = process.cwd()): readonly string[] {
  const changed = git(cwd, 'diff', '--name-only', '--no-renames', '-z', baseOf(cwd));
  const untracked = git(cwd, 'ls-files', '--others', '--exclude-standard', '-z');
  return (changed + untracked).split('\0').filter((name) => name !== '');
}

/** The phrases of the source's messages that a change has reworded or removed. */
export function removedPhrases(cwd = process.cwd()): readonly string[] {
  const lines = git(cwd, 'diff', '--unified=0', '--no-color', baseOf(cwd), '--', 'src/*.ts').split('\n');
  const phrasesAfter = (sign: string) => lines.filter((line) => line.startsWith(sign)).flatMap(phrasesIn);
  const added = new Set(phrasesAfter('+'));
  return [...new Set(phrasesAfter('-'))].filter((phrase) => !added.has(phrase));
}

function phrasesIn(line: string): readonly string[] {
  const parts = (line.match(QUOTED) ?? []).flatMap((quoted) => quoted.slice(1, -1).split(BETWEEN_PHRASES));
  return parts.map((part) => part.trim()).filter((part) => PHRASE.test(part));
}

function baseOf(cwd: string): string {
  try {
    return git(cwd, 'merge-base', 'HEAD', '@{upstream}').trim();
  } catch {
    return 'HEAD';
  }
}

function git(cwd: string, ...words: string[]): string {
  return execFileSync('git', words, { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: Number.POSITIVE_INFINITY });
}
