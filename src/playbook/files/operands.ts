// The words of a command line that give a plan its source. A stored plan and a printed command have only these.
import { resolve } from 'node:path';
import { isInside } from '../../core/file-paths.ts';
import { realPathOf } from './allowed-paths.ts';
import { isObjectPath, type PlaybookFile } from './playbook-files.ts';
import { SHELL_PIPE } from './read-bytes.ts';

type NamedFile = Pick<PlaybookFile, 'path' | 'stack'>;

/** The paths start at the current folder. */
export interface Operands {
  readonly files: readonly NamedFile[];
  /** Each `--set`. One that may be secret has lost its value. */
  readonly sets: readonly string[];
  readonly workloads: readonly NamedFile[];
}

/** The project's folder, which has `.infra`, and the current one. */
export interface PlanFolders {
  readonly project: string;
  readonly cwd: string;
}

/** The path of a `--set path=value`. */
export function setKey(set: string): string {
  return set.split('=', 1)[0] ?? set;
}

export function hiddenSet(set: string): string {
  return `${setKey(set)}=...`;
}

export function isHiddenSet(set: string): boolean {
  return set === hiddenSet(set);
}

/** A shell's pipe, or a program's object. */
export function isWithoutFile(path: string): boolean {
  return SHELL_PIPE.test(path) || isObjectPath(path);
}

/** The operands of a source, with another path for each of its files. */
export function mapPaths({ files, sets, workloads }: Operands, change = (path: string) => path): Operands {
  const named = ({ path, stack }: NamedFile) => ({ path: isWithoutFile(path) ? path : change(path), stack });
  return { files: files.map(named), sets, workloads: workloads.map(named) };
}

/**
 * Why a digest alone can't confirm a plan of these operands, or null if it can. Whoever can write a stored plan must not
 * choose a file outside the project. `objects` are the program's objects that are still at hand.
 */
export function whyOperandsAreNeeded(
  { files, sets, workloads }: Operands,
  { project, cwd }: PlanFolders,
  objects?: ReadonlyMap<string, string>,
): string | null {
  const paths = [...files.filter(({ path }) => !objects?.has(path)), ...workloads].map(({ path }) => path);
  if (paths.some(isObjectPath)) return 'A playbook was an object, which only the instance that planned it remembers.';
  if (paths.some(isWithoutFile)) return 'The plan read a pipe, and a stored plan has no text.';
  const outside = paths.find((path) => !isInside(realPathOf(resolve(cwd, path)), realPathOf(project)));
  if (outside !== undefined) return `${outside} leads outside the project, so a digest alone does not open it.`;
  const hidden = sets.filter(isHiddenSet).map((set) => `--set ${setKey(set)}`);
  return hidden.length === 0 ? null : `The value of ${hidden.join(', ')} is not stored, because it may be secret.`;
}
