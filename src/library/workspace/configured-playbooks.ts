import { lstat } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { diagnostic, throwErrors } from '../../core/diagnostics.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import type { Configuration } from './configuration.ts';

/** The files that `playbooks:` of infra.yaml names, relative to the current folder. */
export async function configuredPaths(cwd: string, { file, playbooks }: Configuration): Promise<readonly string[]> {
  if (file === null) return [];
  const folder = dirname(file);
  const paths = (await expandGlobs(folder, playbooks)).map((path) => join(folder, path));
  return paths.filter((path) => path !== file).map((path) => relative(cwd, path));
}

/** A playbook that `playbooks:` misses by a typo or behind a symbolic link would have its resources pruned. */
export async function refuseMissedPlaybooks({ file, playbooks }: Configuration): Promise<void> {
  if (file === null) return;
  const problems: string[] = [];
  for (const pattern of playbooks) {
    const found = await expandGlobs(dirname(file), [pattern], (link) => {
      if (/\.(ya?ml|json)$/.test(link)) problems.push(`${link} is a symbolic link, which is not followed`);
      return lstat(join(dirname(file), link));
    });
    if (found.length === 0) problems.push(`"${pattern}" matches no file`);
  }
  const hint = 'Correct or remove the entry.';
  throwErrors(
    problems.map((problem) => diagnostic('CONFIG_INVALID', `In playbooks: of infra.yaml, ${problem}.`, { hint })),
  );
}
