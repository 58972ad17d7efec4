import { join, relative, resolve } from 'node:path';
import { isInside } from '../../core/file-paths.ts';
import { type AllowedFolder, hiddenNamesIn } from '../../core/steps/local-files.ts';
import { realPathOf } from '../../playbook/files/allowed-paths.ts';
import type { Configuration, ConfigurationRequest } from './configuration.ts';

/** The folders of `--allow-path`, and those of `allow_paths` in the infra.yaml whose rules hold. */
export function allowedFoldersOf(
  { host, flags }: ConfigurationRequest,
  { project, rules }: Pick<Configuration, 'project' | 'rules'>,
): readonly AllowedFolder[] {
  const typed = flags.allowPaths.map((path) => ({ path: resolve(host.cwd, path), allowsHidden: true }));
  if (flags.untrusted || project === null || rules === null) return typed;
  // Under `--rules-from`, the paths still mean the folders of this checkout.
  const listed = rules.allowPaths.map((path) => join(project.folder, path));
  const isPlain = (path: string) => {
    const [target, root] = [realPathOf(path), realPathOf(project.folder)];
    return isInside(target, root) && hiddenNamesIn(relative(root, target)).length === 0;
  };
  // A pull request can turn a listed folder into a link.
  return [...typed, ...listed.filter(isPlain).map((path) => ({ path, allowsHidden: false }))];
}
